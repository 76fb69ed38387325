// Finds the title and link of a protocol or barrier that caused a rejection, even if it has since ended.
import type { GovernanceTables } from '#governance';

export interface RuleNamed {
  readonly title: string;
  readonly to: string;
}

/** @param ruleId a protocol's code or a barrier's id */
export function ruleNamed({ milestone }: Pick<GovernanceTables, 'milestone'>, by: string): RuleNamed | undefined {
  const [last] = milestone.list({ where: { about: by }, order: 'newest', limit: 1 }).rows;
  return last && { title: last.title, to: last.what === 'barrier-raised' ? `/barriers/${by}` : `/protocols/${by}` };
}
