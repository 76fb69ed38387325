// A party's account tracks how much it takes under quotas and shares. An amount is reserved here first, then accepted
// with its lot, then settled, so two transfers can never use the same remainder.
// There is one stream per party, not per clause. So all of a transfer's limits are reserved in one append, and a
// re-enacted protocol still sees earlier takings.
import {
  clauseKey,
  clausesOn,
  isKnown,
  party,
  partyStream,
  quotasOn,
  type Allotted,
  type Charter,
  type Closure,
  type Former,
  type PartyId,
  type Quota,
  type Taking,
  type Takings,
} from '#community';
import {
  accept,
  after,
  compare,
  decider,
  massOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Instant,
  type Quantity,
} from '#kernel';
import type { Load } from '#runtime';
import type { NoteAttempt, ReserveTaking, SettleTaking } from './account.commands.ts';
import {
  accountFold,
  accountRejections,
  accountStream,
  type Account,
  type AccountEvent,
  type Drawn,
} from './account.events.ts';
import { canBeClosed, type Denied } from '../enforcement/denial.ts';
import { isOutside, type Holder } from '../lots/holder.ts';
import type { ClauseInForce, LotId, TransferId } from '../lots/lot.events.ts';
import type { Lot } from '../lots/lot.ts';
import { reports, reportsAsked, reportsStream, type ReportBook } from './report.ts';
import type { NoteOverdue } from './stay.commands.ts';
import { allotment, keyOfSharing, sharingsOf, yields, yieldStream } from './yield.ts';

/** How long a reservation lasts. The acceptance follows immediately unless the service crashes in between. */
const HELD_FOR = { minutes: 1 };

export interface ReservingContext {
  readonly lot: Lot;
  /** The heap that the lot ended up in, if it was merged. */
  readonly heap?: Lot | undefined;
  /** The limits that this taking would break, counting everything already taken or reserved. */
  readonly denied?: Denied | undefined;
  /** The community is giving the lot away. */
  readonly owned?: true;
  /** The rules in force for counting siphon attempts. */
  readonly closures?: readonly Closure[];
}

function overdueNote(holder: PartyId, id: LotId, lot: Lot): AccountEvent {
  const clauses = lot.status === 'held' && lot.custodian === holder ? (lot.overdue ?? []) : [];
  return {
    type: 'OverdueNoted',
    data: { party: holder, lot: id, clauses: clauses.map(({ protocol, clause }) => ({ protocol, clause })) },
  };
}

export const account = decider<AccountEvent, Account>()({
  ...accountFold,
  decide: {
    ReserveTaking(
      { party: by, transfer, quantity }: ReserveTaking,
      { takings },
      { lot, denied, owned, actor, now }: ReservingContext & Act,
    ): Decision<AccountEvent> {
      if (
        actor !== SYSTEM_ACTOR ||
        lot.status === 'absent' ||
        lot.offer?.transfer !== transfer ||
        ![lot.offer.to, lot.offer.purpose].includes(by)
      )
        return refuse(accountRejections.NothingToReserve());
      const mass = massOf(quantity ?? lot.quantity);
      const earlier = takings.find((one) => one.transfer === transfer);
      if (earlier && mass && compare(earlier.mass, mass) === 0) return refuse(accountRejections.NothingToReserve());
      if (denied || !mass) return refuse(accountRejections.TakingNotReserved());
      const drawing = { party: by, lot: lot.lot, transfer };
      // An earlier attempt to accept may have left a reservation for a different amount.
      const released: AccountEvent[] = earlier ? [{ type: 'TakingSettled', data: drawing }] : [];
      const reservation = {
        ...drawing,
        material: lot.material,
        mass,
        until: after(now, HELD_FOR),
        ...(owned ? { owned } : {}),
      };
      return accept<AccountEvent>(...released, { type: 'TakingReserved', data: reservation });
    },

    /** If the lot was accepted, the taking counts from that time. If the reservation expired first, it is released. */
    SettleTaking(
      { party: by, lot: id, transfer }: SettleTaking,
      { takings },
      { lot, actor, now }: ReservingContext & Act,
    ): Decision<AccountEvent> {
      const reserved = takings.find((one) => one.transfer === transfer && one.until !== undefined);
      if (actor !== SYSTEM_ACTOR || !reserved?.until) return refuse(accountRejections.NothingToReserve());
      const at = lot.status === 'held' ? lot.drawn?.[transfer] : undefined;
      const drawing = { party: by, lot: id, transfer };
      if (at !== undefined) return accept({ type: 'TakingSettled', data: { ...drawing, at } });
      return now < reserved.until
        ? refuse(accountRejections.NothingToReserve())
        : accept({ type: 'TakingSettled', data: drawing });
    },

    NoteAttempt(
      { party: by, attempt, at }: NoteAttempt,
      _: Account,
      { closures = [], actor }: ReservingContext & Act,
    ): Decision<AccountEvent> {
      return actor === SYSTEM_ACTOR
        ? accept({ type: 'AttemptNoted', data: { party: by, attempt, at, counted: closures } })
        : refuse(accountRejections.NothingToReserve());
    },

    /**
     * Records whether the lot is overdue right now. For a merged lot, its heap's status is recorded in the same append.
     */
    NoteOverdue(
      { party: by, lot: id }: NoteOverdue,
      _: Account,
      { lot, heap }: ReservingContext & Act,
    ): Decision<AccountEvent> {
      return accept(...(heap?.status === 'held' ? [overdueNote(by, heap.lot, heap)] : []), overdueNote(by, id, lot));
    },
  },
});

