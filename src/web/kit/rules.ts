// Finds the title and link of a protocol or barrier that caused a rejection, even if it has since ended.
import type { GovernanceTables } from '#governance';

export interface RuleLink {
  readonly title: string;
  readonly to: string;
}

type Milestones = Pick<GovernanceTables, 'milestone'>;

/** Reads a rule's history once. The function gives the title that it had at a position, or its latest if it came later. */
export function createRuleLinker(
  { milestone }: Milestones,
  ruleId: string,
): (position: number) => RuleLink | undefined {
  const milestones = [...milestone.scan({ about: ruleId })];
  const last = milestones.at(-1);
  return (position) =>
    last && {
      title: (milestones.findLast(({ since }) => since <= position) ?? last).title,
      to: last.what === 'barrier-raised' ? `/barriers/${ruleId}` : `/protocols/${ruleId}`,
    };
}

/** @param ruleId a protocol's code or a barrier's id */
export const findRuleLink = (tables: Milestones, ruleId: string, position = Infinity): RuleLink | undefined =>
  createRuleLinker(tables, ruleId)(position);
