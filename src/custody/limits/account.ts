// A party's account: what it takes of materials of which it may take so much and no more. What is taken is reserved here first, then taken
// over with its lot, then settled: so no two lots can use up the same remainder. It is one stream per party, whatever the clauses: all
// limits of a movement are reserved in one append, and a text that is enacted anew finds what was taken before.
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

/** How long a reservation waits for its acceptance, which comes at once unless the service dies between the two. */
const HELD_FOR = { minutes: 1 };

export interface ReservingContext {
  readonly lot: Lot;
  /** The lot that it has ended up in, if it was merged. */
  readonly heap?: Lot | undefined;
  /** What its limits say to the taking, beside all that has been taken or reserved. */
  readonly denied?: Denied | undefined;
  /** The community gives it away. */
  readonly owned?: true;
  /** How the clauses in force count refused requests. */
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
      // An earlier try at accepting may have left a reservation for another amount.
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

    /** Taken over: so it counts from then on. Not taken over in time: it never was. */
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

    /** As it is at this very place of the log. A merged lot's note passes to its heap in the same append. */
    NoteOverdue(
      { party: by, lot: id }: NoteOverdue,
      _: Account,
      { lot, heap }: ReservingContext & Act,
    ): Decision<AccountEvent> {
      return accept(...(heap?.status === 'held' ? [overdueNote(by, heap.lot, heap)] : []), overdueNote(by, id, lot));
    },
  },
});

/** How an account bears on a movement to its party. */
export interface Reckoning {
  /** What was taken under each quota that the party can draw on. */
  readonly takings: Takings;
  /** Clauses by which something is overdue from it. */
  readonly overdue: readonly string[];
  /** When its requests were refused, where a clause counts that. */
  readonly attempts: readonly Instant[];
  /** Clauses by which it will have to report on the material, and has not had to so far. */
  readonly reports: readonly ClauseInForce[];
  /** What it would take of a share. Absent: no clause shares it out. */
  readonly allotted?: Allotted;
  /** The mass reserved for this transfer, by account: it is not among what was taken. */
  readonly reserved: ReadonlyMap<string, Quantity>;
}

export const UNRECKONED: Reckoning = { takings: {}, overdue: [], attempts: [], reports: [], reserved: new Map() };

/** Of what a former affiliate has taken, what counts still with the party that it belonged to. */
export const takenUntil = <T extends Pick<Taking, 'at'>>(takings: readonly T[], { until }: Former): readonly T[] =>
  takings.filter(({ at }) => at === undefined || at <= until);

/** What was taken under each quota that a party can draw on: its own ones, and those of parties that it is an affiliate of. `before`: by former affiliates of a party. */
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

/** What an account is reckoned for. */
export interface Reckoned {
  readonly charter: Charter;
  readonly material: string;
  readonly now: Instant;
  readonly transfer?: TransferId | undefined;
  /** Who or what it would be allotted to, where the community gives it away. */
  readonly allotTo?: string | undefined;
}

function overdueFrom(
  { id, kind }: Holder,
  { charter, material }: Reckoned,
  load: Load,
): Pick<Reckoning, 'overdue' | 'reports'> {
  // The community itself is where everything goes back to.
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

/** Reads no account where no clause in force asks for one. */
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
  // Registered parties, the community's own facilities among them, are what a clause can name.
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
