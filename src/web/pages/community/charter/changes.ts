// Describes how a proposal would change the charter's rules, with each rule before and after.
import { applyRulesChange, FOUNDING_RULES } from '#community';
import type { Measure } from '#governance';
import type { Visit } from '#web/visit.ts';
import { isRule, describeCharterRule } from './sentences.ts';

export interface RuleChange {
  readonly rule: string;
  /** A description of the rule that is in force at the time that the page shows. */
  readonly was: string;
  readonly becomes: string;
}

export function describeRuleChanges(visit: Visit, measure: Measure): readonly RuleChange[] {
  if (measure.kind !== 'change-rules') return [];
  const present = visit.community?.rules ?? FOUNDING_RULES;
  const proposed = applyRulesChange(present, measure.rules);
  // The wait after a close result depends on other rules, such as the length of a vote.
  const altersDisputes =
    describeCharterRule(visit, present, 'contest') !== describeCharterRule(visit, proposed, 'contest');
  return [...new Set([...Object.keys(measure.rules), ...(altersDisputes ? ['contest'] : [])])]
    .filter(isRule)
    .map((rule) => ({
      rule: visit.words.charter.rules[rule],
      was: describeCharterRule(visit, present, rule),
      becomes: describeCharterRule(visit, proposed, rule),
    }));
}
