import { Controller } from '@nestjs/common';
import { listDocumentaries, documentariesView, type DocumentaryRow } from '#chronicle/documentaries';
import { SeeOther, type Html } from '#http';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import { Visit } from '#web/visit.ts';
import { Documentaries } from './documentaries.service.ts';
import { DocumentaryPage, DocumentaryListPage } from './documentary.page.tsx';
import { OnlineReportPage } from './report.page.tsx';
import { renderReportNotes } from './notes.tsx';
import { readsCommunity } from '#kernel';

@Controller('documentaries')
export class DocumentaryPages {
  constructor(
    private readonly histories: Histories,
    private readonly pages: Pages,
    private readonly documentaries: Documentaries,
  ) {}

  @Page('')
  async list(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(documentariesView);
    const present = await this.documentaries.currentTables();
    const main = DocumentaryListPage({
      visit,
      page: listDocumentaries(tables, present, { after: visit.query['cursor'] }),
    });
    return this.pages.show(visit, { title: visit.words.documentaries.title, main });
  }

  @Page(':documentary')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const shown = await this.documentaries.loadFromPath(visit);
    const { key, title } = shown.documentary;
    return this.pages.show(visit, {
      title,
      ...(readsCommunity(visit.viewer) && { replay: await this.histories.loadReplayControls(visit, key) }),
      main: DocumentaryPage({ ...shown, notes: await this.renderNotes(visit, shown.documentary) }),
    });
  }

  @Page(':documentary/report')
  async report(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { documentary } = await this.documentaries.loadFromPath(visit);
    const report = await this.documentaries.buildReport(visit, documentary);
    if (!report) return new SeeOther(visit.to(`/documentaries/${documentary.key}`));
    const main = OnlineReportPage({ visit, documentary, report, notes: await this.renderNotes(visit, documentary) });
    return this.pages.show(visit, { title: visit.words.documentaries.report.title, main });
  }

  private async renderNotes(visit: Visit, documentary: DocumentaryRow) {
    return renderReportNotes(visit, documentary, await this.documentaries.currentTables());
  }
}
