// Finds the title and link of a protocol or barrier that caused a rejection, even if it has since ended.
import type { GovernanceTables } from '#governance';

export interface RuleLink {
  readonly title: string;
  readonly to: string;
}

/** @param ruleId a protocol's code or a barrier's id */
export function findRuleLink({ milestone }: Pick<GovernanceTables, 'milestone'>, ruleId: string): RuleLink | undefined {
  const [last] = milestone.list({ where: { about: ruleId }, order: 'newest', limit: 1 }).rows;
  return (
    last && { title: last.title, to: last.what === 'barrier-raised' ? `/barriers/${ruleId}` : `/protocols/${ruleId}` }
  );
}
