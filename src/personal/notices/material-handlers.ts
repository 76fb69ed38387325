import { readCommunity, type CommunityTables } from '#community';
import type { Instant } from '#kernel';

/**
 * The people who handle material for a party. For the community, these are its keepers. For a registered party, they
 * are the representatives who may make transfers. A member handles their own.
 */
export function materialHandlersOf(party: string, community: CommunityTables, now: Instant): readonly string[] {
  if (readCommunity(community)?.community === party)
    return [...community.role.scan({ role: 'keeper' })].map(({ person }) => person);
  if (!community.party.get(party)) return [party];
  return [...community.representative.scan({ party })]
    .filter(({ scope, until }) => scope.includes('transfers') && until > now)
    .map(({ person }) => person);
}
