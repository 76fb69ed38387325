// Finds a pending claim to a member's identity. It waits for a second steward, or for the week in which others can
// object.
import { findRelinkingClaimedBy, type CommunityTables, type RelinkingShown } from '#community';
import type { Instant } from '#kernel';

/** A relinking lapses unless a second steward confirms it in time. */
export const isPending = ({ identity, expiresAt }: RelinkingShown, now: Instant): boolean =>
  identity !== null || expiresAt > now;

export function pendingClaimOf(tables: CommunityTables, identity: string, now: Instant): RelinkingShown | undefined {
  const claimed = findRelinkingClaimedBy(tables, identity);
  return claimed && isPending(claimed, now) ? claimed : undefined;
}
