// Grandfathering: when a protocol comes into force, what stands against it is listed: holdings stay where they are, open offers and
// requests lapse.
import {
  bindsProducts,
  evaluate,
  inForceAs,
  leaveBy,
  materialsIn,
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
  massOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Event,
  type Fold,
  type Instant,
  type Quantity,
  type Recorded,
  type Unit,
} from '#kernel';
import { takingsUnder } from '../limits/account.ts';
import type { ReviewEnactment } from './grandfathering.commands.ts';
import type { LotId, Passes, RequestId, TransferId, Because } from '../lots/lot.events.ts';
import { dayOf, sharingsOf } from '../limits/yield.ts';
import { reportsAsked } from '../limits/report.ts';
import type { CustodyTables, LotRow, RequestRow } from '../lots/material-custody.queries.ts';

/** As rows show it, where something lapsed for such a reason. */
export const BECAUSE = {
  type: 'object',
  properties: {
    protocol: { type: 'string' },
    charterRevision: {
      type: 'integer',
      minimum: 1,
      description: 'The charter revision that brought the protocol into force.',
    },
    clauses: { type: 'array', items: { type: 'string' }, description: 'Ids of the clauses that forbid it.' },
  } satisfies Record<keyof Because, object>,
  required: ['protocol', 'charterRevision', 'clauses'],
  description: 'The newly enacted protocol that made it lapse, if any.',
};

export const HELD_AS = ['owner', 'custodian', 'owner-and-custodian'] as const;

/** What a party has that it could not acquire any more. */
export interface Holding {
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
  /** Lots that may stay where they have been `since` until `leaveBy`, or that are overdue, and judged anew then. */
  readonly stays?: readonly { readonly lot: LotId; readonly since: Instant; readonly leaveBy: Instant }[];
  /** Who has what a clause wants reported. */
  readonly reporters?: readonly { readonly party: string; readonly clause: string }[];
  /** What the community owns of what a clause shares out from now on. */
  readonly stock?: readonly {
    readonly clause: string;
    readonly mass: Quantity;
    readonly day: string;
    readonly since: number;
  }[];
  /** The last lot looked at, where there are more. */
  readonly next?: LotId;
}

export const reviewStream = (protocol: string, charterRevision: number): string =>
  `review-${charterRevision}-${protocol}`;

export type GrandfatheringEvent = Event<
  'Grandfathered',
  Findings & {
    readonly protocol: string;
    readonly charterRevision: number;
    /** Position of the enactment, as of which this was found. */
    readonly enactedAt: number;
  }
>;

export const grandfatheringEvents = describeEvents<GrandfatheringEvent>({
  Grandfathered: { wire: 'custody.grandfathered.v1', visibility: 'community' },
});

