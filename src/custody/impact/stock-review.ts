// Finds what a newly enacted protocol means for each lot in stock.
import {
  listDenials,
  bindsProducts,
  findProtocolInForce,
  findDwellDeadline,
  materialsNamedIn,
  quotasIn,
  rulesOf,
  type Acquired,
  type CharterInForce,
  type Clause,
  councilFlagOf,
  protocolBindingsAt,
} from '#community';
import { add, massOf, defined, type Instant } from '#kernel';
import { collectQuotaTakings } from '../limits/account.ts';
import type { LotId } from '../lot-state/lot.events.ts';
import { dayOf, allocationClausesFor } from '../limits/yield.ts';
import { listRequiredReports } from '../limits/report.ts';
import type { CustodyTables, LotRow, RequestRow } from '../material-custody/material-custody.queries.ts';
import type { Findings, Holding } from './grandfathering.ts';

/** The most findings in one event, so that each reader of the log can process it in a few milliseconds. */
const MAX_FINDINGS_PER_EVENT = 500;

export interface Stock {
  readonly tables: Pick<CustodyTables, 'lot' | 'transfer' | 'request'>;
  /** Whether a party is outside the community. */
  readonly isExternal: (party: string) => boolean;
  /** Returns the ids of a party's affiliates, which share its quotas. */
  readonly affiliatesOf: (party: string) => readonly string[];
}

export const needsStockReview = (clause: Clause): boolean => rulesOf(clause).stockReview !== 'none';

const reviewedClausesOf = (state: CharterInForce, protocol: string): readonly Clause[] =>
  (findProtocolInForce(state, protocol)?.clauses ?? []).filter(needsStockReview);

type Goods = Pick<LotRow, 'material' | 'madeOf' | 'amount' | 'unit'>;

/**
 * Returns a function that lists the ids of the protocol's clauses that forbid a party to get a lot. Quotas are treated
 * as unused, so a lot breaks a quota only if it is larger than the whole quota.
 */
function createClauseCheck(
  { isExternal, affiliatesOf }: Omit<Stock, 'tables'>,
  state: CharterInForce,
  protocol: string,
  at: Instant,
) {
  const judging = reviewedClausesOf(state, protocol).filter((one) => rulesOf(one).stockReview === 'holdings');
  const bindings = protocolBindingsAt(state, at);
  const reviewed = {
    protocol,
    title: '',
    ...councilFlagOf(findProtocolInForce(state, protocol) ?? {}),
    clauses: judging,
  };
  // A council's protocol yields to the members' quotas too.
  const inForce = bindings.flatMap(({ clauses }) => clauses);
  return (
    act: 'request' | 'offer' | 'acceptance',
    { material, madeOf, amount, unit }: Goods,
    party: string,
    gets: Acquired,
  ): string[] => {
    const mass = massOf({ amount, unit });
    const takings = collectQuotaTakings(quotasIn(inForce, material), party, affiliatesOf, () => []);
    const composition = { material, madeOf: madeOf ?? [] };
    const input = {
      act,
      ...composition,
      party,
      external: isExternal(party),
      gets,
      roles: [],
      seconded: [],
      attempts: [],
      takings,
      at,
    };
    return listDenials(reviewed, bindings, mass ? { ...input, mass } : input).map(({ clause }) => clause);
  };
}

type ClauseCheck = ReturnType<typeof createClauseCheck>;

/**
 * The ids of the clauses that forbid a request. Returns none if the request already has an open offer that the clauses
 * allow, such as an offer of a smaller amount.
 */
function clausesForbiddingRequest(
  { lot, transfer }: Stock['tables'],
  forbiddingClauses: ClauseCheck,
  request: RequestRow,
  goods: Goods,
): string[] {
  const offer = request.transfer === null ? undefined : transfer.get(request.transfer);
  const offered = offer && lot.get(offer.lot);
  if (offered && forbiddingClauses('offer', offered, offer.to, offer.passes).length === 0) return [];
  return forbiddingClauses('request', goods, request.party, 'custody');
}

/**
 * Finds the forbidden requests that ask for an amount of a material rather than a specific lot. Returns only as many as
 * fit in one event. Keepers can decline the rest by hand.
 */
function findForbiddenAmountRequests(
  tables: Stock['tables'],
  forbiddingClauses: ClauseCheck,
  community: string,
): Findings['requests'] {
  const waiting = (['offered', 'open'] as const).flatMap((state) => [
    ...tables.request.scan({ holder: community, state }),
  ]);
  return waiting
    .flatMap((request) => {
      const { key, material, amount, unit } = request;
      if (amount === null || unit === null) return [];
      const clauses = clausesForbiddingRequest(tables, forbiddingClauses, request, {
        material,
        amount,
        unit,
        madeOf: null,
      });
      return clauses.length === 0 ? [] : { request: key, clauses };
    })
    .slice(0, MAX_FINDINGS_PER_EVENT);
}

const ACQUIRED_BY = {
  owner: 'ownership',
  custodian: 'custody',
  'owner-and-custodian': 'ownership-and-custody',
} as const;

function findForbiddenHoldings(forbiddingClauses: ClauseCheck, row: LotRow): Holding[] {
  const { key: lot, material, owner, custodian } = row;
  const roles: Holding['as'][] = owner === custodian ? ['owner-and-custodian'] : ['owner', 'custodian'];
  return roles.flatMap((as) => {
    const party = as === 'custodian' ? custodian : owner;
    const clauses = forbiddingClauses('acceptance', row, party, ACQUIRED_BY[as]);
    return clauses.length === 0 ? [] : { lot, material, party, as, clauses };
  });
}

