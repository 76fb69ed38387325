// The events and state of a party's account: the amounts it has taken under quotas, shares and rations, its overdue
// lots, and its siphon attempts.
import { keepRelevantAttempts, clauseKey, type Closure, type PartyId, type Taking, type TakingStep } from '#community';
import {
  add,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  isNegative,
  msOf,
  msOfDuration,
  negated,
  defined,
  type Event,
  type Fold,
  type Instant,
  type Quantity,
  type Recorded,
} from '#kernel';
import {
  accountStream,
  type ClauseInForce,
  type LotEvent,
  type LotId,
  type TransferId,
} from '../lot-state/lot.events.ts';

interface TakingRef {
  /** The account's id: a party id, or the code of a purpose that has a share. */
  readonly party: PartyId;
  readonly lot: LotId;
  readonly transfer: TransferId;
}

export interface CarriedTaking extends Omit<TakingRef, 'party'> {
  readonly material: string;
  readonly mass: Quantity;
  /** When the double accepted the lot. */
  readonly at: Instant;
  /** When it counts against a quota, if a keeper stated that time. */
  readonly countsAt?: Instant;
  readonly step?: TakingStep;
}

export type AccountEvent =
  /**
   * Reserves an amount under a party's quota or share. The reservation is released if the lot is not accepted by
   * `until`. `owned` is set if the community is giving away its own material, which counts against a share.
   */
  | Event<
      'TakingReserved',
      TakingRef & {
        readonly material: string;
        readonly mass: Quantity;
        readonly until: Instant;
        readonly owned?: true;
        /** Set unless it is a plain sale or gift. A quota counts what is `bought` only beyond what was `held`. */
        readonly step?: TakingStep;
        /** When it counts against a quota, if a keeper stated that time. Otherwise it counts when it is accepted. */
        readonly countsAt?: Instant;
        /** When the quota began, if `countsAt` is earlier. It then limits only other entries from before that time. */
        readonly countsUntil?: Instant;
      }
    >
  /**
   * Reserves an amount under the rations of the member `party`. `quantity` is in kilograms, litres or pieces. It is
   * settled and corrected like any other taking.
   */
  | Event<
      'RationReserved',
      TakingRef & {
        readonly material: string;
        readonly quantity: Quantity;
        /** The part of `quantity` that was sent but, by the member’s word, did not arrive. */
        readonly shortfall?: Quantity;
        readonly until: Instant;
      }
    >
  /** `at` is when the party accepted the lot. If it is missing, the reservation was released and nothing was taken. */
  | Event<'TakingSettled', TakingRef & { readonly at?: Instant }>
  /**
   * Adjusts the amount counted against the account, because the lot's recorded amount was wrong when it was accepted.
   */
  | Event<
      'TakingCorrected',
      TakingRef & {
        readonly change: Quantity;
        /** Set if this frees a ration’s `shortfall`, because somebody else has confirmed or corrected what arrived. */
        readonly endsShortfall?: true;
      }
    >
  /** `double` was joined to the party. What it took now counts against the party’s quotas. */
  | Event<
      'TakingsCarriedOver',
      { readonly party: PartyId; readonly double: PartyId; readonly takings: readonly CarriedTaking[] }
    >
  /**
   * `clauses` lists the time limits that the party has exceeded with this lot. An empty list means that it is no longer
   * overdue.
   */
  | Event<'OverdueNoted', { readonly party: PartyId; readonly lot: LotId; readonly clauses: readonly ClauseInForce[] }>
  /**
   * The party made a siphon attempt. `counted` holds the attempt limits in force. Attempts that are too old for any of
   * them no longer count.
   */
  | Event<
      'AttemptNoted',
      { readonly party: PartyId; readonly attempt: string; readonly at: Instant; readonly counted?: readonly Closure[] }
    >;

const whoMaySeeAccount = ({ party: of }: { readonly party: PartyId }) => ['community' as const, { party: of }];

export const accountEvents = describeEvents<AccountEvent>({
  TakingReserved: { wire: 'custody.taking-reserved.v1', isBookkeeping: true, visibility: whoMaySeeAccount },
  RationReserved: {
    wire: 'custody.ration-reserved.v1',
    isBookkeeping: true,
    visibility: ({ party: person }) => [{ role: 'keeper' }, { person }],
  },
  TakingSettled: { wire: 'custody.taking-settled.v1', isBookkeeping: true, visibility: whoMaySeeAccount },
  TakingCorrected: {
    wire: 'custody.taking-corrected.v1',
    isBookkeeping: true,
    visibility: whoMaySeeAccount,
    touches: ({ party }) => [accountStream(party)],
  },
  TakingsCarriedOver: { wire: 'custody.takings-carried-over.v1', isBookkeeping: true, visibility: 'community' },
  AttemptNoted: { wire: 'custody.attempt-noted.v1', isBookkeeping: true, visibility: whoMaySeeAccount },
  OverdueNoted: { wire: 'custody.overdue-noted.v1', isBookkeeping: true, visibility: whoMaySeeAccount },
});

