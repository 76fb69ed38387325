// Routes for the stock list, with the reader's pending tasks, and for the catalogue.
import { Controller } from '@nestjs/common';
import { anyLot, emptiedByNumber, materialCustody, offersTo, requestsTo, summing, type CustodyTables } from '#custody';
import { protocolStatus } from '#governance';
import { inTurns, notFound, SeeOther, Views, type Html } from '#http';
import { byName } from '#web/kit/order.ts';
import { strong } from '#web/kit/phrase.tsx';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { custodyLinks, custodyTasks } from './capabilities.ts';
import { CataloguePage, type CatalogueSeen } from './catalogue.page.tsx';
import { looseOffers } from '../../containers/pages/offers.ts';
import { withLaterEntries } from '../../ledger/pages/later.page.tsx';
import { pageOf } from '../../ledger/pages/links.tsx';
import { whom, what } from './naming.ts';
import { whatWasAsked } from './requests.ts';
import { askedIn, isNarrowed, listed } from './stock.ts';
import { StockPage } from './stock.page.tsx';
import type { TaskLine } from './waiting.tsx';

/** The maximum number of offers, and of requests, to show per party. Their own pages list the rest. */
const MOST = 20;
const MATERIALS = 60;

/** The offers, requests and other custody tasks that await the reader or a party they represent. */
async function waitingFor(visit: Visit, tables: CustodyTables): Promise<TaskLine[]> {
  const {
    viewer,
    isPast,
    words: {
      materials: { waits },
    },
  } = visit;
  if (isPast || viewer.person === undefined) return [];
  const parties = [viewer.person, ...viewer.parties];
  const lotOf = (lot: string): string => {
    const row = anyLot(tables, lot);
    return row ? what(visit, tables, row) : '';
  };
  return [
    ...parties
      .flatMap((party) => looseOffers(tables, offersTo(tables, party, MOST)))
      .map(({ lot, to }) => ({
        title: waits.offer(lotOf(lot), whom(visit, to)),
        href: `/lots/${lot}`,
        action: waits.answer,
      })),
    ...parties
      .flatMap((party) => requestsTo(tables, party, MOST))
      .map((row) => ({
        title: waits.request(visit.name(row.party), whatWasAsked(visit, tables, row)),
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
    const tables = await visit.read(materialCustody);
    const asked = askedIn(visit);
    const list = await listed(visit, tables, asked);
    const emptied =
      asked.search !== undefined && list.rows.length === 0 && emptiedByNumber(tables, visit.viewer, asked.search);
    if (emptied) return new SeeOther(visit.to(`/lots/${emptied.key}`));
    const seen = {
      ...list,
      isNarrowed: isNarrowed(asked),
      waiting: await waitingFor(visit, tables),
      links: custodyLinks(visit),
    };
    const about = { material: asked.material, party: asked.custodian ?? asked.owner };
    const main = await withLaterEntries(visit, this.views, about, StockPage(seen));
    return this.pages.show(visit, { title: visit.words.materials.title, section: 'materials', main });
  }

  @Page('materials')
  async materials(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(materialCustody);
    const page = pageOf(visit, byName(tables.material.scan()), MATERIALS);
    const next = page.next === undefined ? undefined : visit.to(`/materials?cursor=${encodeURIComponent(page.next)}`);
    return this.catalogue(visit, tables, {
      rows: page.rows,
      next,
      heading: visit.words.materials.catalogue.heading(tables.material.count()),
    });
  }

  @Page('materials/:material')
  async material(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(materialCustody);
    const code = visit.params['material'] ?? '';
    const row = tables.material.get(code) ?? notFound('material', code);
    return this.catalogue(visit, tables, { rows: [row], next: undefined, heading: [strong(row.name)] });
  }

  private async catalogue(
    visit: Visit,
    tables: CustodyTables,
    shown: Pick<CatalogueSeen, 'rows' | 'next' | 'heading'>,
  ): Promise<Html> {
    const balances = visit.viewer.person === undefined ? undefined : await inTurns(summing(tables, visit.viewer));
    const main = CataloguePage({ visit, tables, governance: await visit.read(protocolStatus), balances, ...shown });
    return this.pages.show(visit, { title: visit.words.materials.catalogue.title, section: 'materials', main });
  }
}
