// Loads the people whom judges are drawn from.
import { communityView, holdsRole, membership, memberStream, type CommunityTables, type Office } from '#community';
import type { Instant } from '#kernel';
import type { Load } from '#runtime';
import type { Candidates, Holds } from './panel.ts';

export const NO_CANDIDATES: Candidates = { holders: { arbiter: [], steward: [] }, members: () => [] };

export const activeRoleHolders = ({ role: held }: Pick<CommunityTables, 'role'>, role: Office): string[] =>
  [...held.scan({ role })].flatMap(({ person, resting }) => (resting ? [] : person));

/** Members who have never signed in are left out, because they could not give an opinion. */
export const candidatesIn = (people: CommunityTables): Candidates => ({
  holders: { arbiter: activeRoleHolders(people, 'arbiter'), steward: activeRoleHolders(people, 'steward') },
  members: () => [...people.member.scan({ status: 'member', onPaper: false })].map(({ key }) => key),
});

export const loadCandidatesAt = (position: number, load: Load): Promise<Candidates> =>
  load.closedSet(communityView, position, candidatesIn);

/**
 * The candidates for checking a new complaint's names. The position need not be exact, because no event records them:
 * the draw reads them again at the complaint's own position.
 */
export const loadCandidatesForNames = async (named: readonly string[] = [], load: Load, now: Instant) =>
  named.length === 0 ? NO_CANDIDATES : loadCandidatesAt(load.positionAt(now), load);

export const createRoleCheck =
  (load: Load): Holds =>
  (role, person) =>
    holdsRole(load(membership, memberStream(person)), role);
