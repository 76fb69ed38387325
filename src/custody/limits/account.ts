// A party's account tracks what it takes under quotas, rations and its shares of the community's intake. An
// amount is first reserved here, then the lot is accepted, and then the reservation is settled. So two transfers can
// never use the same remaining allowance.
// There is one stream per party, not per clause. So all of a transfer's limits are reserved in one append, and a
// re-enacted protocol still sees what was taken earlier.
import {
  clauseKey,
  clausesOnMaterial,
  isKnownParty,
  party,
  partyStream,
  quotasOnMaterial,
  rationsIn,
  type AllocationUsage,
  type Charter,
  type Closure,
  type FormerAffiliate,
  type PartyId,
  type Quota,
  type Taking,
  type Takings,
  type TakingStep,
} from '#community';
import {
  accept,
  after,
  compare,
  decider,
  inBaseUnit,
  massOf,
  refuse,
  SYSTEM_ACTOR,
  defined,
  type Act,
  type Decision,
  type Instant,
  type Quantity,
} from '#kernel';
import type { Load } from '#runtime';
import { withShortfall } from '../lot-state/quantities.ts';
import type { NoteAttempt, ReserveTaking, SettleTaking } from './account.commands.ts';
import {
  accountFold,
  accountRejections,
  type Account,
  type AccountEvent,
  type AccountTaking,
} from './account.events.ts';
import { canBarAfterAttempts, type Violations } from '../enforcement/check-transfer.ts';
import { isOutside, type Holder } from '../lot-state/holder.ts';
import { accountStream, type ClauseInForce, type LotId, type TransferId } from '../lot-state/lot.events.ts';
import type { Lot } from '../lot-state/lot.ts';
import { reportDecider, listRequiredReports, reportsStream, type ReportBook } from './report.ts';
import type { NoteOverdue } from './stay.commands.ts';
import { computeShareUsage, allocationClauseKey, allocationClausesFor, yieldDecider, yieldStream } from './yield.ts';
import { loadCountedAttempts } from './attempts.ts';

/** How long a reservation lasts. The acceptance follows immediately unless the service crashes in between. */
const RESERVATION_LIFETIME = { minutes: 1 };

export interface ReservingContext {
  readonly lot: Lot;
  /** The heap that the lot ended up in, if it was merged. */
  readonly heap?: Lot | undefined;
  /** The limits that this transfer would break, counting everything already taken or reserved. */
  readonly denied?: Violations | undefined;
  /** The community is giving the lot away. */
  readonly owned?: true;
  readonly step?: TakingStep | undefined;
  /** The account is that of a member who is taking the lot under a ration. */
  readonly isRationed?: boolean;
  /** The rules in force for counting siphon attempts. */
  readonly closures?: readonly Closure[];
}

function overdueNotedEvent(holder: PartyId, id: LotId, lot: Lot): AccountEvent {
  const clauses = lot.status === 'held' && lot.custodian === holder ? (lot.overdue ?? []) : [];
  return {
    type: 'OverdueNoted',
    data: { party: holder, lot: id, clauses: clauses.map(({ protocol, clause }) => ({ protocol, clause })) },
  };
}

