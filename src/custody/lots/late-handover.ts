// A keeper's handover to a party without an account is also judged at the time when it happened. A recipient's own
// acceptance is not, because they could date a load into an unused week.
import {
  CHARTER_STREAM,
  charterHistory,
  findRulesAt,
  quotasIn,
  quotasOnMaterial,
  protocolBindingsAt,
  type Charter,
  type Taking,
  type Takings,
} from '#community';
import { instantOf, massOf, msOf, msOfDuration, type Instant } from '#kernel';
import type { Load } from '#runtime';
import { checkTransfer, type TransferCheck } from '../enforcement/check-transfer.ts';
import { listForbiddingRules } from '../enforcement/forbidding-rules.ts';
import { MAX_WINDOW } from '../limits/account.events.ts';
import type { AccountSummaryQuery } from '../limits/account.ts';
import { isTakenFromCommunity, type Holder } from '../lot-state/holder.ts';
import { saleIdOf } from '../lot-state/lot.events.ts';
import type { BreachRecorded, ForbiddingRule } from '../lot-state/sold-lot.events.ts';
import type { HeldLot, OpenOffer } from '../lot-state/lot.ts';

/** When the material left, and what bound it then. */
export interface Departure {
  readonly at: Instant;
  readonly rules: Charter;
}

export interface LateFacts {
  /** Set for a sale with too many lines to reserve. A quota that has ended still judges it, but must not refuse it. */
  readonly skipsEndedQuota?: boolean;
  /** Set if a keeper says when the lot went to a party without an account. */
  readonly departure?: Departure | undefined;
  /**
   * Set if a report books the handover, which no clause, barrier or expulsion then stops. `alsoBroke` has the rules that
   * `departure` cannot judge.
   */
  readonly reported?: { readonly alsoBroke: readonly ForbiddingRule[] };
}

export function loadDeparture(stated: string, now: Instant, load: Load): Departure {
  const at = instantOf(Math.min(msOf(stated), msOf(now)));
  return { at, rules: findRulesAt(load(charterHistory, CHARTER_STREAM), at) };
}

/** Undefined if it counts today, because a window would reach back further than accounts do. */
export function findQuotaTime(
  { at }: Departure,
  takings: Takings,
  { charter, material, now }: AccountSummaryQuery,
): Instant | undefined {
  const usable = quotasOnMaterial(charter, material).filter(({ party }) => party in takings);
  return usable.some(({ window }) => msOf(at) - msOfDuration(window) < msOf(now) - MAX_WINDOW) ? undefined : at;
}

/** Whether the buyer has or had a quota, and needed one at that time. */
export function neededQuotaThen(check: TransferCheck, { at, rules }: Departure): boolean {
  const canCount = check.quantity && massOf(check.quantity) && Object.keys(check.takings ?? {}).length > 0;
  return Boolean(canCount && checkTransfer(rules, at, { ...check, takings: {} })?.clauses.length);
}

/**
 * When today's quota began, if the handover is older and needed none. It must not use up what the vote grants. But it
 * still counts against other entries from before the vote, or backdating would be a way out.
 */
export function findLaterQuotaStart(
  check: TransferCheck,
  { charter, departure }: LateFacts & { readonly charter: Charter },
): Instant | undefined {
  if (!departure || !check.countsAt || neededQuotaThen(check, departure)) return undefined;
  const starts = protocolBindingsAt(charter, departure.at).flatMap(({ clauses, since }) =>
    clauses.filter((clause) => quotasIn([clause], check.material).length > 0).flatMap(({ id }) => since?.[id] ?? []),
  );
  return starts.toSorted().find((start) => start > departure.at);
}

/** What was taken after a quota had ended or changed does not count against it. */
function keepTakingsUnder(rules: Charter, { material, takings = {} }: TransferCheck, now: Instant): Takings {
  const protocols = rules.status === 'absent' ? [] : rules.protocols;
  const withQuota = protocols.filter(({ clauses }) => quotasIn(clauses, material).length > 0);
  const counted = ({ countsAt, at = now }: Taking) => withQuota.some(({ until }) => !until || (countsAt ?? at) < until);
  return Object.fromEntries(Object.entries(takings).map(([party, all]) => [party, all.filter(counted)]));
}

export function listRulesBrokenThen(check: TransferCheck, { at, rules }: Departure, now: Instant): ForbiddingRule[] {
  const takings = keepTakingsUnder(rules, check, now);
  // Barriers are those of that time, but a quota's windows reach up to the present.
  const { clauses = [] } = checkTransfer(rules, now, { ...check, takings, countsAt: at }) ?? {};
  const { barriers = [] } = checkTransfer(rules, at, { ...check, takings: {} }) ?? {};
  return listForbiddingRules(rules, { clauses, barriers });
}

/** The mark for a sale of our own material that was forbidden when it happened. */
export function markIfBreach(
  open: { readonly lot: HeldLot; readonly offer: OpenOffer },
  check: TransferCheck,
  context: LateFacts & { readonly owner: Holder; readonly now: Instant },
): BreachRecorded[] {
  const { lot, material, quantity } = open.lot;
  const { transfer, to, passes, entered, enteredIn } = open.offer;
  const { departure, reported, owner, now } = context;
  if (!departure || !entered || !enteredIn || !isTakenFromCommunity(owner, passes)) return [];
  const broke = [...listRulesBrokenThen(check, departure, now), ...(reported?.alsoBroke ?? [])];
  if (broke.length === 0) return [];
  const entry = { sale: saleIdOf({ commandId: enteredIn }), occurredAt: departure.at, enteredBy: entered.by };
  return [{ type: 'BreachRecorded', data: { lot, material, quantity, transfer, to, ...entry, broke } }];
}