export const accountRejections = defineRejections({
  TakingNotReserved: [
    409,
    'this amount could not be reserved within the recipient’s quota or ration',
    'Another transfer may have used it first. Check what is left and try again.',
  ],
  NothingToReserve: [
    409,
    'there is no reservation to make or settle',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

export interface AccountTaking extends Taking {
  readonly transfer: TransferId;
  readonly lot: LotId;
  readonly shortfall?: Quantity | undefined;
  /** When the reservation expires. Removed once the taking is settled. */
  readonly until?: Instant | undefined;
  /** The community owned the material and gave it away. */
  readonly owned?: true;
}

/** A party's overdue lots. They are split into buckets, so that updates stay fast with tens of thousands of lots. */
interface Overdue {
  /** The number of overdue lots under each clause, keyed by `clauseKey`. */
  readonly clauses: Readonly<Record<string, number>>;
  /** The clauses that each lot has exceeded, keyed by lot id and split into buckets by the id's first characters. */
  readonly parts: Readonly<Record<string, Readonly<Record<LotId, readonly string[]>>>>;
}

export interface Account {
  /** A member's takings count against rations, and everybody else's against quotas and shares. */
  readonly takings: readonly AccountTaking[];
  readonly overdue: Overdue;
  /** The times of the party's siphon attempts, oldest first. Only those that a clause could still count are kept. */
  readonly attempts: readonly Instant[];
}

/** The longest period that a quota or ration can cover. Amounts taken before that can be dropped. */
export const MAX_WINDOW = msOfDuration({ days: 366 });

/**
 * The length of the id prefix that selects a bucket. With two hex digits, 100,000 lots make a few hundred per bucket.
 */
const BUCKET_PREFIX_LENGTH = 2;

function applyOverdueNote(
  { clauses, parts }: Overdue,
  { lot, clauses: now }: Extract<AccountEvent, { type: 'OverdueNoted' }>['data'],
): Overdue {
  const part = lot.slice(0, BUCKET_PREFIX_LENGTH);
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

/** Applies a correction to the amount of a taking, without going below zero. */
export function correctedAmount(taken: Quantity, change: Quantity): Quantity {
  const corrected = add(taken, change);
  return isNegative(corrected) ? { ...taken, amount: '0' } : corrected;
}

export type Reserved = Extract<AccountEvent, { type: 'TakingReserved' | 'RationReserved' }>;

export function reservedTakingOf({ lot, transfer, material, until, ...amount }: Reserved['data']): AccountTaking {
  if ('quantity' in amount)
    return { lot, transfer, material, until, quantity: amount.quantity, shortfall: amount.shortfall };
  const { mass: quantity, owned, step, countsAt, countsUntil } = amount;
  return { lot, transfer, material, until, quantity, ...defined({ owned, step, countsAt, countsUntil }) };
}

type Corrected = Extract<AccountEvent, { type: 'TakingCorrected' }>['data'];

function correctTaking(state: Account, { transfer, change, endsShortfall }: Omit<Corrected, 'party' | 'lot'>): Account {
  const correct = (one: AccountTaking) => ({
    ...one,
    quantity: correctedAmount(one.quantity, change),
    ...(endsShortfall && { shortfall: undefined }),
  });
  return { ...state, takings: state.takings.map((one) => (one.transfer === transfer ? correct(one) : one)) };
}

function evolve(
  state: Account,
  event: Recorded<AccountEvent | Extract<LotEvent, { type: 'OfferAccepted' }>>,
  keptFor = MAX_WINDOW,
): Account {
  const { takings } = state;
  switch (event.type) {
    case 'TakingReserved':
    case 'RationReserved': {
      const current = takings.filter(({ at }) => at === undefined || msOf(at) + keptFor > event.time);
      return { ...state, takings: [...current, reservedTakingOf(event.data)] };
    }
    case 'TakingSettled': {
      const { transfer, at } = event.data;
      const settle = (one: AccountTaking) => (at === undefined ? [] : { ...one, at, until: undefined });
      return { ...state, takings: takings.flatMap((one) => (one.transfer === transfer ? settle(one) : one)) };
    }
    case 'TakingCorrected':
      return correctTaking(state, event.data);
    case 'TakingsCarriedOver': {
      const carried = event.data.takings.map(({ mass, ...taking }) => ({ ...taking, quantity: mass }));
      return { ...state, takings: [...takings, ...carried] };
    }
    case 'OfferAccepted': {
      const { frees } = event.data;
      return frees ? correctTaking(state, { transfer: frees.transfer, change: negated(frees.quantity) }) : state;
    }
    case 'AttemptNoted': {
      const { at, counted } = event.data;
      const attempts = [...state.attempts, at].toSorted();
      return { ...state, attempts: counted ? keepRelevantAttempts(attempts, counted) : attempts };
    }
    case 'OverdueNoted':
      return { ...state, overdue: applyOverdueNote(state.overdue, event.data) };
    default:
      return ignoreUnknown(state, event);
  }
}

export const accountFold: Fold<AccountEvent, Account> = {
  name: 'account',
  initial: { takings: [], overdue: { clauses: {}, parts: {} }, attempts: [] },
  evolve: (state, event) => evolve(state, event),
};

/** An account that drops no taking for its age, so that an old sale can be judged again. */
export const accountHistoryFold: Fold<AccountEvent, Account> = {
  ...accountFold,
  name: 'account-history',
  evolve: (state, event) => evolve(state, event, Infinity),
};
