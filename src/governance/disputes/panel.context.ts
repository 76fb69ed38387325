// Loads the people whom judges are drawn from.
import {
  communityView,
  holdsRole,
  listActiveHolders,
  membership,
  memberStream,
  type CommunityTables,
} from '#community';
import type { Instant } from '#kernel';
import type { Load } from '#runtime';
import type { Candidates, Holds } from './panel.ts';

export const NO_CANDIDATES: Candidates = { holders: { arbiter: [], steward: [] }, members: () => [] };

/**
 * Members who have never signed in are left out, because they could not give an opinion. So are those who joined after
 * the log position `happenedAt`, or stewards could admit their own judges once they see a dispute coming.
 */
export const candidatesIn = (people: CommunityTables, happenedAt: number): Candidates => ({
  holders: { arbiter: listActiveHolders(people, 'arbiter'), steward: listActiveHolders(people, 'steward') },
  *members() {
    for (const { key, admissions } of people.member.scan({ status: 'member', onPaper: false }))
      if (admissions.some(({ position }) => position <= happenedAt)) yield key;
  },
});

export const loadCandidatesAt = async (position: number, happenedAt: number, load: Load): Promise<Candidates> => ({
  ...(await load.closedSet(communityView, position, (people) => candidatesIn(people, happenedAt))),
  stewardsThen: await load.closedSet(communityView, Math.min(position, happenedAt), (people) =>
    listActiveHolders(people, 'steward'),
  ),
});

/**
 * The candidates for checking a new complaint's names. The position need not be exact, because no event records them:
 * the draw reads them again at the complaint's own position.
 */
export const loadCandidatesForNames = async (named: readonly string[], happenedAt: number, load: Load, now: Instant) =>
  named.length === 0 ? NO_CANDIDATES : loadCandidatesAt(load.positionAt(now), happenedAt, load);

export const createRoleCheck =
  (load: Load): Holds =>
  (role, person) =>
    holdsRole(load(membership, memberStream(person)), role);