/** The facts from a party's account that affect a transfer to that party. */
export interface Reckoning {
  /** The amounts already taken under each quota that the party can use. */
  readonly takings: Takings;
  /** The clauses under which the party has an overdue report or lot. */
  readonly overdue: readonly string[];
  /** The times of the party's siphon attempts, if a clause counts them. */
  readonly attempts: readonly Instant[];
  /** The reporting clauses that would start to apply to the party once it receives the material. */
  readonly reports: readonly ClauseInForce[];
  /** The share that the transfer would use. Left out if no clause shares out the material. */
  readonly allotted?: Allotted;
  /** The mass already reserved for this transfer, by account. It is not included in `takings`. */
  readonly reserved: ReadonlyMap<string, Quantity>;
}

export const UNRECKONED: Reckoning = { takings: {}, overdue: [], attempts: [], reports: [], reserved: new Map() };

/** A former affiliate's takings up to the time it left. These still count against the party that it belonged to. */
export const takenUntil = <T extends Pick<Taking, 'at'>>(takings: readonly T[], { until }: Former): readonly T[] =>
  takings.filter(({ at }) => at === undefined || at <= until);

/**
 * Collects the takings under each quota that a party can use: its own, and those of parties that it is affiliated with.
 * `before` returns the takings of a party's former affiliates.
 */
export function takingsUnder<T extends Taking>(
  quotas: readonly Quota[],
  to: PartyId,
  affiliatesOf: (party: PartyId) => readonly PartyId[],
  takenBy: (party: PartyId) => readonly T[],
  before: (party: PartyId) => readonly T[] = () => [],
): Readonly<Record<PartyId, readonly T[]>> {
  const groups = [...new Set(quotas.map((quota) => quota.party))].map(
    (named) => [named, ...affiliatesOf(named)] as const,
  );
  return Object.fromEntries(
    groups
      .filter((group) => group.includes(to))
      .map((group) => [group[0], [...group.flatMap(takenBy), ...before(group[0])]]),
  );
}

/** The transfer for which an account is summarised. */
export interface Reckoned {
  readonly charter: Charter;
  readonly material: string;
  readonly now: Instant;
  readonly transfer?: TransferId | undefined;
  /** The party or purpose whose share would be used, if the community is giving the material away. */
  readonly allotTo?: string | undefined;
}

function overdueFrom(
  { id, kind }: Holder,
  { charter, material }: Reckoned,
  load: Load,
): Pick<Reckoning, 'overdue' | 'reports'> {
  // The community has no time limit, because it is where material goes back to.
  const isBound = kind !== 'community' && clausesOn(charter, material).some((clause) => clause.kind === 'dwell');
  const asked = reportsAsked(charter, { id, kind }, material);
  const book: ReportBook = asked.length === 0 ? {} : load(reports, reportsStream(id));
  const missed = Object.entries(book).flatMap(([key, owed]) => (owed.missed ? [key] : []));
  const unasked = asked
    .filter(({ protocol, clause }) => !book[clauseKey(protocol, clause)])
    .map(({ protocol, clause }) => ({ protocol, clause }));
  return {
    overdue: [...missed, ...(isBound ? Object.keys(load(account, accountStream(id)).overdue.clauses) : [])],
    reports: unasked,
  };
}

/** Loads the facts that affect a transfer to this party. Reads an account only if a clause in force needs it. */
export function loadReckoning(to: Holder, of: Reckoned, load: Load): Reckoning {
  const { charter, material, transfer, allotTo, now } = of;
  const affiliatesOf = (id: PartyId): readonly PartyId[] => {
    const known = load(party, partyStream(id));
    return isKnown(known) ? known.affiliates : [];
  };
  const reserved = new Map<string, Quantity>();
  const takenBy = (id: string): readonly Drawn[] => {
    const { takings } = load(account, accountStream(id));
    const own = takings.find((one) => one.transfer === transfer);
    if (own) reserved.set(id, own.mass);
    return takings.filter((one) => one !== own);
  };
  const before = (id: PartyId): readonly Drawn[] => {
    const known = load(party, partyStream(id));
    const former = isKnown(known) ? known.formerly.filter((one) => !known.affiliates.includes(one.party)) : [];
    return former.flatMap((one) => takenUntil(load(account, accountStream(one.party)).takings, one));
  };
  // Quotas can only name registered parties, which include the community's own facilities.
  const takings = takingsUnder('party' in to ? quotasOn(charter, material) : [], to.id, affiliatesOf, takenBy, before);
  const sharings = allotTo === undefined ? [] : sharingsOf(charter, material);
  const shares = sharings.map(
    (one) =>
      [
        keyOfSharing(one),
        allotment(
          one,
          load(yields, yieldStream({ protocol: one.protocol, clause: one.clause.id })),
          takenBy(allotTo ?? ''),
          now,
        ),
      ] as const,
  );
  const allotted =
    allotTo === undefined || shares.length === 0 ? {} : { allotted: { to: allotTo, of: Object.fromEntries(shares) } };
  const attempts = isOutside(to) && canBeClosed(charter, material) ? load(account, accountStream(to.id)).attempts : [];
  return { takings, attempts, ...overdueFrom(to, of, load), ...allotted, reserved };
}

/** The same quotas, as if nothing had been taken. */
export const untaken = (takings: Takings = {}): Takings =>
  Object.fromEntries(Object.keys(takings).map((of) => [of, []]));
