// Routes for importing a ticket file: choose it, answer questions about it, preview it and record it.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { VNode } from 'preact';
import { materialCustodyView } from '#custody';
import { patience, readsCommunity } from '#kernel';
import { unlessLagging } from '#runtime';
import {
  assertKeeper,
  TicketUploads,
  type CheckedUpload,
  type Upload,
} from '#custody/tickets/ticket-uploads.service.ts';
import { ticketFilesView } from '#custody/tickets/ticket-files.view.ts';
import {
  Acting,
  Command,
  Commands,
  FileContent,
  ForLinkedPersons,
  notFound,
  SeeOther,
  SentFile,
  type Html,
} from '#http';
import { encodeCarriedFile } from '#web/kit/kept-file.ts';
import { Pages, type Shown } from '#web/pages.ts';
import { FileForm, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { InlineRegistration } from '../lots/inline-registration.ts';
import { loadProtectedMaterialsHint } from '../lots/protected.ts';
import { TicketCharsetPage, TicketColumnsPage, TicketHiddenRowsPage, TicketSheetPage } from './columns.page.tsx';
import { StockCountQuestionPage } from './counted.page.tsx';
import { FilePage } from './file.page.tsx';
import { LookalikesPage } from './lookalikes.page.tsx';
import { addMaterials } from './new-materials.ts';
import { NothingNewPage, PreviewPage } from './preview.page.tsx';
import { ProgressPage } from './progress.page.tsx';
import { QuestionsPage } from './questions.page.tsx';
import { FaultsPage, StartPage } from './start.page.tsx';
import { FilledUpload, checkSourceNames, toUpload } from './upload.form.ts';
import { loadEmptiedHeaps } from '../heaps/emptied.ts';
import { loadKeepingRules } from '../enforcement/warnings.ts';
import { LAST_CHARSET } from '#community';

/** If recording a file takes longer than this, a progress page is shown. */
const RECORDING_WAIT_MS = 2_000;

@Controller('ticket-files')
export class TicketFilePages {
  constructor(
    private readonly commands: Commands,
    private readonly uploads: TicketUploads,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
    private readonly visits: Visits,
  ) {}

  @Page('')
  async start(@Visiting() visit: Visit): Promise<Html> {
    return this.showImportPage(
      visit,
      StartPage({ visit, custody: await visit.read(materialCustodyView), files: await visit.read(ticketFilesView) }),
    );
  }

  @FileForm('check', 'start')
  @ForLinkedPersons()
  async check(
    @Command(FilledUpload) filled: FilledUpload,
    @SentFile() file: FileContent | undefined,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
    @Req() request: FastifyRequest,
  ): Promise<Html> {
    assertKeeper(visit.viewer);
    const { material, position, refusal } = await addMaterials(filled, this.commands, acting, visit);
    const host = filled.custodian ?? visit.community?.community ?? '';
    const place = await this.adding.resolvePlace(visit, acting, filled, host);
    const upload = await toUpload({ ...filled, material, place }, file);
    await this.visits.waitForViews({ position });
    const again = await this.visits.begin(request, refusal ?? checkSourceNames(filled));
    return this.showNextStep(again, upload, await this.uploads.check(upload, acting), filled.show);
  }

  @FileForm('record', 'start')
  @ForLinkedPersons()
  async record(
    @Command(FilledUpload) filled: FilledUpload,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
    @Req() request: FastifyRequest,
  ): Promise<Html | SeeOther> {
    assertKeeper(visit.viewer);
    const upload = await toUpload({ ...filled, inCount: ['ask', ...filled.counted] }, undefined);
    const refusal = checkSourceNames(filled);
    if (refusal)
      return this.showNextStep(
        await this.visits.begin(request, refusal),
        upload,
        await this.uploads.check(upload, acting),
      );
    const outcome = await this.uploads.takeIn(upload, acting, patience(RECORDING_WAIT_MS));
    if (!('file' in outcome)) return this.showNextStep(visit, upload, outcome);
    if (outcome.partsLeft === 0) await unlessLagging(this.visits.waitForViews(outcome));
    return new SeeOther(`/ticket-files/${outcome.file}/tickets`);
  }

  @Page(':file/tickets')
  async file(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const id = visit.params['file'] ?? '';
    if (!readsCommunity(visit.viewer)) notFound('file', id);
    const reading = Promise.all([visit.read(ticketFilesView), visit.read(materialCustodyView)]);
    const [files, custody] = (visit.isPast ? await reading : await unlessLagging(reading)) ?? [];
    const file = files?.file.get(id);
    if (files && custody && file && (file.partsLeft === 0 || visit.isPast))
      return this.showImportPage(visit, FilePage({ visit, custody, files, file }));
    const progress = (visit.isPast ? undefined : await this.uploads.readProgress(id)) ?? notFound('file', id);
    return this.showImportPage(visit, ProgressPage({ visit, progress }), {
      isWaiting: true,
      refreshesItself: true,
    });
  }

  private async showNextStep(
    visit: Visit,
    { bytes, options }: Upload,
    checked: CheckedUpload,
    show?: 'columns',
  ): Promise<Html> {
    const {
      findings: { faults, questions, columns },
      intakes,
    } = checked;
    const step = {
      visit,
      custody: await visit.read(materialCustodyView),
      options,
      checked,
      kept: await encodeCarriedFile(bytes),
      protectedHint: await loadProtectedMaterialsHint(visit),
      keepingRules: await loadKeepingRules(visit),
      emptied: await loadEmptiedHeaps(visit, [checked.to.custodian]),
    };
    const [first] = questions;
    if (first?.about === 'charset') {
      const last = (await visit.read(ticketFilesView)).charset.get(LAST_CHARSET)?.name;
      return this.showImportPage(visit, TicketCharsetPage(step, last));
    }
    if (first?.sheets) return this.showImportPage(visit, TicketSheetPage(step, first.sheets));
    if (first?.hiddenRows) return this.showImportPage(visit, TicketHiddenRowsPage(step, first.hiddenRows));
    if (columns && (show || first?.about === 'column'))
      return this.showImportPage(visit, TicketColumnsPage(step, columns));
    if (faults.length > 0) return this.showImportPage(visit, FaultsPage(step), { status: 422 });
    if (first?.about === 'inCount') return this.showImportPage(visit, StockCountQuestionPage(step));
    if (first?.about === 'lookalikes') return this.showImportPage(visit, LookalikesPage(step));
    if (questions.length > 0) return this.showImportPage(visit, QuestionsPage(step));
    return this.showImportPage(visit, intakes.length > 0 ? PreviewPage(step) : NothingNewPage(step));
  }

  private showImportPage(visit: Visit, main: VNode, more: Partial<Shown> = {}): Promise<Html> {
    return this.pages.show(visit, { title: visit.words.custody.tickets.title, main, ...more });
  }
}
