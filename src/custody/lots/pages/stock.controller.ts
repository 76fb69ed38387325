// Routes for the stock list, with the reader's pending tasks, and for the catalogue.
import { Controller } from '@nestjs/common';
import {
  findLotUnchecked,
  findEmptyLotByNumber,
  materialCustodyView,
  listOpenOffersTo,
  listOpenRequestsTo,
  sumBalances,
  type CustodyTables,
} from '#custody';
import { protocolStatusView } from '#governance';
import { runInSteps, notFound, SeeOther, Views, type Html } from '#http';
import { sortByName } from '#web/kit/order.ts';
import { strong } from '#web/kit/phrase.tsx';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { custodyLinks, custodyTasks } from './capabilities.ts';
import { CataloguePage, type CataloguePageProps } from './catalogue.page.tsx';
import { offersOfUnpackedLots } from '../../containers/pages/offers.ts';
import { withLaterEntries } from '../../ledger/pages/later.page.tsx';
import { paginate } from '../../ledger/pages/links.tsx';
import { partyAsObject, describeMaterialAmount } from './naming.ts';
import { describeRequestedMaterial } from './requests.ts';
import { parseLotFilters, hasFilters, loadStockList } from './stock.ts';
import { StockPage } from './stock.page.tsx';
import type { TaskLine } from './waiting.tsx';

/** The maximum number of offers, and of requests, to show per party. Their own pages list the rest. */
const MAX_PENDING = 20;
const MATERIALS_PER_PAGE = 60;

/** The offers, requests and other custody tasks that await the reader or a party they represent. */
async function loadPendingTasks(visit: Visit, tables: CustodyTables): Promise<TaskLine[]> {
  const {
    viewer,
    isPast,
    words: {
      materials: { waits },
    },
  } = visit;
  if (isPast || viewer.person === undefined) return [];
  const parties = [viewer.person, ...viewer.parties];
  const describeLot = (lot: string): string => {
    const row = findLotUnchecked(tables, lot);
    return row ? describeMaterialAmount(visit, tables, row) : '';
  };
  return [
    ...parties
      .flatMap((party) => offersOfUnpackedLots(tables, listOpenOffersTo(tables, party, MAX_PENDING)))
      .map(({ lot, to }) => ({
        title: waits.offer({ goods: describeLot(lot), receiver: partyAsObject(visit, to) }),
        href: `/lots/${lot}`,
        action: waits.answer,
      })),
    ...parties
      .flatMap((party) => listOpenRequestsTo(tables, party, MAX_PENDING))
      .map((row) => ({
        title: waits.request({ party: visit.name(row.party), goods: describeRequestedMaterial(visit, tables, row) }),
        href: `/requests/${row.key}`,
        action: waits.answer,
      })),
    ...(await custodyTasks(visit)),
  ];
}

@Controller()
export class StockPages {
  constructor(
    private readonly pages: Pages,
    private readonly views: Views,
  ) {}

  @Page('lots')
  async lots(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const tables = await visit.read(materialCustodyView);
    const asked = parseLotFilters(visit);
    const list = await loadStockList(visit, tables, asked);
    const emptied =
      asked.search !== undefined && list.rows.length === 0 && findEmptyLotByNumber(tables, visit.viewer, asked.search);
    if (emptied) return new SeeOther(visit.to(`/lots/${emptied.key}`));
    const seen = {
      ...list,
      isNarrowed: hasFilters(asked),
      waiting: await loadPendingTasks(visit, tables),
      links: custodyLinks(visit),
    };
    const about = { material: asked.material, party: asked.custodian ?? asked.owner };
    const main = await withLaterEntries(visit, this.views, about, StockPage(seen));
    return this.pages.show(visit, { title: visit.words.materials.title, main });
  }

  @Page('materials')
  async materials(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(materialCustodyView);
    const page = paginate(visit, sortByName(tables.material.scan()), MATERIALS_PER_PAGE);
    return this.showCataloguePage(visit, tables, {
      rows: page.rows,
      next: page.next,
      heading: visit.words.materials.catalogue.heading({ count: tables.material.count() }),
    });
  }

  @Page('materials/:material')
  async material(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(materialCustodyView);
    const code = visit.params['material'] ?? '';
    const row = tables.material.get(code) ?? notFound('material', code);
    return this.showCataloguePage(visit, tables, { rows: [row], next: undefined, heading: [strong(row.name)] });
  }

  private async showCataloguePage(
    visit: Visit,
    tables: CustodyTables,
    shown: Pick<CataloguePageProps, 'rows' | 'next' | 'heading'>,
  ): Promise<Html> {
    const balances =
      visit.viewer.person === undefined ? undefined : await runInSteps(sumBalances(tables, visit.viewer));
    const main = CataloguePage({ visit, tables, governance: await visit.read(protocolStatusView), balances, ...shown });
    return this.pages.show(visit, { title: visit.words.materials.catalogue.title, main });
  }
}
