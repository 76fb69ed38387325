// The page of all sabotage reports. A facility's representatives see those about their facility.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import type { Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { requestedPeriod } from '../day-counts/period.tsx';
import { countVisibleSabotageReports, defenceLogView, listSabotageReports } from '#defence/defence-log';
import { incidentsView } from '#defence/incidents';
import { SabotageListPage } from './list.page.tsx';

const ROWS = 10;

@Controller('sabotage')
export class SabotageListPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, query } = visit;
    if (viewer.parties.length === 0) assertMembersOnly(viewer);
    const defence = await visit.read(defenceLogView);
    const period = requestedPeriod(visit);
    const main = SabotageListPage({
      visit,
      period,
      incidentTables: await visit.read(incidentsView),
      page: listSabotageReports(defence, viewer, visit, { period, limit: ROWS, after: query['cursor'] || undefined }),
      count: countVisibleSabotageReports(defence, viewer, { period }),
    });
    return this.pages.show(visit, { title: visit.words.defence.sabotage, main });
  }
}
