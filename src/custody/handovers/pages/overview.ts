// Loads what the Handovers tab shows: what waits, what was blocked, and what became of earlier offers.
import {
  listOpenOffersTo,
  listOpenRequestsTo,
  listTransfers,
  materialCustodyView,
  type CustodyTables,
  type DecidingBarrier,
  type DecidingClause,
  type TransferRow,
} from '#custody';
import { defenceLogView, listDeniedOffers } from '#defence/defence-log';
import { protocolStatusView } from '#governance';
import type { Page } from '#runtime';
import { findRuleLink } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { containerOfferTasks, offersOfUnpackedLots } from '../../containers/pages/offers.ts';
import { paginate } from '../../ledger/pages/links.tsx';
import { partiesForReaderTasks } from '../../lots/pages/handled-parties.ts';
import { describeMaterialAmount, partyAsObject } from '../../lots/pages/naming.ts';
import { describeRequestedMaterial } from '../../lots/pages/requests.ts';
import type { TaskLine } from '../../lots/pages/waiting.tsx';
import { handoverTasks } from './stock-parts.ts';

/** The most offers, and the most requests, that wait for one of the reader's parties. */
const MOST_TASKS = 20;
const OPEN_PER_PAGE = 5;
const LATEST_BLOCKED = 3;
const SETTLED_PER_PAGE = 12;
/** How many rows to read for an outsider, who may see only a few of them. */
const MOST_OWN = 100;

async function loadTasks(visit: Visit, tables: CustodyTables): Promise<TaskLine[]> {
  const { viewer, isPast } = visit;
  const { waits } = visit.words.materials;
  if (isPast) return [];
  return [
    ...partiesForReaderTasks(visit)
      .flatMap((party) => offersOfUnpackedLots(tables, listOpenOffersTo(tables, party, MOST_TASKS)))
      .map((offer) => ({
        title: waits.offer({
          goods: describeMaterialAmount(visit, tables, offer),
          receiver: partyAsObject(visit, offer.to),
        }),
        href: `/lots/${offer.lot}`,
        action: waits.answer,
      })),
    ...(await containerOfferTasks(visit)),
    ...[viewer.person ?? '', ...viewer.parties]
      .flatMap((party) => listOpenRequestsTo(tables, party, MOST_TASKS))
      .map((row) => ({
        title: waits.request({ party: visit.name(row.party), goods: describeRequestedMaterial(visit, tables, row) }),
        href: `/requests/${row.key}`,
        action: waits.answer,
      })),
    ...(await handoverTasks(visit)),
  ];
}

/** Members see every open offer. Others see those that their parties made or received. */
function listOpenOffers(visit: Visit, tables: CustodyTables): Page<TransferRow> & { readonly count: number } {
  const { viewer, query } = visit;
  const after = query['open'] || undefined;
  if (viewer.member) {
    const page = tables.onOffer.list({ order: 'newest', limit: OPEN_PER_PAGE, ...(after && { after }) });
    const rows = page.rows.flatMap(({ transfer }) => tables.transfer.get(transfer) ?? []);
    return { ...page, rows, count: tables.onOffer.count() };
  }
  const own = [viewer.person, ...viewer.parties]
    .flatMap((party) => [{ to: party }, { from: party }])
    .flatMap((side) => listTransfers(tables, viewer, { ...side, limit: MOST_OWN }).rows);
  const all = [...new Map(own.map((row) => [row.key, row])).values()];
  return { ...paginate({ query: { cursor: after } }, all, OPEN_PER_PAGE), count: all.length };
}

async function loadBlockedOffers(visit: Visit) {
  if (!visit.viewer.member) return [];
  const [defence, governance] = [await visit.read(defenceLogView), await visit.read(protocolStatusView)];
  return listDeniedOffers(defence, visit.viewer, { limit: LATEST_BLOCKED }).rows.map((row) => {
    const causes = new Set([
      ...(row.clauses as readonly DecidingClause[]).map(({ protocol }) => protocol),
      ...(row.barriers as readonly DecidingBarrier[]).map(({ barrier }) => barrier),
    ]);
    return { ...row, causes: [...causes].flatMap((id) => findRuleLink(governance, id) ?? []) };
  });
}

export async function loadHandoversOverview(visit: Visit) {
  const { viewer, query } = visit;
  const tables = await visit.read(materialCustodyView);
  const after = query['cursor'] || undefined;
  const { rows, next } = listTransfers(tables, viewer, { after, limit: viewer.member ? SETTLED_PER_PAGE : MOST_OWN });
  return {
    visit,
    tables,
    tasks: await loadTasks(visit, tables),
    open: listOpenOffers(visit, tables),
    blocked: await loadBlockedOffers(visit),
    settled: { rows: rows.filter(({ state }) => state !== 'offered'), next },
  };
}

export type HandoversOverview = Awaited<ReturnType<typeof loadHandoversOverview>>;
