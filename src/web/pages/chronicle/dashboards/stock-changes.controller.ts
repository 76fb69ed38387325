// The page that compares the stock at the end of two days.
import { Controller } from '@nestjs/common';
import { heapsView, ledgerView, listStockChanges, loansView, materialCustodyView } from '#custody';
import { clearanceOf } from '#defence/defence-log';
import { withLaterEntries } from '#web/pages/custody/ledger/later.page.tsx';
import { type Html } from '#http';
import { addDays, readsCommunity } from '#kernel';
import { Headline } from '#web/kit/headline.tsx';
import { parseSpan } from '#web/kit/two-days.tsx';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { sumStock } from '#chronicle/dashboards/custody.queries.ts';
import { StockChangesPage } from './stock-changes.page.tsx';

const USUAL_DAYS = 30;
const ENTRIES_PER_PAGE = 15;

@Controller('stock')
export class StockChangesPages {
  constructor(private readonly pages: Pages) {}

  @Page('changes')
  async changes(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, query, words } = visit;
    const { title } = words.record.compare;
    const clearance = clearanceOf(viewer);
    if (!clearance.totals)
      return this.pages.show(visit, { title, main: Headline({ children: words.dashboards.page.forMembers }) });
    const custody = await visit.read(materialCustodyView);
    const ledger = await visit.read(ledgerView);
    const material = query['material'] || undefined;
    const span = parseSpan(visit, (later) => addDays(later, -USUAL_DAYS));
    const period = { from: addDays(span.earlier.day, 1), to: span.later.day };
    const asked = { period, material, limit: ENTRIES_PER_PAGE, after: query['cursor'] || undefined };
    const heaps = await visit.read(heapsView);
    const loans = await visit.read(loansView);
    const listing = readsCommunity(viewer)
      ? { visit, custody, ledger, heaps, loans, page: listStockChanges(ledger, viewer, asked) }
      : undefined;
    const stock = sumStock(ledger, { period, material, clearance });
    const main = StockChangesPage({ visit, custody, span, period, material, stock, listing });
    return this.pages.show(visit, {
      title,
      status: span.isMistyped ? 400 : 200,
      main: await withLaterEntries(visit, { material, changesFigures: true }, main),
    });
  }
}
