// Words for a breach and for the rules that it concerns.
import { describeExactAmount } from '#web/kit/amount.tsx';
import type { Instant } from '#kernel';
import { findRuleLink, findVersionAt } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { idOfRule, type ForbiddingRule } from '#custody/lot-state/sold-lot.events.ts';
import { materialInSentence } from '../lots/naming.ts';
import { describeGoods } from '../trade/offers.ts';
import type { Breach } from '#custody/breaches/breaches.queries.ts';
import { sumAmounts } from '#custody/trade/totals.ts';
import type { PageSources } from './sources.ts';

type Reader = Pick<Visit, 'say' | 'words'>;

/** Several lines, or several clauses of one protocol, name a rule only once. */
export const distinctRules = <R extends ForbiddingRule>(rules: readonly R[]): R[] => [
  ...new Map(rules.map((rule) => [idOfRule(rule), rule])).values(),
];

/**
 * The version that applied to a sale. Undefined for an expulsion.
 * @param isNext for a protocol that had been voted for, but was not in force yet
 */
export function findRuleOfSale({ governance }: Visit, rule: ForbiddingRule, occurredAt: Instant, isNext = false) {
  const id = idOfRule(rule);
  return governance && findRuleLink(governance, id, findVersionAt(governance, id, occurredAt, isNext));
}

export function nameRules({ say, words }: Reader, rules: readonly ForbiddingRule[]): string {
  const nameRule = (rule: ForbiddingRule) =>
    rule.kind === 'expulsion' ? words.custody.breaches.expulsion : words.people.said({ text: rule.title });
  return say.list(distinctRules(rules).map(nameRule));
}

/** `120 kg of copper went to Alder Metals`, or only what the report claims. */
export function describeBreach({ visit, custody }: PageSources, { state, lines, to }: Breach): string {
  const each = [...Map.groupBy(lines, ({ material }) => material)].flatMap(([material, same]) => {
    const amounts = same.map(({ quantity }) => quantity);
    const name = materialInSentence(visit, custody, material);
    return (same.length > 1 ? sumAmounts(amounts) : amounts).map((amount) => describeExactAmount(visit, amount, name));
  });
  const { went, claimed } = visit.words.custody.breaches;
  return (state === 'booked' ? went : claimed)({ goods: describeGoods(visit, each), buyer: visit.name(to) });
}
