// What happens on a party's account, and how it stands: what it has taken of what it may take so much of, and what is overdue from it.
import { attemptsCounted, clauseKey, type Closure, type PartyId, type Taking } from '#community';
import {
  add,
  defineRejections,
  describeEvents,
  isNegative,
  msOf,
  msOfDuration,
  type Event,
  type Fold,
  type Instant,
  type Quantity,
  type Recorded,
} from '#kernel';
import type { ClauseInForce, LotId, TransferId } from '../lots/lot.events.ts';

export const accountStream = (of: PartyId): string => `account-${of}`;

interface Drawing {
  /** Whose account it is: a PartyId, or the code of a purpose that has a share. */
  readonly party: PartyId;
  readonly lot: LotId;
  readonly transfer: TransferId;
}

export type AccountEvent =
  /** `until`: by then it is taken over, or released. `owned`: the community gives it away, which counts against a share. */
  | Event<
      'TakingReserved',
      Drawing & { readonly material: string; readonly mass: Quantity; readonly until: Instant; readonly owned?: true }
    >
  /** `at`: when the party took it over. Absent: it did not, and nothing is taken. */
  | Event<'TakingSettled', Drawing & { readonly at?: Instant }>
  /** The lot's amount was wrong when it was taken over. */
  | Event<'TakingCorrected', Drawing & { readonly change: Quantity }>
  /** Clauses by which the party has had the lot for too long; none: not any more. */
  | Event<'OverdueNoted', { readonly party: PartyId; readonly lot: LotId; readonly clauses: readonly ClauseInForce[] }>
  /** The party was refused what it may not have. `counted`: how the clauses in force count that; what none of them can count any more is forgotten. */
  | Event<
      'AttemptNoted',
      { readonly party: PartyId; readonly attempt: string; readonly at: Instant; readonly counted?: readonly Closure[] }
    >;

const concerned = ({ party: of }: { readonly party: PartyId }) => ['community' as const, { party: of }];

export const accountEvents = describeEvents<AccountEvent>({
  TakingReserved: { wire: 'custody.taking-reserved.v1', visibility: concerned },
  TakingSettled: { wire: 'custody.taking-settled.v1', visibility: concerned },
  TakingCorrected: {
    wire: 'custody.taking-corrected.v1',
    visibility: concerned,
    touches: ({ party }) => [accountStream(party)],
  },
  AttemptNoted: { wire: 'custody.attempt-noted.v1', visibility: concerned },
  OverdueNoted: { wire: 'custody.overdue-noted.v1', visibility: concerned },
});

export const accountRejections = defineRejections({
  TakingNotReserved: [
    409,
    'this amount could not be reserved within the recipient’s quota',
    'Another transfer may have used it first. Check what is left and try again.',
  ],
  NothingToReserve: [
    409,
    'there is no reservation to make or settle',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

export interface Drawn extends Taking {
  readonly transfer: TransferId;
  /** It was the community's. */
  readonly owned?: true;
  /** While it is reserved. */
  readonly until?: Instant;
}

/** What is overdue from a party: there may be tens of thousands of lots. */
export interface Overdue {
  /** How many lots are overdue by each clause, as `clauseKey` names it. */
  readonly clauses: Readonly<Record<string, number>>;
  /** Those clauses by LotId, in parts by its first characters. */
  readonly parts: Readonly<Record<string, Readonly<Record<LotId, readonly string[]>>>>;
}

export interface Account {
  readonly takings: readonly Drawn[];
  readonly overdue: Overdue;
  /** When it was refused what it may not have, in order: as far as a clause can count it. */
  readonly attempts: readonly Instant[];
}

/** No window is longer: what was taken earlier counts nowhere. */
const LONGEST_WINDOW = msOfDuration({ days: 366 });

function takingsAfter(
  takings: readonly Drawn[],
  event: Recorded<Extract<AccountEvent, { type: 'TakingReserved' | 'TakingSettled' }>>,
): readonly Drawn[] {
  const { transfer } = event.data;
  if (event.type === 'TakingReserved') {
    const { material, mass, until, owned } = event.data;
    const counts = ({ at }: Drawn): boolean => at === undefined || msOf(at) + LONGEST_WINDOW > event.time;
    return [...takings.filter(counts), { transfer, material, mass, until, ...(owned ? { owned } : {}) }];
  }
  const { at } = event.data;
  const settled = (reserved: Drawn): Drawn[] => {
    const { until: _, ...taking } = reserved;
    return at === undefined ? [] : [{ ...taking, at }];
  };
  return takings.flatMap((one) => (one.transfer === transfer ? settled(one) : [one]));
}

/** As many as make a hundred thousand lots some hundred a part. */
const PART_LENGTH = 2;

function overdueAfter(
  { clauses, parts }: Overdue,
  { lot, clauses: now }: Extract<AccountEvent, { type: 'OverdueNoted' }>['data'],
): Overdue {
  const part = lot.slice(0, PART_LENGTH);
  const { [lot]: before = [], ...others } = parts[part] ?? {};
  const after = now.map(({ protocol, clause }) => clauseKey(protocol, clause));
  const counts = { ...clauses };
  for (const key of after) counts[key] = (counts[key] ?? 0) + 1;
  for (const key of before) counts[key] = (counts[key] ?? 0) - 1;
  return {
    clauses: Object.fromEntries(Object.entries(counts).filter(([, lots]) => lots > 0)),
    parts: { ...parts, [part]: after.length === 0 ? others : { ...others, [lot]: after } },
  };
}

/** No correction makes a taking count for less than nothing. */
export function correctedMass(mass: Quantity, change: Quantity): Quantity {
  const corrected = add(mass, change);
  return isNegative(corrected) ? { ...mass, amount: '0' } : corrected;
}

function evolve(state: Account, event: Recorded<AccountEvent>): Account {
  if (event.type === 'TakingCorrected') {
    const { transfer, change } = event.data;
    const takings = state.takings.map((one) =>
      one.transfer === transfer ? { ...one, mass: correctedMass(one.mass, change) } : one,
    );
    return { ...state, takings };
  }
  if (event.type === 'AttemptNoted') {
    const { at, counted } = event.data;
    const attempts = [...state.attempts, at].toSorted();
    return { ...state, attempts: counted ? attemptsCounted(attempts, counted) : attempts };
  }
  if (event.type !== 'OverdueNoted') return { ...state, takings: takingsAfter(state.takings, event) };
  return { ...state, overdue: overdueAfter(state.overdue, event.data) };
}

export const accountFold: Fold<AccountEvent, Account> = {
  name: 'account',
  initial: { takings: [], overdue: { clauses: {}, parts: {} }, attempts: [] },
  evolve,
};
