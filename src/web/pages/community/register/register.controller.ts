// Pages for uploading a register: choose a file, preview it, and propose it to the other stewards. Also adding by name.
import { Controller } from '@nestjs/common';
import { findPendingImport, registerRejections, type RowFault } from '#community';
import { unlessLagging } from '#runtime';
import { assertSteward } from '#community/directory/viewer.ts';
import { RegisterImports, type RegisterUpload } from '#community/register/register-imports.service.ts';
import { REGISTER_UPLOAD } from '#community/register/register-file.ts';
import { registerLayoutsView } from '#community/register/layouts.view.ts';
import { LAST_CHARSET, type ColumnReport, type HiddenRows } from '#community/sheets';
import { CharsetPage } from '../sheets/charset.page.tsx';
import { HiddenRowsPage } from '../sheets/hidden-rows.page.tsx';
import { Acting, Command, FileContent, ForLinkedPersons, SeeOther, SentFile, type Html } from '#http';
import { Rejection } from '#kernel';
import { ColumnsPage, SheetChoicePage } from '../sheets/columns.page.tsx';
import { encodeCarriedFile, readSubmittedFile } from '#web/kit/kept-file.ts';
import { Pages } from '#web/pages.ts';
import { FileForm, Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { ByNamePage, SignInsPage } from './by-name.page.tsx';
import { NoChangesPage, ImportPreview } from './changes.page.tsx';
import { SentNames, SentRegister } from './register.commands.ts';
import {
  columnStepProps,
  RegisterErrorsPage,
  ImportSavedPage,
  RegisterUploadPage,
  NamesakesPage,
  type UploadState,
} from './start.page.tsx';

/** The file is carried to the next step zipped and in base64, and must fit into that step's form. */
const MAX_ZIPPED = 12_000_000;
const MAX_CARRIED_LENGTH = (MAX_ZIPPED / 3) * 4;

const toRegisterUpload = ({ whole, who }: SentRegister, table: RegisterUpload['table']): RegisterUpload => ({
  table,
  isWhole: whole,
  answers: new Map(Object.entries(who).map(([line, member]) => [Number(line), member])),
});

interface Invalid {
  readonly faults: readonly RowFault[];
  readonly total: number;
  readonly sheets?: readonly string[];
  readonly hiddenRows?: HiddenRows;
  readonly question?: ColumnReport;
}

@Controller('register')
export class RegisterPages {
  constructor(
    private readonly imports: RegisterImports,
    private readonly pages: Pages,
    private readonly visits: Visits,
  ) {}

  @Page('')
  async start(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const underWay = findPendingImport(visit.people);
    if (underWay && visit.viewer.roles.includes('steward') && !visit.refused)
      return new SeeOther(`/register/imports/${underWay.import}/persons`);
    return this.renderPage(visit, RegisterUploadPage({ visit }));
  }

  @Page('persons')
  async byName(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    assertSteward(visit.viewer);
    const underWay = findPendingImport(visit.people);
    if (underWay && !visit.refused) return new SeeOther(visit.to(`/register/imports/${underWay.import}/persons`));
    return this.pages.show(visit, { title: visit.words.register.byName.title, main: ByNamePage({ visit }) });
  }

  @Form('persons', 'byName')
  @ForLinkedPersons()
  async addByName(
    @Command(SentNames) { name, distinct }: SentNames,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const list = { names: name.split('\n'), distinct: Object.values(distinct), offersReturn: true } as const;
    const done = await this.imports.addNames(list, acting, visit.viewer);
    await this.visits.waitForViews(done);
    return new SeeOther(`/register/imports/${done.id}/persons`);
  }

  @Page('sign-ins')
  async signIns(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    // A shared phone comes back here, whoever unlocks it.
    if (!visit.viewer.roles.includes('steward')) return new SeeOther('/');
    return this.pages.show(visit, { title: visit.words.people.withoutSignIn.title, main: SignInsPage({ visit }) });
  }

  /** Previews the import. Nothing is recorded, so the page passes the file on to the next step in a hidden field. */
  @FileForm('look', 'start')
  @ForLinkedPersons()
  async look(
    @Command(SentRegister) sent: SentRegister,
    @SentFile() file: FileContent | undefined,
    @Visiting() visit: Visit,
  ): Promise<Html> {
    assertSteward(visit.viewer);
    const bytes = await readSubmittedFile(file, sent.kept, REGISTER_UPLOAD);
    let upload: UploadState = { visit, sent, kept: await encodeCarriedFile(bytes) };
    if (upload.kept.length > MAX_CARRIED_LENGTH) throw registerRejections.RegisterTooLarge({ zipped: MAX_ZIPPED });
    try {
      const table = await this.imports.openFile(bytes, sent);
      const { report } = table.step;
      upload = { ...upload, report };
      if (sent.show) return this.renderPage(visit, ColumnsPage({ ...columnStepProps(upload), report }));
      return this.renderPage(
        visit,
        ImportPreview(upload, await this.imports.dryRun(toRegisterUpload(sent, table), visit.viewer)),
      );
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      if (error.name === 'NobodyNew') return this.renderPage(visit, NoChangesPage(upload, error.details));
      if (error.name !== 'InvalidRegister') throw error;
      return this.showInvalidRegister(upload, error);
    }
  }

  @FileForm('', 'start')
  @ForLinkedPersons()
  async bring(
    @Command(SentRegister) sent: SentRegister,
    @SentFile() file: FileContent | undefined,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<Html | SeeOther> {
    assertSteward(visit.viewer);
    const table = await this.imports.openFile(await readSubmittedFile(file, sent.kept, REGISTER_UPLOAD), sent);
    const done = await this.imports.stageAndPropose(toRegisterUpload(sent, table), acting, visit.viewer);
    const next = this.visits.waitForViews(done).then(() => new SeeOther(`/register/imports/${done.import}/persons`));
    return (await unlessLagging(next)) ?? this.renderPage(visit, ImportSavedPage({ visit }));
  }

  /**
   * Renders the page for an invalid register. If the steward can resolve it by answering a question (charset, sheet, hidden rows,
   * columns or namesakes), it asks that. Otherwise it lists the errors to correct in the file.
   */
  private async showInvalidRegister(upload: UploadState, { details, status }: Rejection): Promise<Html> {
    const { visit } = upload;
    const { faults, total, sheets, hiddenRows, question } = details as unknown as Invalid;
    if (faults[0]?.fault === 'unclear-charset') {
      const { charset: _wrong, ...sent } = upload.sent;
      const last = (await visit.read(registerLayoutsView)).charset.get(LAST_CHARSET)?.name;
      return this.renderPage(visit, CharsetPage(columnStepProps({ ...upload, sent }), last));
    }
    if (sheets) return this.renderPage(visit, SheetChoicePage({ ...columnStepProps(upload), sheets }));
    if (hiddenRows) return this.renderPage(visit, HiddenRowsPage(columnStepProps(upload), hiddenRows));
    if (question) return this.renderPage(visit, ColumnsPage({ ...columnStepProps(upload), report: question }));
    const isUnclear = total === faults.length && faults.every(({ fault }) => fault === 'namesake');
    return this.renderPage(
      visit,
      isUnclear ? NamesakesPage(upload, faults) : RegisterErrorsPage(upload, faults, total),
      status,
    );
  }

  private renderPage(visit: Visit, main: Parameters<Pages['show']>[1]['main'], status?: number): Promise<Html> {
    return this.pages.show(visit, {
      title: visit.words.register.title,

      main,
      ...(status === undefined ? {} : { status }),
    });
  }
}
