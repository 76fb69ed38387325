// Finds the title and link of a protocol or barrier that caused a rejection, even if it has since ended.
import type { GovernanceTables } from '#governance';

export interface RuleLink {
  readonly title: string;
  readonly to: string;
}

/**
 * @param ruleId a protocol's code or a barrier's id
 * @param position the title is the one that the rule had there, or its latest if it came later
 */
export function findRuleLink(
  { milestone }: Pick<GovernanceTables, 'milestone'>,
  ruleId: string,
  position = Infinity,
): RuleLink | undefined {
  const milestones = [...milestone.scan({ about: ruleId })];
  const last = milestones.at(-1);
  if (!last) return undefined;
  const { title } = milestones.findLast(({ since }) => since <= position) ?? last;
  return { title, to: last.what === 'barrier-raised' ? `/barriers/${ruleId}` : `/protocols/${ruleId}` };
}
