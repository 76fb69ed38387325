// Pages for adopting a protocol. Each step passes the file on to the next, and the last one saves an ordinary draft.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { communityRejections } from '#community';
import { MatchProtocol } from '#chronicle/adoption/adoption.commands.ts';
import { applyMatches, listModelProtocols, type ProtocolFile } from '#chronicle/adoption';
import { DraftProposal } from '#governance/proposals/proposal.commands.ts';
import type { Measure } from '#governance';
import {
  Acting,
  Commands,
  ForLinkedPersons,
  HourlyLimits,
  notFound,
  SentFile,
  toValidatedCommand,
  type FileContent,
  type Html,
  type SeeOther,
} from '#http';
import { derivedId } from '#kernel';
import { Outbound } from '#outbound';
import { Forms } from '#web/forms.ts';
import { Pages, type Shown } from '#web/pages.ts';
import type { Entry, Sheet } from '#web/pages/governance/proposals/proposing/fields/sheet.ts';
import { openSheet, Sheets } from '#web/pages/governance/proposals/proposing/sheets.ts';
import { proposalTextForm } from '#web/pages/governance/proposals/proposing/text.fields.tsx';
import { FileForm, Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { DraftPage, MatchingPage, mayAdopt, ModelPage, StartPage } from './adopting.page.tsx';
import { readMatchAnswers, buildMatchQuestions } from './questions.ts';
import {
  fetchProtocolFile,
  encodeHiddenProtocolFile,
  parseHiddenProtocolFile,
  readUploadedProtocol,
} from './read-protocol-file.ts';

const FETCHES_AN_HOUR = 60;

/**
 * Applies the submitted matches to the file, and builds the proposal form.
 * @throws Rejection
 */
async function prepareDraft(visit: Visit, file: ProtocolFile) {
  const questions = await buildMatchQuestions(visit, file);
  const { additions, ...answers } = readMatchAnswers(visit, file, questions);
  const { draft, leftOut } = applyMatches(file, await toValidatedCommand(MatchProtocol, { file, ...answers }));
  // Drop their protocol code, so that the form picks an unused one and never replaces one of our protocols.
  const { protocol: _theirs, ...measure } = draft.measure;
  const form = proposalTextForm('settled', { ...draft, measure: measure as Measure });
  const fields = [...questions.materials, ...questions.parties].map(({ field }) => field);
  const carried = fields.map((field): Entry => [field, visit.submittedField(field) ?? '']);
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
  start(@Visiting() visit: Visit): Promise<Html> {
    return this.show(visit, StartPage({ visit }));
  }

  @Page('models/:model')
  async model(@Visiting() visit: Visit): Promise<Html> {
    const { model = '' } = visit.params;
    const file =
      listModelProtocols(visit.say.language).find(({ source }) => source.protocol === model) ??
      notFound('protocol', model);
    return mayAdopt(visit)
      ? this.showDraftPage(await openSheet(visit), file)
      : this.show(visit, ModelPage({ visit, file }));
  }

  @FileForm('', 'start')
  @ForLinkedPersons()
  async read(
    @Visiting() visit: Visit,
    @SentFile() sent: FileContent | undefined,
    @Req() request: FastifyRequest,
  ): Promise<Html> {
    if (!visit.viewer.member) throw communityRejections.MembersOnly();
    const address = visit.submittedField('address');
    if (address === undefined) return this.showMatchingPage(visit, await readUploadedProtocol(sent));
    this.limits.take('protocol-fetch', request, FETCHES_AN_HOUR);
    return this.showMatchingPage(visit, await fetchProtocolFile(this.outbound, address));
  }

  @Form('matching', 'askingAgain')
  @ForLinkedPersons()
  async match(@Visiting() visit: Visit, @Acting() acting: Acting, @Req() request: FastifyRequest): Promise<Html> {
    const file = await parseHiddenProtocolFile(visit.submittedField('kept'));
    for (const command of (await prepareDraft(visit, file)).additions) {
      const commandId = derivedId(acting.commandId, command.material);
      await this.visits.waitForViews(await this.commands.run(command, { ...acting, commandId }));
    }
    return this.showDraftPage(await openSheet(await this.visits.begin(request)), file);
  }

  @Form('draft', 'draftingAgain')
  @ForLinkedPersons()
  async draft(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.readSubmitted(request, acting);
    const file = await parseHiddenProtocolFile(sheet.get('kept'));
    if (sheet.isEdit) return this.showDraftPage(sheet, file);
    const { form } = await prepareDraft(sheet.visit, file);
    const command = await toValidatedCommand(DraftProposal, form.read(sheet));
    return this.forms.carryOut(command, acting, ({ id }) => `/proposals/${id}/preview`);
  }

  async askingAgain(visit: Visit): Promise<Html> {
    return this.showMatchingPage(visit, await parseHiddenProtocolFile(visit.submittedField('kept')));
  }

  async draftingAgain(visit: Visit): Promise<Html> {
    return this.showDraftPage(await openSheet(visit), await parseHiddenProtocolFile(visit.submittedField('kept')));
  }

  /** Shows the matching page, or skips to the draft if the protocol names no material or party. */
  private async showMatchingPage(visit: Visit, file: ProtocolFile): Promise<Html> {
    const questions = await buildMatchQuestions(visit, file);
    if (questions.materials.length + questions.parties.length === 0)
      return this.showDraftPage(await openSheet(visit), file);
    return this.show(visit, MatchingPage({ visit, file, questions, kept: await encodeHiddenProtocolFile(file) }));
  }

  private async showDraftPage(typed: Sheet, file: ProtocolFile): Promise<Html> {
    const { visit } = typed;
    const { form, leftOut, carried } = await prepareDraft(visit, file);
    const sheet = typed.isBlank('kind') ? form.filled(typed) : typed;
    const kept: Entry = ['kept', await encodeHiddenProtocolFile(file)];
    return this.show(visit, DraftPage({ sheet, form, file, leftOut, carried: [kept, ...carried] }));
  }

  /** Most steps are responses to a POST, so the page cannot be refreshed by fetching its URL again. */
  private show(visit: Visit, main: Shown['main']): Promise<Html> {
    const { title } = visit.words.adoption;
    return this.pages.show(visit, { title, alone: true, refreshesItself: true, main });
  }
}