export const accountDecider = decider<AccountEvent, Account>()({
  ...accountFold,
  decide: {
    ReserveTaking(
      { party: accountId, transfer, quantity, shortfall, countsAt, countsUntil }: ReserveTaking,
      { takings },
      { lot, denied, owned, step, isRationed, actor, now }: ReservingContext & Act,
    ): Decision<AccountEvent> {
      if (
        actor !== SYSTEM_ACTOR ||
        lot.status === 'absent' ||
        lot.offer?.transfer !== transfer ||
        ![lot.offer.to, lot.offer.purpose].includes(accountId)
      )
        return refuse(accountRejections.NothingToReserve());
      const accepted = quantity ?? lot.quantity;
      const amount = isRationed ? inBaseUnit(withShortfall(accepted, shortfall)) : massOf(accepted);
      const earlier = takings.find((one) => one.transfer === transfer)?.quantity;
      if (earlier && amount && compare(earlier, amount) === 0) return refuse(accountRejections.NothingToReserve());
      if (denied || !amount) return refuse(accountRejections.TakingNotReserved());
      const drawing = { party: accountId, lot: lot.lot, transfer };
      // An earlier attempt to accept may have left a reservation for a different amount.
      const released: AccountEvent[] = earlier ? [{ type: 'TakingSettled', data: drawing }] : [];
      const reservation = { ...drawing, material: lot.material, until: after(now, RESERVATION_LIFETIME) };
      return accept<AccountEvent>(
        ...released,
        isRationed
          ? {
              type: 'RationReserved',
              data: { ...reservation, quantity: amount, ...(shortfall && { shortfall: inBaseUnit(shortfall) }) },
            }
          : {
              type: 'TakingReserved',
              data: { ...reservation, mass: amount, ...defined({ owned, step, countsAt, countsUntil }) },
            },
      );
    },

    /**
     * If the lot was accepted, the reserved amount counts as taken from that time. If the reservation expired first, it
     * is released.
     */
    SettleTaking(
      { party: accountId, lot: id, transfer }: SettleTaking,
      { takings },
      { lot, actor, now }: ReservingContext & Act,
    ): Decision<AccountEvent> {
      const reserved = takings.find((one) => one.transfer === transfer && one.until !== undefined);
      if (actor !== SYSTEM_ACTOR || !reserved?.until) return refuse(accountRejections.NothingToReserve());
      const at = lot.status === 'held' ? lot.drawn?.[transfer] : undefined;
      const drawing = { party: accountId, lot: id, transfer };
      if (at !== undefined) return accept({ type: 'TakingSettled', data: { ...drawing, at } });
      return now < reserved.until
        ? refuse(accountRejections.NothingToReserve())
        : accept({ type: 'TakingSettled', data: drawing });
    },

    NoteAttempt(
      { party: accountId, attempt, at }: NoteAttempt,
      _: Account,
      { closures = [], actor }: ReservingContext & Act,
    ): Decision<AccountEvent> {
      return actor === SYSTEM_ACTOR
        ? accept({ type: 'AttemptNoted', data: { party: accountId, attempt, at, counted: closures } })
        : refuse(accountRejections.NothingToReserve());
    },

    /**
     * Records whether the lot is overdue right now. For a merged lot, its heap's status is recorded in the same append.
     */
    NoteOverdue(
      { party: accountId, lot: id }: NoteOverdue,
      _: Account,
      { lot, heap }: ReservingContext & Act,
    ): Decision<AccountEvent> {
      return accept(
        ...(heap?.status === 'held' ? [overdueNotedEvent(accountId, heap.lot, heap)] : []),
        overdueNotedEvent(accountId, id, lot),
      );
    },
  },
});

/** The facts from a party's account that affect a transfer to that party. */
export interface AccountSummary {
  /** The amounts already taken under each quota that the party can use. */
  readonly takings: Takings;
  /** The clauses under which the party has an overdue report or lot. */
  readonly overdue: readonly string[];
  /** The times of the party's siphon attempts, if a clause counts them. */
  readonly attempts: readonly Instant[];
  /** The reporting clauses that would start to apply to the party once it receives the material. */
  readonly reports: readonly ClauseInForce[];
  /**
   * An allocation clause gives each recipient a fraction of the community's intake of a material. This says whose
   * fraction the transfer would count against, and how much of it is used. Left out if no such clause applies.
   */
  readonly allotted?: AllocationUsage;
  /** What the party has taken under rations. Left out unless it is a member and the material is rationed. */
  readonly rationed?: readonly Taking[];
  /** The amount already reserved for this transfer, by account. It is not included in `takings` or `rationed`. */
  readonly reserved: ReadonlyMap<string, Quantity>;
}

export const EMPTY_ACCOUNT_SUMMARY: AccountSummary = {
  takings: {},
  overdue: [],
  attempts: [],
  reports: [],
  reserved: new Map(),
};

/**
 * Keeps only what a former affiliate took before its affiliation ended. Those amounts still count against the quota of
 * the party that it was affiliated with.
 */
export const takenWhileAffiliated = <T extends Pick<Taking, 'at'>>(
  takings: readonly T[],
  { until }: FormerAffiliate,
): readonly T[] => takings.filter(({ at }) => at === undefined || at <= until);

/**
 * For each quota that the party `to` can use, collects the amounts already taken. A quota is shared by the party that
 * it names and by that party's affiliates. `before` returns the amounts taken by a party's former affiliates.
 */
