// Pages for adopting a protocol. Each step passes the file on to the next, and the last one saves an ordinary draft.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { MatchProtocol } from '../commands/index.ts';
import { matched, modelProtocols, type ProtocolFile } from '../index.ts';
import { DraftProposal } from '#governance/commands';
import { proposalRejections, type Measure } from '#governance';
import {
  Acting,
  Commands,
  ForLinkedPersons,
  HourlyLimits,
  notFound,
  SentFile,
  type FileContent,
  type Html,
  type SeeOther,
} from '#http';
import { derivedId } from '#kernel';
import { Outbound } from '#outbound';
import { Forms } from '#web/forms.ts';
import type { Shown } from '#web/frame/frame.tsx';
import { Pages } from '#web/pages.ts';
import type { Entry, Sheet } from '#governance/proposals/pages/proposing/fields/sheet.ts';
import { commandOf, openSheet, Sheets } from '#governance/proposals/pages/proposing/sheets.ts';
import { textForm } from '#governance/proposals/pages/proposing/text.fields.tsx';
import { FileForm, Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { DraftPage, MatchingPage, mayAdopt, ModelPage, StartPage } from './adopting.page.tsx';
import { answersTo, questionsOn } from './questions.ts';
import { fetchedFile, keep, keptFile, uploadedFile } from './reading.ts';

const FETCHES_AN_HOUR = 60;

/**
 * Applies the submitted matches to the file, and builds the proposal form.
 * @throws Rejection
 */
async function adopted(visit: Visit, file: ProtocolFile) {
  const questions = await questionsOn(visit, file);
  const { additions, ...answers } = answersTo(visit, file, questions);
  const { draft, leftOut } = matched(file, await commandOf(MatchProtocol, { file, ...answers }));
  // Drop their protocol code, so that the form picks an unused one and never replaces one of our protocols.
  const { protocol: _theirs, ...measure } = draft.measure;
  const form = textForm('settled', { ...draft, measure: measure as Measure });
  const fields = [...questions.materials, ...questions.parties].map(({ field }) => field);
  const carried = fields.map((field): Entry => [field, visit.sent(field) ?? '']);
  return { form, leftOut, additions, carried };
}

@Controller('adoption')
export class AdoptingPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly limits: HourlyLimits,
    private readonly outbound: Outbound,
    private readonly pages: Pages,
    private readonly sheets: Sheets,
    private readonly visits: Visits,
  ) {}

  @Page('')
  start(@Visiting() visit: Visit): Html {
    return this.show(visit, StartPage({ visit }));
  }

  @Page('models/:model')
  async model(@Visiting() visit: Visit): Promise<Html> {
    const { model = '' } = visit.params;
    const file =
      modelProtocols(visit.say.language).find(({ source }) => source.protocol === model) ?? notFound('protocol', model);
    return mayAdopt(visit) ? this.drafting(await openSheet(visit), file) : this.show(visit, ModelPage({ visit, file }));
  }

  @FileForm('', 'start')
  @ForLinkedPersons()
  async read(
    @Visiting() visit: Visit,
    @SentFile() sent: FileContent | undefined,
    @Req() request: FastifyRequest,
  ): Promise<Html> {
    if (!visit.viewer.member) throw proposalRejections.MembersOnly();
    const address = visit.sent('address');
    if (address === undefined) return this.asking(visit, await uploadedFile(sent));
    this.limits.take('protocol-fetch', request, FETCHES_AN_HOUR);
    return this.asking(visit, await fetchedFile(this.outbound, address));
  }

  @Form('matching', 'askingAgain')
  @ForLinkedPersons()
  async match(@Visiting() visit: Visit, @Acting() acting: Acting, @Req() request: FastifyRequest): Promise<Html> {
    const file = await keptFile(visit.sent('kept'));
    for (const command of (await adopted(visit, file)).additions) {
      const commandId = derivedId(acting.commandId, command.material);
      await this.visits.shown(await this.commands.run(command, { ...acting, commandId }));
    }
    return this.drafting(await openSheet(await this.visits.begin(request)), file);
  }

  @Form('draft', 'draftingAgain')
  @ForLinkedPersons()
  async draft(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.sent(request, acting);
    const file = await keptFile(sheet.get('kept'));
    if (sheet.isEdit) return this.drafting(sheet, file);
    const { form } = await adopted(sheet.visit, file);
    const command = await commandOf(DraftProposal, form.read(sheet));
    return this.forms.carryOut(command, acting, ({ id }) => `/proposals/${id as string}/preview`);
  }

  async askingAgain(visit: Visit): Promise<Html> {
    return this.asking(visit, await keptFile(visit.sent('kept')));
  }

  async draftingAgain(visit: Visit): Promise<Html> {
    return this.drafting(await openSheet(visit), await keptFile(visit.sent('kept')));
  }

  /** Shows the matching page, or skips to the draft if the protocol names no material or party. */
  private async asking(visit: Visit, file: ProtocolFile): Promise<Html> {
    const questions = await questionsOn(visit, file);
    if (questions.materials.length + questions.parties.length === 0) return this.drafting(await openSheet(visit), file);
    return this.show(visit, MatchingPage({ visit, file, questions, kept: await keep(file) }));
  }

  private async drafting(typed: Sheet, file: ProtocolFile): Promise<Html> {
    const { visit } = typed;
    const { form, leftOut, carried } = await adopted(visit, file);
    const sheet = typed.isBlank('kind') ? form.filled(typed) : typed;
    const kept: Entry = ['kept', await keep(file)];
    return this.show(visit, DraftPage({ sheet, form, file, leftOut, carried: [kept, ...carried] }));
  }

  /** Most steps are responses to a POST, so the page cannot be refreshed by fetching its URL again. */
  private show(visit: Visit, main: Shown['main']): Html {
    const { title } = visit.words.adoption;
    return this.pages.show(visit, { title, section: 'decisions', alone: true, refreshesItself: true, main });
  }
}
