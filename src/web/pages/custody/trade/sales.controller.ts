// The route of the Sales tab.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { materialCustodyView } from '#custody';
import type { Html } from '#http';
import { runInSteps } from '#runtime';
import { readPickedPeriod } from '#web/kit/period-picker.tsx';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { readSoldLines } from '#custody/trade/sales.queries.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { SalesPage } from './sales.page.tsx';

@Controller('sales')
export class SalesReportPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  async sales(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const picked = readPickedPeriod(visit);
    const filter = {
      ...picked,
      material: visit.query['material'] || undefined,
      buyer: visit.query['buyer'] || undefined,
    };
    const sales = await visit.read(salesView);
    const listed = await runInSteps(readSoldLines(sales, visit.viewer, { ...filter, withCancelled: true }));
    return this.pages.show(visit, {
      title: visit.words.frame.tabs.sales,
      status: picked.wrongDates?.status ?? 200,
      main: SalesPage({ visit, sales, custody: await visit.read(materialCustodyView), filter, listed }),
    });
  }
}
