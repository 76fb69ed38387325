// A yield is the daily intake of the materials that an allocation clause divides among recipients. Each clause has one
// stream, which is updated after the intake is recorded. An amount can be given out only once it is in that stream.
import { clauseKey, coversMaterial, type Allocation, type AllocationUsage, type Charter } from '#community';
import {
  accept,
  add,
  decider,
  describeEvents,
  ignoreUnknown,
  instantOf,
  msOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Event,
  type Instant,
  type Quantity,
  type Recorded,
} from '#kernel';
import { accountRejections, type AccountTaking } from './account.events.ts';
import type { ClauseInForce, Passes } from '../lot-state/lot.events.ts';
import type { EnterYield } from './yield.commands.ts';
import type { Lot } from '../lot-state/lot.ts';

export const yieldStream = ({ protocol, clause }: ClauseInForce): string => `yield-${protocol}.${clause}`;

export type YieldEvent = Event<
  'YieldEntered',
  ClauseInForce & {
    readonly mass: Quantity;
    /** The date in UTC, such as `2147-06-21`. */
    readonly day: string;
    /** The charter revision that introduced the clause's current wording. A new wording starts a new yield. */
    readonly since: number;
    /** Identifies the intake, stock or correction behind this amount, so that it is entered only once. */
    readonly source: string;
  }
>;

/**
 * The changes that one correction makes to the amounts available under allocation clauses. `booking` is the
 * correction's log position.
 */
export type YieldsRevised = Event<
  'YieldsRevised',
  { readonly booking: number; readonly yields: readonly YieldEvent['data'][] }
>;

export const yieldEvents = describeEvents<YieldEvent | YieldsRevised>({
  YieldEntered: { wire: 'custody.yield-entered.v1', isBookkeeping: true, visibility: 'community' },
  YieldsRevised: { wire: 'custody.yields-revised.v1', isBookkeeping: true, visibility: 'community' },
});

export interface Yields {
  readonly since: number;
  /** Kilograms by day. */
  readonly days: Readonly<Record<string, Quantity>>;
}

/** The longest period that an allocation clause can cover, in days. */
const MAX_DAYS = 366;
const NOTHING: Quantity = { amount: '0', unit: 'KGM' };

export const dayOf = (at: Instant): string => at.slice(0, 10);

/** Whether `day` is among the last `days` days, including today. */
const isWithinLastDays = (day: string, days: number, at: Instant): boolean =>
  day > dayOf(instantOf(msOf(at) - days * 86_400_000));

function evolve(state: Yields, { type, data: { mass, day, since } }: Recorded<YieldEvent>): Yields {
  if (type !== 'YieldEntered') return ignoreUnknown(state, type);
  if (since < state.since) return state;
  const kept =
    since > state.since
      ? []
      : Object.entries(state.days).filter(([of]) => isWithinLastDays(of, MAX_DAYS, `${day}T00:00:00.000Z`));
  const days = Object.fromEntries(kept);
  return { since, days: { ...days, [day]: add(days[day] ?? NOTHING, mass) } };
}

export const yieldDecider = decider<YieldEvent, Yields>()({
  name: 'yields',
  initial: { since: 0, days: {} },
  evolve,
  decide: {
    EnterYield({ protocol, clause, mass, day, since, source }: EnterYield, _, { actor }: Act): Decision<YieldEvent> {
      if (actor !== SYSTEM_ACTOR) return refuse(accountRejections.NothingToReserve());
      return accept({ type: 'YieldEntered', data: { protocol, clause, mass, day, since, source } });
    },
  },
});

/** An allocation clause in force, with its protocol. */
export interface Sharing {
  readonly protocol: string;
  readonly clause: Allocation;
  /** The charter revision that introduced the clause's current wording. */
  readonly since: number;
  readonly from: Instant;
}

export const allocationClausesFor = (charter: Charter, material: string): readonly Sharing[] =>
  charter.status === 'absent'
    ? []
    : charter.protocols.flatMap(({ protocol, clauses, clausesSince, clausesFrom }) =>
        clauses.flatMap((clause) =>
          clause.kind === 'allocation' && coversMaterial(clause, material)
            ? [{ protocol, clause, since: clausesFrom[clause.id] ?? 0, from: clausesSince[clause.id] ?? '' }]
            : [],
        ),
      );

/** An amount taken, and whether the community gave it away. */
export type TakenAmount = Pick<AccountTaking, 'material' | 'quantity' | 'at' | 'owned'>;

/**
 * The totals for one recipient of an allocation clause, over the clause's current period: the whole intake to be
 * divided, and the amount that this recipient has taken.
 */
export function computeShareUsage(
  { clause, since, from }: Sharing,
  state: Yields,
  takings: readonly TakenAmount[],
  at: Instant,
): AllocationUsage['of'][string] {
  const { days } = clause;
  const yielded =
    state.since === since ? Object.entries(state.days).filter(([day]) => isWithinLastDays(day, days, at)) : [];
  const taken = takings.filter(
    (one) =>
      one.owned &&
      coversMaterial(clause, one.material) &&
      (one.at === undefined || (one.at >= from && isWithinLastDays(dayOf(one.at), days, at))),
  );
  const sumQuantities = (all: readonly Quantity[]): Quantity => all.reduce(add, NOTHING);
  return {
    yielded: sumQuantities(yielded.map(([, mass]) => mass)),
    taken: sumQuantities(taken.map(({ quantity }) => quantity)),
  };
}

export const allocationClauseKey = ({ protocol, clause }: Sharing): string => clauseKey(protocol, clause.id);

/** The terms of an existing or planned offer. */
export interface PartialOfferTerms {
  readonly to?: string | undefined;
  readonly transfer?: string | undefined;
  readonly passes?: Passes | undefined;
  readonly purpose?: string | undefined;
  readonly occurredAt?: string | undefined;
}

/**
 * The party or purpose whose allocation a transfer counts against. Undefined unless the community is giving away a lot
 * that it owns.
 */
export function shareRecipientOf(
  lot: Lot,
  { to, passes, purpose }: PartialOfferTerms,
  rules: Charter,
): string | undefined {
  if (lot.status === 'absent' || rules.status === 'absent' || passes !== 'ownership-and-custody') return undefined;
  return lot.owner === rules.community && to !== rules.community ? (purpose ?? to) : undefined;
}
