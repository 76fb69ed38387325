// Reviews the existing stock when a protocol comes into force. Holdings that it would forbid are listed but stay where
// they are (they are grandfathered). Forbidden offers and requests lapse.
import {
  bindsProducts,
  evaluateClauses,
  findProtocolInForce,
  findDwellDeadline,
  materialsNamedIn,
  quotasIn,
  type Acquired,
  type Binding,
  type CharterInForce,
  type Clause,
  type ClauseKind,
} from '#community';
import {
  accept,
  add,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  massOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Event,
  type Fold,
  type Instant,
  type Quantity,
} from '#kernel';
import { collectQuotaTakings } from '../limits/account.ts';
import type { ReviewEnactment } from './grandfathering.commands.ts';
import type { LotId, RequestId, TransferId, LapseReason } from '../lot-state/lot.events.ts';
import { dayOf, allocationClausesFor } from '../limits/yield.ts';
import { listRequiredReports } from '../limits/report.ts';
import type { CustodyTables, LotRow, RequestRow } from '../material-custody/material-custody.queries.ts';

/** The API schema of the `because` column, which names the protocol that made an offer or request lapse. */
export const LAPSE_REASON_SCHEMA = {
  type: 'object',
  properties: {
    protocol: { type: 'string' },
    charterRevision: {
      type: 'integer',
      minimum: 1,
      description: 'The charter revision that brought the protocol into force.',
    },
    clauses: { type: 'array', items: { type: 'string' }, description: 'Ids of the clauses that forbid it.' },
  } satisfies Record<keyof LapseReason, object>,
  required: ['protocol', 'charterRevision', 'clauses'],
  description: 'The newly enacted protocol that made it lapse, if any.',
};

export const HELD_AS = ['owner', 'custodian', 'owner-and-custodian'] as const;

/** A lot that a party owns or holds, but could no longer acquire under the new protocol. */
interface Holding {
  readonly lot: LotId;
  readonly material: string;
  readonly party: string;
  readonly as: (typeof HELD_AS)[number];
  readonly clauses: readonly string[];
}

export interface Findings {
  readonly holdings: readonly Holding[];
  readonly offers: readonly {
    readonly lot: LotId;
    readonly transfer: TransferId;
    readonly clauses: readonly string[];
  }[];
  readonly requests: readonly {
    readonly lot?: LotId;
    readonly request: RequestId;
    readonly clauses: readonly string[];
  }[];
  /**
   * Lots that have a time limit on staying with one holder, including lots that are already overdue. `since` is when
   * the holder got the lot, and `leaveBy` is when to check whether it has left.
   */
  readonly stays?: readonly { readonly lot: LotId; readonly since: Instant; readonly leaveBy: Instant }[];
  /** The parties that hold material on which a clause requires reports. */
  readonly reporters?: readonly { readonly party: string; readonly clause: string }[];
  /** The community's current stock of the materials that a new allocation clause divides among recipients. */
  readonly stock?: readonly {
    readonly clause: string;
    readonly mass: Quantity;
    readonly day: string;
    readonly since: number;
  }[];
  /** The last lot in this batch, if more lots remain to be reviewed. */
  readonly next?: LotId;
}

export const reviewStream = (protocol: string, charterRevision: number): string =>
  `review-${charterRevision}-${protocol}`;

export type GrandfatheringEvent = Event<
  'Grandfathered',
  Findings & {
    readonly protocol: string;
    readonly charterRevision: number;
    /** The log position of the enactment. The findings describe the state at that position. */
    readonly enactedAt: number;
  }
>;

export const grandfatheringEvents = describeEvents<GrandfatheringEvent>({
  Grandfathered: { wire: 'custody.grandfathered.v1', visibility: 'community' },
});

