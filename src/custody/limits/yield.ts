// Yields: what has come in of the materials that a clause shares out, day by day. One register per clause, kept after the intakes: what is not
// entered yet cannot be shared out yet.
import { clauseKey, isAbout, type Allocation, type Allotted, type Charter } from '#community';
import {
  accept,
  add,
  decider,
  describeEvents,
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
import { accountRejections, type Drawn } from './account.events.ts';
import type { ClauseInForce } from '../lots/lot.events.ts';
import type { EnterYield } from './yield.commands.ts';

export const yieldStream = ({ protocol, clause }: ClauseInForce): string => `yield-${protocol}.${clause}`;

export type YieldEvent = Event<
  'YieldEntered',
  ClauseInForce & {
    readonly mass: Quantity;
    /** In UTC: `2147-06-21`. */
    readonly day: string;
    /** The charter revision with which the clause came to say what it says: another text shares out anew. */
    readonly since: number;
    /** What it was entered for: once. */
    readonly source: string;
  }
>;

/** What a correction, booked at this position, adds to the registers or takes off them. */
export type YieldsRevised = Event<
  'YieldsRevised',
  { readonly booking: number; readonly yields: readonly YieldEvent['data'][] }
>;

export const yieldEvents = describeEvents<YieldEvent | YieldsRevised>({
  YieldEntered: { wire: 'custody.yield-entered.v1', visibility: 'community' },
  YieldsRevised: { wire: 'custody.yields-revised.v1', visibility: 'community' },
});

export interface Yields {
  readonly since: number;
  /** Kilograms by day. */
  readonly days: Readonly<Record<string, Quantity>>;
}

/** Days that any window may reach back. */
const MOST_DAYS = 366;
const NOTHING: Quantity = { amount: '0', unit: 'KGM' };

export const dayOf = (at: Instant): string => at.slice(0, 10);

/** Whether a day is one of the last so many, today included. */
const isWithin = (day: string, days: number, at: Instant): boolean =>
  day > dayOf(instantOf(msOf(at) - days * 86_400_000));

function evolve(state: Yields, { data: { mass, day, since } }: Recorded<YieldEvent>): Yields {
  if (since < state.since) return state;
  const kept =
    since > state.since
      ? []
      : Object.entries(state.days).filter(([of]) => isWithin(of, MOST_DAYS, `${day}T00:00:00.000Z`));
  const days = Object.fromEntries(kept);
  return { since, days: { ...days, [day]: add(days[day] ?? NOTHING, mass) } };
}

export const yields = decider<YieldEvent, Yields>()({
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

/** A clause that shares a material out, with its place. */
export interface Sharing {
  readonly protocol: string;
  readonly clause: Allocation;
  /** The charter revision with which it came to say so, and when that was. */
  readonly since: number;
  readonly from: Instant;
}

export const sharingsOf = (charter: Charter, material: string): readonly Sharing[] =>
  charter.status === 'absent'
    ? []
    : charter.protocols.flatMap(({ protocol, clauses, clausesSince, clausesFrom }) =>
        clauses.flatMap((clause) =>
          clause.kind === 'allocation' && isAbout(clause, material)
            ? [{ protocol, clause, since: clausesFrom[clause.id] ?? 0, from: clausesSince[clause.id] ?? '' }]
            : [],
        ),
      );

/** What was taken, and whether the community gave it away. */
export type Given = Pick<Drawn, 'material' | 'mass' | 'at' | 'owned'>;

/** How things stand with one share: what there was to be shared within the window that ends now, and what was taken of it. */
export function allotment(
  { clause, since, from }: Sharing,
  state: Yields,
  takings: readonly Given[],
  at: Instant,
): Allotted['of'][string] {
  const { days } = clause;
  const yielded = state.since === since ? Object.entries(state.days).filter(([day]) => isWithin(day, days, at)) : [];
  const taken = takings.filter(
    (one) =>
      one.owned &&
      isAbout(clause, one.material) &&
      (one.at === undefined || (one.at >= from && isWithin(dayOf(one.at), days, at))),
  );
  const sum = (all: readonly Quantity[]): Quantity => all.reduce(add, NOTHING);
  return { yielded: sum(yielded.map(([, mass]) => mass)), taken: sum(taken.map(({ mass }) => mass)) };
}

export const keyOfSharing = ({ protocol, clause }: Sharing): string => clauseKey(protocol, clause.id);
