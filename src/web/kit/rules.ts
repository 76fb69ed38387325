// Rules that refused something, as pages name them: a protocol or a barrier, also one that has ended since.
import type { GovernanceTables } from '#governance';

export interface RuleNamed {
  readonly title: string;
  readonly to: string;
}

/** `by`: code of a protocol, or id of a barrier. */
export function ruleNamed({ milestone }: Pick<GovernanceTables, 'milestone'>, by: string): RuleNamed | undefined {
  const [last] = milestone.list({ where: { about: by }, order: 'newest', limit: 1 }).rows;
  return last && { title: last.title, to: last.what === 'barrier-raised' ? `/barriers/${by}` : `/protocols/${by}` };
}
