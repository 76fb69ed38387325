// Loads what the Handovers tab shows: what waits, what was blocked, and what became of earlier offers.
import {
  listOpenOffersTo,
  listOpenRequestsTo,
  listTransfers,
  loansView,
  materialCustodyView,
  salesView,
  type CustodyTables,
  type TransferRow,
  type TransferState,
} from '#custody';
import type { Page } from '#runtime';
import { paginate } from '#web/kit/pager.tsx';
import type { Visit } from '#web/visit.ts';
import { containerOfferTasks, offersOfUnpackedLots } from '../containers/offers.ts';
import { partiesForReaderTasks } from '../lots/handled-parties.ts';
import { partyAsObject } from '../lots/naming.ts';
import { describeRequestedMaterial } from '../lots/requests.ts';
import type { TaskLine } from '../lots/waiting.tsx';
import { loadBlockedOffers } from './blocked-offers.tsx';
import { handoverTasks } from './stock-parts.tsx';
import { joinOffersOfSales } from '../trade/offers.ts';
import { readsCommunity } from '#kernel';

/** The most offers, and the most requests, that wait for one of the reader's parties. */
const MAX_TASKS = 20;
const OPEN_PER_PAGE = 5;
const SETTLED_PER_PAGE = 12;
/** The most transfers to read for each side and state of an outsider's party. The spreadsheet has them all. */
const MAX_OWN = 100;

async function loadTasks(visit: Visit, tables: CustodyTables): Promise<TaskLine[]> {
  const { viewer, isPast } = visit;
  const { waits } = visit.words.materials;
  if (isPast) return [];
  const offers = partiesForReaderTasks(visit).flatMap((party) => listOpenOffersTo(tables, party, MAX_TASKS));
  return [
    ...(await joinOffersOfSales(visit, offersOfUnpackedLots(tables, offers))).map(({ goods, to, href }) => ({
      title: waits.offer({ goods, receiver: partyAsObject(visit, to) }),
      href,
      action: waits.answer,
    })),
    ...(await containerOfferTasks(visit)),
    ...[viewer.person ?? '', ...viewer.parties]
      .flatMap((party) => listOpenRequestsTo(tables, party, MAX_TASKS))
      .map((row) => ({
        title: waits.request({ party: visit.name(row.party), goods: describeRequestedMaterial(visit, tables, row) }),
        href: `/requests/${row.key}`,
        action: waits.answer,
      })),
    ...(await handoverTasks(visit)),
  ];
}

/** The transfers that the reader's parties made or received, newest first. */
function listOwnTransfers({ viewer }: Visit, tables: CustodyTables, states: readonly TransferState[]): TransferRow[] {
  const own = [viewer.person ?? '', ...viewer.parties]
    .flatMap((party) =>
      states.flatMap((state) => [
        { to: party, state },
        { from: party, state },
      ]),
    )
    .flatMap((filter) => listTransfers(tables, viewer, { ...filter, limit: MAX_OWN }).rows);
  return [...new Map(own.map((row) => [row.key, row])).values()].toSorted((a, b) =>
    b.offeredAt.localeCompare(a.offeredAt),
  );
}

function listSettledOffers(visit: Visit, tables: CustodyTables): Page<TransferRow> {
  const { viewer, query } = visit;
  if (!readsCommunity(viewer))
    return paginate(
      visit,
      listOwnTransfers(visit, tables, ['accepted', 'declined', 'withdrawn', 'lapsed', 'cancelled']),
      SETTLED_PER_PAGE,
    );
  const page = listTransfers(tables, viewer, { after: query['cursor'] || undefined, limit: SETTLED_PER_PAGE });
  return { ...page, rows: page.rows.filter(({ state }) => state !== 'offered') };
}

/** Members see every open offer. Others see those that their parties made or received. */
function listOpenOffers(visit: Visit, tables: CustodyTables): Page<TransferRow> & { readonly count: number } {
  const { viewer, query } = visit;
  const after = query['open'] || undefined;
  if (readsCommunity(viewer)) {
    const page = tables.onOffer.list({ order: 'newest', limit: OPEN_PER_PAGE, ...(after && { after }) });
    const rows = page.rows.flatMap(({ transfer }) => tables.transfer.get(transfer) ?? []);
    return { ...page, rows, count: tables.onOffer.count() };
  }
  const all = listOwnTransfers(visit, tables, ['offered']);
  return { ...paginate({ query: after ? { cursor: after } : {} }, all, OPEN_PER_PAGE), count: all.length };
}

export async function loadHandoversOverview(visit: Visit) {
  const tables = await visit.read(materialCustodyView);
  const open = listOpenOffers(visit, tables);
  return {
    visit,
    tables,
    loans: await visit.read(loansView),
    tasks: await loadTasks(visit, tables),
    sales: await visit.read(salesView),
    open: { ...open, rows: await joinOffersOfSales(visit, open.rows) },
    blocked: await loadBlockedOffers(visit),
    settled: listSettledOffers(visit, tables),
  };
}

export type HandoversOverview = Awaited<ReturnType<typeof loadHandoversOverview>>;
