// Routes for the list of due and filed reports.
import { Controller } from '@nestjs/common';
import { accountsView, listDueReports, listFiledReports } from '#custody';
import { protocolStatusView } from '#governance';
import { SeeOther, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { MAX_DUTIES } from './duties.ts';
import { ReportsPage } from './reports.page.tsx';

@Controller('reports')
export class ReportPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  async reports(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, query } = visit;
    if (viewer.person === undefined) return new SeeOther(visit.signInPath);
    const party = query['party'] || undefined;
    const tables = await visit.read(accountsView);
    const main = ReportsPage({
      visit,
      governance: await visit.read(protocolStatusView),
      duties: listDueReports(tables, viewer, MAX_DUTIES).filter((duty) => duty.party === (party ?? duty.party)),
      filed: listFiledReports(tables, viewer, { party, after: query['cursor'] || undefined, limit: 10 }),
    });
    return this.pages.show(visit, { title: visit.words.custody.reports.title, main });
  }

  @Page('due')
  due(@Visiting() visit: Visit): SeeOther {
    return new SeeOther(visit.to('/reports'));
  }
}