export function collectQuotaTakings<T extends Taking>(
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

/** `collectQuotaTakings`, with the affiliates that the parties' streams have. */
export function loadQuotaTakings(
  quotas: readonly Quota[],
  to: PartyId,
  takenBy: (party: PartyId) => readonly AccountTaking[],
  load: Load,
): Readonly<Record<PartyId, readonly AccountTaking[]>> {
  const affiliatesOf = (id: PartyId): readonly PartyId[] => {
    const known = load(party, partyStream(id));
    return isKnownParty(known) ? known.affiliates : [];
  };
  const takenByFormerAffiliates = (id: PartyId): readonly AccountTaking[] => {
    const known = load(party, partyStream(id));
    const former = isKnownParty(known) ? known.formerly.filter((one) => !known.affiliates.includes(one.party)) : [];
    return former.flatMap((one) => takenWhileAffiliated(takenBy(one.party), one));
  };
  return collectQuotaTakings(quotas, to, affiliatesOf, takenBy, takenByFormerAffiliates);
}

/** The transfer for which an account is summarised. */
export interface AccountSummaryQuery {
  readonly charter: Charter;
  readonly material: string;
  readonly now: Instant;
  readonly transfer?: TransferId | undefined;
  /** If the community is giving the material away, the party or purpose whose allocation it would count against. */
  readonly allotTo?: string | undefined;
  /** The rules at the time that a keeper stated. */
  readonly rulesThen?: Charter | undefined;
}

function loadOverdueDuties(
  { id, kind }: Holder,
  { charter, material }: AccountSummaryQuery,
  load: Load,
): Pick<AccountSummary, 'overdue' | 'reports'> {
  // Time limits on holding a lot do not apply to the community, because overdue material is returned to it.
  const isBound =
    kind !== 'community' && clausesOnMaterial(charter, material).some((clause) => clause.kind === 'dwell');
  const required = listRequiredReports(charter, { id, kind }, material);
  const book: ReportBook = required.length === 0 ? {} : load(reportDecider, reportsStream(id));
  const missed = Object.entries(book).flatMap(([key, owed]) => (owed.missed ? [key] : []));
  const unasked = required
    .filter(({ protocol, clause }) => !book[clauseKey(protocol, clause)])
    .map(({ protocol, clause }) => ({ protocol, clause }));
  return {
    overdue: [...missed, ...(isBound ? Object.keys(load(accountDecider, accountStream(id)).overdue.clauses) : [])],
    reports: unasked,
  };
}

/** Loads the facts that affect a transfer to this party. Reads an account only if a clause in force needs it. */
export function loadAccountSummary(to: Holder, query: AccountSummaryQuery, load: Load): AccountSummary {
  const { charter, material, transfer, allotTo, now, rulesThen } = query;
  const reserved = new Map<string, Quantity>();
  const loadOtherTakings = (id: string): readonly AccountTaking[] => {
    const { takings } = load(accountDecider, accountStream(id));
    const own = takings.find((one) => one.transfer === transfer);
    if (own) reserved.set(id, own.quantity);
    return takings.filter((one) => one !== own);
  };
  // Quotas can only name registered parties, which include the community's own facilities.
  const quotas =
    'party' in to ? [charter, rulesThen].flatMap((rules) => (rules ? quotasOnMaterial(rules, material) : [])) : [];
  const takings = loadQuotaTakings(quotas, to.id, loadOtherTakings, load);
  const sharings = allotTo === undefined ? [] : allocationClausesFor(charter, material);
  const shares = sharings.map(
    (one) =>
      [
        allocationClauseKey(one),
        computeShareUsage(
          one,
          load(yieldDecider, yieldStream({ protocol: one.protocol, clause: one.clause.id })),
          loadOtherTakings(allotTo ?? ''),
          now,
        ),
      ] as const,
  );
  const allotted =
    allotTo === undefined || shares.length === 0 ? {} : { allotted: { to: allotTo, of: Object.fromEntries(shares) } };
  const attempts =
    isOutside(to) && canBarAfterAttempts(charter, material) ? loadCountedAttempts(to.id, charter, load) : [];
  const isRationed = to.kind === 'member' && rationsIn(clausesOnMaterial(charter, material), material).length > 0;
  const rationed = isRationed ? { rationed: loadOtherTakings(to.id) } : {};
  return { takings, attempts, ...loadOverdueDuties(to, query, load), ...allotted, ...rationed, reserved };
}

/** The same quotas, as if nothing had been taken. */
export const asUnusedQuotas = (takings: Takings = {}): Takings =>
  Object.fromEntries(Object.keys(takings).map((of) => [of, []]));