export const grandfatheringRejections = defineRejections({
  ReviewedAlready: [
    409,
    'existing lots have already been checked against this protocol',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

/** Lot up to which it was looked at; `whole` when there are no more. */
type Review = { readonly whole: boolean; readonly upTo?: LotId };

const fold: Fold<GrandfatheringEvent, Review> = {
  name: 'review',
  initial: { whole: false },
  evolve: (_: Review, { data: { next } }: Recorded<GrandfatheringEvent>): Review =>
    next === undefined ? { whole: true } : { whole: false, upTo: next },
};

export const reviewing = decider<GrandfatheringEvent, Review>()({
  ...fold,
  decide: {
    ReviewEnactment(
      command: ReviewEnactment,
      state: Review,
      { actor, findings }: { readonly findings: Findings } & Act,
    ): Decision<GrandfatheringEvent> {
      const { protocol, charterRevision, enactedAt, after } = command;
      if (actor !== SYSTEM_ACTOR || state.whole || state.upTo !== after)
        return refuse(grandfatheringRejections.ReviewedAlready());
      return accept({ type: 'Grandfathered', data: { protocol, charterRevision, enactedAt, ...findings } });
    },
  },
});

/** What one event lists at most: some milliseconds’ work for who follows the log. */
const MOST_LISTED = 500;

export interface Stock {
  readonly tables: Pick<CustodyTables, 'lot' | 'transfer' | 'request'>;
  /** Whether a party is outside the community. */
  readonly isExternal: (party: string) => boolean;
  /** PartyIds that take together with one. */
  readonly affiliatesOf: (party: string) => readonly string[];
}

/** Kinds by which a new text has to be held against what there is. */
const REVIEWED = ['untouchable', 'dwell', 'reporting', 'allocation'] as const satisfies readonly ClauseKind[];
type Reviewed = Extract<Clause, { kind: (typeof REVIEWED)[number] }>;

export const isReviewed = (clause: Clause): clause is Reviewed =>
  (REVIEWED as readonly ClauseKind[]).includes(clause.kind);

const clausesOf = (state: CharterInForce, protocol: string): readonly Reviewed[] =>
  (inForceAs(state, protocol)?.clauses ?? []).filter(isReviewed);

/** The text's clauses that keep parties out; beside it the codes of what is in force, as mandates name them. */
function keepingOut(state: CharterInForce, protocol: string): readonly Binding[] {
  const untouchable = clausesOf(state, protocol).filter(({ kind }) => kind === 'untouchable');
  return state.protocols.map(({ protocol: code, title }) => ({
    protocol: code,
    title,
    clauses: code === protocol ? untouchable : [],
  }));
}

type Goods = Pick<LotRow, 'material' | 'madeOf' | 'amount' | 'unit'>;

/** Finds the protocol's clauses that would keep a lot from a party. Nothing counts as taken yet, so only a lot larger than a quota breaks it. */
function denyingUnder(
  { isExternal, affiliatesOf }: Omit<Stock, 'tables'>,
  state: CharterInForce,
  protocol: string,
  at: Instant,
) {
  const [bindings, reviewed] = [keepingOut(state, protocol), clausesOf(state, protocol)];
  return (
    act: 'request' | 'offer' | 'acceptance',
    { material, madeOf, amount, unit }: Goods,
    party: string,
    gets: Acquired,
  ): string[] => {
    const mass = massOf({ amount, unit: unit as Unit });
    const takings = takingsUnder(quotasIn(reviewed, material), party, affiliatesOf, () => []);
    const composition = { material, madeOf: (madeOf ?? []) as readonly string[] };
    const asked = {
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
    const verdict = evaluate(bindings, mass ? { ...asked, mass } : asked);
    return verdict.allowed ? [] : verdict.denied.map(({ clause }) => clause);
  };
}

type Denying = ReturnType<typeof denyingUnder>;

/** A request stands while it is being answered with a part that its party may still have. */
function denyingRequest(
  { lot, transfer }: Stock['tables'],
  denying: Denying,
  request: RequestRow,
  goods: Goods,
): string[] {
  const offer = request.transfer === null ? undefined : transfer.get(request.transfer);
  const offered = offer && lot.get(offer.lot);
  if (offered && denying('offer', offered, offer.to, offer.passes as Passes).length === 0) return [];
  return denying('request', goods, request.party, 'custody');
}

/** Forbidden requests for an amount of a material, as many as one event lists. Keepers can decline any others. */
function forbiddenAmounts(tables: Stock['tables'], denying: Denying, community: string): Findings['requests'] {
  const waiting = ['offered', 'open'].flatMap((state) => [...tables.request.scan({ holder: community, state })]);
  return waiting
    .flatMap((request) => {
      const { key, material, amount, unit } = request;
      if (amount === null || unit === null) return [];
      const clauses = denyingRequest(tables, denying, request, { material, amount, unit, madeOf: null });
      return clauses.length === 0 ? [] : { request: key, clauses };
    })
    .slice(0, MOST_LISTED);
}

/** Lots looked at between two steps: about a millisecond. */
const STEP = 100;

/**
 * Everything of the stock that a protocol in force is to be held against, lot by lot after one, as much as one event lists. In steps between
 * which others may have their turn.
 */
export function* findingsIn(
  { tables, ...parties }: Stock,
  state: CharterInForce,
  protocol: string,
  at: Instant,
  after?: LotId,
): Generator<void, Findings> {
  const denying = denyingUnder(parties, state, protocol, at);
  const reviewed = clausesOf(state, protocol);
  const holdings: Holding[] = [];
  const offers: Findings['offers'][number][] = [];
  const requests: Findings['requests'][number][] = [];
  const stays: NonNullable<Findings['stays']>[number][] = [];
  const reporters = new Map<string, NonNullable<Findings['reporters']>[number]>();
  const revision = inForceAs(state, protocol)?.charterRevision ?? 0;
  const stock = new Map<string, { readonly mass: Quantity; readonly day: string }>();
  const listed = (): Pick<Findings, 'stock'> =>
    stock.size === 0 ? {} : { stock: [...stock].map(([clause, one]) => ({ clause, ...one, since: revision })) };
  const found = (): Findings => ({
    ...listed(),
    holdings,
    offers,
    requests,
    ...(stays.length === 0 ? {} : { stays }),
    ...(reporters.size === 0 ? {} : { reporters: [...reporters.values()] }),
  });
  const hold = (row: LotRow, party: string, as: Holding['as']): void => {
    const { key: lot, material } = row;
    const clauses = denying(
      'acceptance',
      row,
      party,
      as === 'owner' ? 'ownership' : as === 'custodian' ? 'custody' : 'ownership-and-custody',
    );
    if (clauses.length > 0) holdings.push({ lot, material, party, as, clauses });
  };
  let last: LotId | undefined;
  let read = 0;
  for (const row of lotsOf(tables, reviewed, after)) {
    if (++read % STEP === 0) yield;
    if (!row) continue;
    if (holdings.length + offers.length + requests.length + stays.length + reporters.size >= MOST_LISTED)
      return { ...found(), ...(last === undefined ? {} : { next: last }) };
    const { key: lot, material, owner, custodian, transfer, heldFrom } = row;
    if (owner === custodian) hold(row, owner, 'owner-and-custodian');
    else {
      hold(row, owner, 'owner');
      hold(row, custodian, 'custodian');
    }
    const offer = transfer === null ? undefined : tables.transfer.get(transfer);
    if (offer) {
      const clauses = denying('offer', row, offer.to, offer.passes as Passes);
      if (clauses.length > 0) offers.push({ lot, transfer: offer.key, clauses });
    }
    for (const id of row.requests as readonly string[]) {
      const request = tables.request.get(id);
      const clauses = request ? denyingRequest(tables, denying, request, row) : [];
      if (clauses.length > 0) requests.push({ lot, request: id, clauses });
    }
    const by = leaveBy(state, { material, party: custodian, since: heldFrom }, at);
    // What is overdue is so by the clauses of before: it is judged anew, at once.
    if (row.overdue !== null) stays.push({ lot, since: heldFrom, leaveBy: by !== undefined && by < at ? by : at });
    else if (by !== undefined) stays.push({ lot, since: heldFrom, leaveBy: by });
    for (const asked of reportsAsked(
      state,
      { id: custodian, kind: custodian === state.community ? 'community' : 'member' },
      material,
    )) {
      if (asked.protocol === protocol)
        reporters.set(`${asked.clause} ${custodian}`, { party: custodian, clause: asked.clause });
    }
    const mass = owner === state.community ? massOf({ amount: row.amount, unit: row.unit as Unit }) : undefined;
    for (const one of mass ? sharingsOf(state, material) : []) {
      const { id } = one.clause;
      const before = stock.get(id)?.mass ?? { amount: '0', unit: 'KGM' };
      if (mass && one.protocol === protocol && one.since === revision)
        stock.set(id, { mass: add(before, mass), day: dayOf(one.from) });
    }
    last = lot;
  }
  return { ...found(), requests: [...requests, ...forbiddenAmounts(tables, denying, state.community)] };
}

/** Lots of the materials that the clauses are about, then products, from one on. Gives undefined for a lot that it passes over. */
function* lotsOf(
  { lot }: Stock['tables'],
  clauses: readonly Reviewed[],
  after: LotId | undefined,
): Generator<LotRow | undefined> {
  if (clauses.some(({ materials }) => materials === 'all')) return yield* lot.scan({}, after);
  const materials = [...new Set(clauses.flatMap(materialsIn))];
  const reached = after === undefined ? undefined : lot.get(after)?.material;
  const isAtProducts = reached !== undefined && !materials.includes(reached);
  const remaining = isAtProducts ? [] : materials.slice(reached === undefined ? 0 : materials.indexOf(reached));
  for (const material of remaining) yield* lot.scan({ material }, material === reached ? after : undefined);
  if (!clauses.some(bindsProducts)) return;
  for (const row of lot.scan({}, isAtProducts ? after : undefined))
    yield row.madeOf && !materials.includes(row.material) ? row : undefined;
}
