// What may be read of the import of a register: what it would change, and what votes would need then.
import type { Instant } from '#kernel';
import { quorumOf } from '../charter/decision-rule.ts';
import type { Rules } from '../charter/rules.ts';
import { SELF } from '../directory/community.view.ts';
import type { CommunityTables } from '../directory/community.queries.ts';
import { neededOf } from './register.ts';

/** How many are new on a register, go by another name, or are on it no longer. */
export interface Changed {
  readonly persons: number;
  readonly renamed: number;
  readonly missing: number;
}

/** Now, and when all of it has happened. */
export interface Outlook {
  readonly now: number;
  readonly afterwards: number;
}

export interface Effect {
  readonly members: Outlook;
  /** So many yes or no make an ordinary vote count. */
  readonly quorum: Outlook;
}

/** Many who cannot vote yet can make every vote fail. */
export function effectOf({ community, member }: CommunityTables, { persons, missing }: Changed): Effect {
  const { rules } = community.get(SELF) as { readonly rules: unknown };
  const { ordinary } = (rules as Rules).decision;
  const now = member.count({ status: 'member' });
  const afterwards = now + persons - missing;
  return {
    members: { now, afterwards },
    quorum: { now: quorumOf(ordinary, now), afterwards: quorumOf(ordinary, afterwards) },
  };
}

export interface ImportShown extends Changed, Effect {
  readonly import: string;
  /** Who has brought it, and who has confirmed it. */
  readonly by: readonly string[];
  /** When it takes effect; null while stewards have to confirm it. */
  readonly entersAt: Instant | null;
}

/** The one that is not entered yet; undefined where there is none. */
export function importUnderWay(tables: CommunityTables): ImportShown | undefined {
  const [row] = tables.import.list({ limit: 1 }).rows;
  if (!row) return undefined;
  const { key, by, persons, renamed, missing, entersAt } = row;
  return { import: key, by: by as readonly string[], persons, renamed, missing, entersAt, ...effectOf(tables, row) };
}

/** How many more stewards have to confirm it; undefined where there are not that many. */
export function stewardsWanting({ role }: CommunityTables, { by }: Pick<ImportShown, 'by'>): number | undefined {
  const stewards = new Set(
    [...role.scan({ role: 'steward' })].flatMap(({ person, resting }) => (resting ? [] : [person])),
  );
  const needed = neededOf(stewards.size);
  return needed > stewards.size ? undefined : needed - by.filter((one) => stewards.has(one)).length;
}
