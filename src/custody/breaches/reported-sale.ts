// The sale that a report describes: which rules each line broke, and how it is booked.
import { findProtocolInForce, activeBarriersOf, rulesOf } from '#community';
import { defined, refuse, type Decision, type Instant } from '#kernel';
import { listForbiddingRules } from '../enforcement/forbidding-rules.ts';
import { findExpulsion, isOurs, isUnrepresented } from '../lot-state/holder.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import { idOfRule, type ForbiddingRule } from '../lot-state/sold-lot.events.ts';
import type { TransferContext } from '../lots/transfer.context.ts';
import { requireValidQuantity } from '../movements/movement.ts';
import {
  checkRecordedHandover,
  recordBothSides,
  withoutTwoPersonClauses,
} from '../recorded-handovers/recorded-handover.ts';
import { requireValidPrice } from '../trade/price.ts';
import type { LoadedLine } from '../trade/selling.ts';
import type { ReportedLine } from './breach.events.ts';
import { breachRejections as rejections } from './rejections.ts';

/** The booking judges these itself, as they stood when the material left. */
const isJudgedOnItsDay = (rule: ForbiddingRule): boolean =>
  'clause' in rule ? rulesOf(rule).isJudgedOnItsDay : rule.kind === 'barrier';

/**
 * Books a line past every clause, barrier and expulsion. A hold or missing stock still refuses it.
 * @param broke the rules that the report found broken
 */
export function bookReportedLine(
  { lot, terms, context }: LoadedLine,
  broke: readonly ForbiddingRule[] = [],
): Decision<AnyLotEvent> {
  const { owner, custodian, recipient, membership: taker, now } = context;
  if (!isOurs(owner) || !(isOurs(custodian) || isUnrepresented(custodian, now)))
    return refuse(rejections.NotReportable());
  const absent = [custodian, recipient].filter((side) => !isOurs(side));
  const alsoBroke = broke.filter((rule) => !isJudgedOnItsDay(rule));
  return recordBothSides(lot, terms, { absent, taker }, { ...context, reported: { alsoBroke } });
}

/** A two-person clause is left out, because the report gets a second person too. */
function listRulesAgainst({ lot, terms, context }: LoadedLine): ForbiddingRule[] {
  const { charter, recipient } = context;
  const sold = { ...lot, quantity: terms.quantity ?? lot.quantity };
  const { by } = checkRecordedHandover({ lot: sold, offer: terms }, undefined, [], context);
  const rules = listForbiddingRules(charter, withoutTwoPersonClauses(charter, by));
  const expulsion = findExpulsion(recipient);
  return expulsion ? [...rules, { kind: 'expulsion', proposal: expulsion.proposal }] : rules;
}

function wasInForce(rule: ForbiddingRule, at: Instant, { charter, recipient }: TransferContext): boolean {
  const since =
    'clause' in rule
      ? findProtocolInForce(charter, rule.protocol)?.clausesSince[rule.clause]
      : findExpulsion(recipient)?.at;
  return since !== undefined && since <= at;
}

/** Today's clauses that are old enough, with the barriers and lockouts of that time. Shares and overdue duties are today's. */
function listRulesAgainstThen(line: LoadedLine, at: Instant): ForbiddingRule[] {
  const { charter, departure } = line.context;
  if (charter.status === 'absent' || !departure) return [];
  const context = {
    ...line.context,
    now: at,
    charter: { ...charter, barriers: activeBarriersOf(departure.rules, at) },
  };
  return listRulesAgainst({ ...line, context }).filter((rule) => wasInForce(rule, at, context));
}

/** `isRefused` says whether an ordinary sale of the line would be refused now. */
export function judgeLine(
  line: LoadedLine,
  at: Instant,
): { readonly reported: ReportedLine; readonly isRefused: boolean } {
  const { lot, terms, price } = line;
  const against = listRulesAgainst(line);
  const booking = bookReportedLine(line, listRulesAgainstThen(line, at));
  if (!booking.accepted) throw booking.rejection;
  const broke = booking.events.flatMap(({ type, data }) => (type === 'BreachRecorded' ? data.broke : []));
  const reported = {
    lot: lot.lot,
    material: lot.material,
    // The lot may grow or be counted before the report is confirmed, so "all of it" becomes an amount.
    quantity: requireValidQuantity(terms.quantity ?? lot.quantity),
    ...(!terms.quantity && { isWhole: true as const }),
    ...defined({ purpose: terms.purpose, price: price && requireValidPrice(price, lot.quantity.unit) }),
    broke,
    predates: against.filter((rule) => !broke.map(idOfRule).includes(idOfRule(rule))),
  };
  return { reported, isRefused: against.length > 0 };
}
