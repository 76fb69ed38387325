// Routes for tracing a lot, checking the books, listing movements and printing labels.
import { Controller } from '@nestjs/common';
import type { VNode } from 'preact';
import { parseChoice } from '#web/kit/query.ts';
import { heapsView } from '#custody/heaps';
import { loansView, materialCustodyView, salesView, sumShortfalls } from '#custody';
import { collectAllPages, listLedgerAccounts, maySeeBooksOf } from '#custody/ledger/ledger.queries.ts';
import { FIGURE_UNITS, ledgerView, MATERIAL_MEASURES, materialKey, sumMaterials, sumByUnit } from '#custody/ledger';
import { listMovements, sumMovements, type MovementFilter } from '#custody/ledger/movements.queries.ts';
import { traceLot } from '#custody/ledger/trace.ts';
import { parsePeriod, runInSteps, PublicUrl, SeeOther, type Html } from '#http';
import { ALL_TIME, isUuid, negated, type Quantity } from '#kernel';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { listStock } from '../lots/community-stock.ts';
import { parseLotFilters } from '../lots/stock.ts';
import { BooksPage } from './books.page.tsx';
import { LABELS_ON_A_SHEET, LabelsPage } from './labels.page.tsx';
import { withLaterEntries } from './later.page.tsx';
import { MovementsPage } from './movements.page.tsx';
import { TracePage } from './trace.page.tsx';
import { loadPricedOrWeighed } from '../trade/in-figures.tsx';
import { instantParamOf, parseLaterFilter, type LedgerProps } from './links.tsx';

const ENTRIES_PER_PAGE = 12;

const uuidParamOf = ({ query }: Visit, name: string): string | undefined =>
  isUuid(query[name]) ? query[name] : undefined;
const cursorOf = ({ query }: Visit): string | undefined => query['cursor'] || undefined;

/** What the list adds up to. For later entries, that is the figure now, less what it was before them. */
async function loadSums(visit: Visit, filter: MovementFilter): Promise<Quantity[] | undefined> {
  const sumAt = async (position: number) =>
    sumMovements(await visit.atPosition(position).read(ledgerView), visit.viewer, filter);
  const sums = await sumAt(visit.position);
  if (!sums || !filter.afterPosition) return sums;
  const earlier = (await sumAt(Math.min(filter.afterPosition, visit.position))) ?? [];
  return sumByUnit([...sums, ...earlier.map(negated)]);
}

@Controller()
export class LedgerPages {
  constructor(
    private readonly pages: Pages,
    private readonly publicUrl: PublicUrl,
  ) {}

  @Page('lots/:lot/trace')
  trace(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showToSignedInReader(visit, visit.words.custody.ledger.trace.title, async (reader) => {
      const lot = visit.params['lot'] ?? '';
      const trace = await runInSteps(traceLot(await visit.read(ledgerView), visit.viewer, lot));
      // The lot's own page says why there is nothing to see.
      return trace
        ? withLaterEntries(visit, { lot }, TracePage({ ...reader, trace }))
        : new SeeOther(visit.to(`/lots/${encodeURIComponent(lot)}`));
    });
  }

  @Page('ledger')
  books(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showToSignedInReader(visit, visit.words.custody.ledger.books.title, async (reader) => {
      const tables = await visit.read(ledgerView);
      const filter = parseLotFilters(visit);
      const accounts = await runInSteps(
        collectAllPages((page) => listLedgerAccounts(tables, visit.viewer, { ...filter, ...page })),
      );
      const about = { material: filter.material, party: filter.owner };
      const sales = await visit.read(salesView);
      const isOfAllOwners = maySeeBooksOf(visit.viewer) && (filter.material ?? filter.owner) === undefined;
      const sums = isOfAllOwners ? sumMaterials(tables, [ALL_TIME]).flat() : undefined;
      const figures = sums && new Map(sums.map((one) => [materialKey(one), one]));
      return withLaterEntries(visit, about, BooksPage({ ...reader, sales, accounts, figures, filter }));
    });
  }

  @Page('movements')
  movements(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showToSignedInReader(visit, visit.words.custody.ledger.movements.title, async (reader) => {
      const filter = {
        lot: uuidParamOf(visit, 'lot'),
        party: uuidParamOf(visit, 'party'),
        material: parseLotFilters(visit).material,
        materials: visit.query['materials']?.split(','),
        period: parsePeriod(visit.query, visit.say.timeZone),
        measure: parseChoice(visit, 'measure', MATERIAL_MEASURES),
        unit: parseChoice(visit, 'unit', FIGURE_UNITS),
        ...parseLaterFilter(visit),
        since: instantParamOf(visit, 'since'),
        until: instantParamOf(visit, 'until'),
      };
      const ledger = await visit.read(ledgerView);
      const heaps = await visit.read(heapsView);
      const page = listMovements(ledger, visit.viewer, {
        ...filter,
        limit: ENTRIES_PER_PAGE,
        after: cursorOf(visit),
      });
      const sums = await loadSums(visit, filter);
      const loans = await visit.read(loansView);
      const isOfLosses = filter.measure?.startsWith('lost') && !filter.materials && filter.afterPosition === undefined;
      const sold = isOfLosses ? await loadPricedOrWeighed(visit, filter.period ?? ALL_TIME, filter.material) : [];
      const main = MovementsPage({
        ...reader,
        ledger,
        filter,
        page,
        heaps,
        loans,
        sums,
        shortfalls: sumShortfalls(sold),
      });
      return withLaterEntries(visit, { ...filter, ...(filter.measure && { changesFigures: true }) }, main);
    });
  }

  @Page('labels')
  labels(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showToSignedInReader(visit, visit.words.custody.ledger.labels.title, async (reader) => {
      const page = listStock(visit, reader.custody, parseLotFilters(visit), {
        limit: LABELS_ON_A_SHEET,
        after: cursorOf(visit),
      });
      return LabelsPage({ ...reader, page, url: this.publicUrl.url });
    });
  }

  private async showToSignedInReader(
    visit: Visit,
    title: string,
    draw: (reader: LedgerProps) => Promise<VNode | SeeOther>,
  ): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const main = await draw({ visit, custody: await visit.read(materialCustodyView) });
    return main instanceof SeeOther ? main : this.pages.show(visit, { title, main });
  }
}
