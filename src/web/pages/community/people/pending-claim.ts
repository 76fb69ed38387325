// Finds a new device's pending claim to be an existing member. A claim is pending until a second person confirms it,
// and then for the wait in which others can object.
import { findRelinkingClaimedBy, type CommunityTables, type RelinkingShown } from '#community';
import type { Instant } from '#kernel';

/** Whether a relinking is still in progress: a second person has confirmed it, or there is still time to. */
export const isRelinkingPending = ({ identity, expiresAt }: RelinkingShown, now: Instant): boolean =>
  identity !== null || expiresAt > now;

export function findPendingClaim(tables: CommunityTables, identity: string, now: Instant): RelinkingShown | undefined {
  const claimed = findRelinkingClaimedBy(tables, identity);
  return claimed && isRelinkingPending(claimed, now) ? claimed : undefined;
}
