// Queries on a register import: what it would change, and how that affects the quorum.
import type { Instant } from '#kernel';
import { ballotsNeededForQuorum } from '../charter/decision-rule.ts';
import { SELF } from '../directory/community.view.ts';
import { listActiveHolders, type CommunityTables } from '../directory/community.queries.ts';
import { stewardsNeededForImport } from './register.ts';

/** How many people on a register are new, renamed or missing. */
export interface ImportCounts {
  readonly persons: number;
  readonly renamed: number;
  readonly missing: number;
}

/** A number before and after the import. */
export interface BeforeAndAfter {
  readonly now: number;
  readonly afterwards: number;
}

export interface ImportEffect {
  readonly members: BeforeAndAfter;
  /** The number of yes or no ballots that an ordinary vote needs. */
  readonly quorum: BeforeAndAfter;
}

/**
 * Works out how an import would change the number of members and the quorum. Stewards see this as a warning, because
 * importing many people who cannot vote online yet can make every vote miss its quorum.
 */
export function computeImportEffect(
  { community, member }: CommunityTables,
  { persons, missing }: ImportCounts,
): ImportEffect {
  const { ordinary } = community.require(SELF).rules.decision;
  const now = member.count({ status: 'member' });
  const afterwards = now + persons - missing;
  return {
    members: { now, afterwards },
    quorum: { now: ballotsNeededForQuorum(ordinary, now), afterwards: ballotsNeededForQuorum(ordinary, afterwards) },
  };
}

export interface ImportShown extends ImportCounts, ImportEffect {
  readonly import: string;
  /** The steward who uploaded it, and those who have confirmed it. */
  readonly by: readonly string[];
  /** When the import takes effect. Null until enough stewards have confirmed it. */
  readonly entersAt: Instant | null;
}

/** The import that has not yet taken effect, if any. */
export function findPendingImport(tables: CommunityTables): ImportShown | undefined {
  const [row] = tables.import.list({ limit: 1 }).rows;
  if (!row) return undefined;
  const { key, by, persons, renamed, missing, entersAt } = row;
  return { import: key, by, persons, renamed, missing, entersAt, ...computeImportEffect(tables, row) };
}

/** How many more stewards must confirm the import. Undefined if the community has too few stewards. */
export function countMissingConfirmations(
  tables: CommunityTables,
  { by }: Pick<ImportShown, 'by'>,
): number | undefined {
  const stewards = new Set(listActiveHolders(tables, 'steward'));
  const needed = stewardsNeededForImport(stewards.size);
  return needed > stewards.size ? undefined : needed - by.filter((one) => stewards.has(one)).length;
}