function findForbiddenOffers(tables: Stock['tables'], forbiddingClauses: ClauseCheck, row: LotRow) {
  const offer = row.transfer === null ? undefined : tables.transfer.get(row.transfer);
  if (!offer) return [];
  const clauses = forbiddingClauses('offer', row, offer.to, offer.passes);
  return clauses.length === 0 ? [] : [{ lot: row.key, transfer: offer.key, clauses }];
}

const findForbiddenRequests = (tables: Stock['tables'], forbiddingClauses: ClauseCheck, row: LotRow) =>
  row.requests.flatMap((id) => {
    const request = tables.request.get(id);
    const clauses = request ? clausesForbiddingRequest(tables, forbiddingClauses, request, row) : [];
    return clauses.length === 0 ? [] : { lot: row.key, request: id, clauses };
  });

function findLimitedStays(state: CharterInForce, row: LotRow, at: Instant) {
  const { key: lot, material, custodian, limitsFrom: since } = row;
  const deadline = findDwellDeadline(state, { material, party: custodian, since }, at);
  // This lot became overdue under the previous clauses, so check it again immediately.
  if (row.overdue !== null) return [{ lot, since, leaveBy: deadline !== undefined && deadline < at ? deadline : at }];
  return deadline === undefined ? [] : [{ lot, since, leaveBy: deadline }];
}

function findReporters(state: CharterInForce, protocol: string, { custodian, material }: LotRow) {
  const kind = custodian === state.community ? 'community' : 'member';
  return listRequiredReports(state, { id: custodian, kind }, material)
    .filter((report) => report.protocol === protocol)
    .map(({ clause }) => ({ party: custodian, clause }));
}

type Finding<Kind extends Exclude<keyof Findings, 'next'>> = Required<Findings>[Kind][number];

/** Adds a lot of the community to the total of each allocation clause that came with this enactment. */
function addToStock(totals: Map<string, Finding<'stock'>>, state: CharterInForce, protocol: string, row: LotRow): void {
  const mass = row.owner === state.community && massOf({ amount: row.amount, unit: row.unit });
  if (!mass) return;
  const revision = findProtocolInForce(state, protocol)?.charterRevision;
  for (const { clause, from, since, protocol: enactedBy } of allocationClausesFor(state, row.material)) {
    if (enactedBy !== protocol || since !== revision) continue;
    const before = totals.get(clause.id)?.mass ?? { amount: '0', unit: 'KGM' };
    totals.set(clause.id, { clause: clause.id, mass: add(before, mass), day: dayOf(from), since });
  }
}

/** How many lots to review before pausing for other work. This takes about a millisecond. */
const LOTS_PER_TURN = 100;

/**
 * Reviews the stock against a newly enacted protocol. Starts after the lot whose id is `after`, and stops when the
 * findings fill one event. Yields regularly so that other work can run.
 */
export function* reviewStock(
  { tables, ...parties }: Stock,
  state: CharterInForce,
  protocol: string,
  at: Instant,
  after?: LotId,
): Generator<void, Findings> {
  const forbiddingClauses = createClauseCheck(parties, state, protocol, at);
  const holdings: Holding[] = [];
  const offers: Finding<'offers'>[] = [];
  const requests: Finding<'requests'>[] = [];
  const stays: Finding<'stays'>[] = [];
  const reporters = new Map<string, Finding<'reporters'>>();
  const stock = new Map<string, Finding<'stock'>>();
  const collectFindings = (): Findings => ({
    ...(stock.size > 0 && { stock: [...stock.values()] }),
    holdings,
    offers,
    requests,
    ...(stays.length > 0 && { stays }),
    ...(reporters.size > 0 && { reporters: [...reporters.values()] }),
  });
  let last: LotId | undefined;
  let read = 0;
  for (const row of scanLotsToReview(tables, reviewedClausesOf(state, protocol), after)) {
    if (++read % LOTS_PER_TURN === 0) yield;
    if (!row) continue;
    const count = holdings.length + offers.length + requests.length + stays.length + reporters.size;
    if (count >= MAX_FINDINGS_PER_EVENT) return { ...collectFindings(), ...defined({ next: last }) };
    holdings.push(...findForbiddenHoldings(forbiddingClauses, row));
    offers.push(...findForbiddenOffers(tables, forbiddingClauses, row));
    requests.push(...findForbiddenRequests(tables, forbiddingClauses, row));
    stays.push(...findLimitedStays(state, row, at));
    for (const one of findReporters(state, protocol, row)) reporters.set(`${one.clause} ${one.party}`, one);
    addToStock(stock, state, protocol, row);
    last = row.key;
  }
  requests.push(...findForbiddenAmountRequests(tables, forbiddingClauses, state.community));
  return collectFindings();
}

/**
 * Yields the lots of the materials that the clauses name, then the lots of products made from other materials. Resumes
 * after the lot whose id is `after`. Yields undefined for each skipped lot, so that the caller can still pause
 * regularly.
 */
function* scanLotsToReview(
  { lot }: Stock['tables'],
  clauses: readonly Clause[],
  after: LotId | undefined,
): Generator<LotRow | undefined> {
  if (clauses.some(({ materials }) => materials === 'all')) return yield* lot.scan({}, after);
  const materials = [...new Set(clauses.flatMap(materialsNamedIn))];
  const reached = after === undefined ? undefined : lot.get(after)?.material;
  const isAtProducts = reached !== undefined && !materials.includes(reached);
  const remaining = isAtProducts ? [] : materials.slice(reached === undefined ? 0 : materials.indexOf(reached));
  for (const material of remaining) yield* lot.scan({ material }, material === reached ? after : undefined);
  if (!clauses.some(bindsProducts)) return;
  for (const row of lot.scan({}, isAtProducts ? after : undefined))
    yield row.madeOf && !materials.includes(row.material) ? row : undefined;
}