const grandfatheringRejections = defineRejections({
  ReviewedAlready: [
    409,
    'existing lots have already been checked against this protocol',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

/** The review's progress. `upTo` is the last lot reviewed, and `whole` is true once all lots are done. */
type ReviewProgress = { readonly whole: boolean; readonly upTo?: LotId };

const reviewFold: Fold<GrandfatheringEvent, ReviewProgress> = {
  name: 'review',
  initial: { whole: false },
  evolve(state, { type, data: { next } }) {
    if (type !== 'Grandfathered') return ignoreUnknown(state, type);
    return next === undefined ? { whole: true } : { whole: false, upTo: next };
  },
};

export const enactmentReviewDecider = decider<GrandfatheringEvent, ReviewProgress>()({
  ...reviewFold,
  decide: {
    ReviewEnactment(
      command: ReviewEnactment,
      state: ReviewProgress,
      { actor, findings }: { readonly findings: Findings } & Act,
    ): Decision<GrandfatheringEvent> {
      const { protocol, charterRevision, enactedAt, after } = command;
      if (actor !== SYSTEM_ACTOR || state.whole || state.upTo !== after)
        return refuse(grandfatheringRejections.ReviewedAlready());
      return accept({ type: 'Grandfathered', data: { protocol, charterRevision, enactedAt, ...findings } });
    },
  },
});

/** The most findings in one event, so that each reader of the log can process it in a few milliseconds. */
const MAX_FINDINGS_PER_EVENT = 500;

export interface Stock {
  readonly tables: Pick<CustodyTables, 'lot' | 'transfer' | 'request'>;
  /** Whether a party is outside the community. */
  readonly isExternal: (party: string) => boolean;
  /** Returns the ids of a party's affiliates, which share its quotas. */
  readonly affiliatesOf: (party: string) => readonly string[];
}

/** The kinds of clause that require a review of the existing stock when they are enacted. */
const REVIEWED_CLAUSE_KINDS = [
  'untouchable',
  'dwell',
  'reporting',
  'allocation',
] as const satisfies readonly ClauseKind[];
type ReviewedClause = Extract<Clause, { kind: (typeof REVIEWED_CLAUSE_KINDS)[number] }>;

export const needsStockReview = (clause: Clause): clause is ReviewedClause =>
  REVIEWED_CLAUSE_KINDS.some((kind) => kind === clause.kind);

const reviewedClausesOf = (state: CharterInForce, protocol: string): readonly ReviewedClause[] =>
  (findProtocolInForce(state, protocol)?.clauses ?? []).filter(needsStockReview);

/**
 * The protocols to evaluate during the review. Only the reviewed protocol keeps any clauses, and only its `untouchable`
 * ones. The others are listed without clauses, because a mandate can depend on one of them being in force.
 */
function untouchableBindings(state: CharterInForce, protocol: string): readonly Binding[] {
  const untouchable = reviewedClausesOf(state, protocol).filter(({ kind }) => kind === 'untouchable');
  return state.protocols.map(({ protocol: code, title }) => ({
    protocol: code,
    title,
    clauses: code === protocol ? untouchable : [],
  }));
}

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
  const bindings = untouchableBindings(state, protocol);
  const reviewed = reviewedClausesOf(state, protocol);
  return (
    act: 'request' | 'offer' | 'acceptance',
    { material, madeOf, amount, unit }: Goods,
    party: string,
    gets: Acquired,
  ): string[] => {
    const mass = massOf({ amount, unit });
    const takings = collectQuotaTakings(quotasIn(reviewed, material), party, affiliatesOf, () => []);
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
    const verdict = evaluateClauses(bindings, mass ? { ...input, mass } : input);
    return verdict.allowed ? [] : verdict.denied.map(({ clause }) => clause);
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
  const reviewed = reviewedClausesOf(state, protocol);
  const holdings: Holding[] = [];
  const offers: Findings['offers'][number][] = [];
  const requests: Findings['requests'][number][] = [];
  const stays: NonNullable<Findings['stays']>[number][] = [];
  const reporters = new Map<string, NonNullable<Findings['reporters']>[number]>();
  const revision = findProtocolInForce(state, protocol)?.charterRevision ?? 0;
  const stock = new Map<string, { readonly mass: Quantity; readonly day: string }>();
  const stockFindings = (): Pick<Findings, 'stock'> =>
    stock.size === 0 ? {} : { stock: [...stock].map(([clause, one]) => ({ clause, ...one, since: revision })) };
  const collectFindings = (): Findings => ({
    ...stockFindings(),
    holdings,
    offers,
    requests,
    ...(stays.length === 0 ? {} : { stays }),
    ...(reporters.size === 0 ? {} : { reporters: [...reporters.values()] }),
  });
  const checkHolding = (row: LotRow, party: string, as: Holding['as']): void => {
    const { key: lot, material } = row;
    const passes = as === 'owner' ? 'ownership' : as === 'custodian' ? 'custody' : 'ownership-and-custody';
    const clauses = forbiddingClauses('acceptance', row, party, passes);
    if (clauses.length > 0) holdings.push({ lot, material, party, as, clauses });
  };
  let last: LotId | undefined;
  let read = 0;
  for (const row of scanLotsToReview(tables, reviewed, after)) {
    if (++read % LOTS_PER_TURN === 0) yield;
    if (!row) continue;
    if (holdings.length + offers.length + requests.length + stays.length + reporters.size >= MAX_FINDINGS_PER_EVENT)
      return { ...collectFindings(), ...(last === undefined ? {} : { next: last }) };
    const { key: lot, material, owner, custodian, transfer, heldFrom } = row;
    if (owner === custodian) checkHolding(row, owner, 'owner-and-custodian');
    else {
      checkHolding(row, owner, 'owner');
      checkHolding(row, custodian, 'custodian');
    }
    const offer = transfer === null ? undefined : tables.transfer.get(transfer);
    if (offer) {
      const clauses = forbiddingClauses('offer', row, offer.to, offer.passes);
      if (clauses.length > 0) offers.push({ lot, transfer: offer.key, clauses });
    }
    for (const id of row.requests) {
      const request = tables.request.get(id);
      const clauses = request ? clausesForbiddingRequest(tables, forbiddingClauses, request, row) : [];
      if (clauses.length > 0) requests.push({ lot, request: id, clauses });
    }
    const deadline = findDwellDeadline(state, { material, party: custodian, since: heldFrom }, at);
    // This lot became overdue under the previous clauses, so check it again immediately.
    if (row.overdue !== null)
      stays.push({ lot, since: heldFrom, leaveBy: deadline !== undefined && deadline < at ? deadline : at });
    else if (deadline !== undefined) stays.push({ lot, since: heldFrom, leaveBy: deadline });
    const kind = custodian === state.community ? 'community' : 'member';
    for (const asked of listRequiredReports(state, { id: custodian, kind }, material)) {
      if (asked.protocol === protocol)
        reporters.set(`${asked.clause} ${custodian}`, { party: custodian, clause: asked.clause });
    }
    const mass = owner === state.community ? massOf({ amount: row.amount, unit: row.unit }) : undefined;
    for (const one of mass ? allocationClausesFor(state, material) : []) {
      const { id } = one.clause;
      const before = stock.get(id)?.mass ?? { amount: '0', unit: 'KGM' };
      if (mass && one.protocol === protocol && one.since === revision)
        stock.set(id, { mass: add(before, mass), day: dayOf(one.from) });
    }
    last = lot;
  }
  return {
    ...collectFindings(),
    requests: [...requests, ...findForbiddenAmountRequests(tables, forbiddingClauses, state.community)],
  };
}

/**
 * Yields the lots of the materials that the clauses name, then the lots of products made from other materials. Resumes
 * after the lot whose id is `after`. Yields undefined for each skipped lot, so that the caller can still pause
 * regularly.
 */
function* scanLotsToReview(
  { lot }: Stock['tables'],
  clauses: readonly ReviewedClause[],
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
