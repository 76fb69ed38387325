// Loads what the form for selling offers: the lots, and who can buy them.
import {
  findActiveHoldOnLot,
  holdsView,
  lotById,
  materialCustodyView,
  searchLots,
  viewerActsFor,
  type CustodyTables,
  type LotRow,
} from '#custody';
import { protocolStatusView } from '#governance';
import { areManyMembers, listActiveParties, searchMembersWithSignIn, type Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { withRationsLeft } from '../limits/rations.ts';
import { loadRefusedBuyerTest } from '../lots/refused-buyers.ts';
import { isKeeper, isLotAvailable, listBuyers } from '../recorded-handovers/handover-options.ts';
import { MAX_LINES } from '#custody/trade/sale.events.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { listChosenLots, typedIn } from './lines.form.ts';
import { sortByMaterial } from './wording.ts';
import { containersView } from '#custody/containers/containers.view.ts';
import { loadExpiredHolds } from '../holds/spoilage.tsx';

/** The most lots that are listed besides the chosen ones. A search finds the others. */
const MAX_LISTED = 20;

/** The newest lots that we own and hold. Some cannot be sold just now, so more are read than will be listed. */
async function findLotsToSell(visit: Visit, tables: CustodyTables): Promise<{ found: LotRow[]; hasMore: boolean }> {
  const search = typedIn(visit, 'search')?.trim() || undefined;
  const holds = await visit.read(holdsView);
  const owners = [visit.community?.community ?? '', ...listActiveParties(visit, 'facility').map(({ id }) => id)];
  const pages = owners.map((owner) => searchLots(tables, visit.viewer, { owner, search, limit: 5 * MAX_LISTED }));
  const all = pages
    .flatMap(({ rows }) => rows)
    .filter((lot) => isLotAvailable(visit, lot) && viewerActsFor(visit, lot.custodian, 'transfers'))
    .filter((lot) => !findActiveHoldOnLot(holds, lot, visit.now));
  return {
    found: sortByMaterial(visit, all.slice(0, MAX_LISTED)),
    hasMore: search !== undefined || all.length > MAX_LISTED || pages.some(({ next }) => next),
  };
}

/** The members who can be offered the lot. If there are too many to list, the form for handovers finds them by name. */
async function listMembersToSellTo(visit: Visit, lot: LotRow | undefined): Promise<readonly Named[]> {
  if (areManyMembers(visit) || (lot && !viewerActsFor(visit, lot.custodian, 'transfers'))) return [];
  const members = (await searchMembersWithSignIn(visit)).filter(({ id }) => id !== lot?.custodian && id !== lot?.owner);
  return lot ? withRationsLeft(visit, lot, members) : members;
}

/** @param start The lot from whose page the reader came. */
export async function loadSellForm(visit: Visit, start?: LotRow) {
  const tables = await visit.read(materialCustodyView);
  const governance = await visit.read(protocolStatusView);
  const ticked = listChosenLots(visit)
    .slice(0, MAX_LINES + MAX_LISTED)
    .flatMap((id) => lotById(tables, visit.viewer, id) ?? []);
  const chosen = start && ticked.length === 0 ? [start] : ticked;
  // A ticked lot that somebody else has just sold must not take the form away.
  const first = chosen.find((lot) => listBuyers(visit, lot));
  const isRefusedBuyer = await loadRefusedBuyerTest(visit);
  const buyers = listBuyers(visit, first ?? start, (id) => id !== typedIn(visit, 'to') && isRefusedBuyer(id));
  const { found, hasMore } =
    isKeeper(visit) && buyers?.isOpenToAll ? await findLotsToSell(visit, tables) : { found: [], hasMore: false };
  return {
    visit,
    tables,
    governance,
    sales: await visit.read(salesView),
    start,
    chosen,
    others: found.filter(({ key }) => !chosen.some((lot) => lot.key === key)),
    hasMore,
    hasPacked: !start && (await visit.read(containersView)).packed.list({ limit: 1 }).rows.length > 0,
    buyers,
    members: buyers?.isOpenToAll ? await listMembersToSellTo(visit, first) : [],
    findExpiredHold: await loadExpiredHolds(visit),
    refusal: await loadRuleRefusal(visit),
  };
}

export type SellForm = Awaited<ReturnType<typeof loadSellForm>>;
