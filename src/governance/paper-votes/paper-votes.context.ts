// Loads the state that the decisions in paper-votes.handlers.ts need.
import { admissionsOf, communityView, membership, memberStream } from '#community';
import type { Load } from '#runtime';
import type { Proposal } from '../proposal-state/proposal.ts';
import { hasVote } from '../proposal-state/on-roll.ts';

/** Whether a person was on a vote's roll when it was fixed. */
export async function wasOnRollAtFreeze(voted: Proposal, person: string, load: Load): Promise<boolean> {
  if (voted.status === 'absent' || !voted.frozen) return false;
  const { frozen } = voted;
  return load.closedSet(communityView, frozen.at.position, (tables) =>
    hasVote(frozen, person, { admissions: admissionsOf(tables, person) }),
  );
}

/**
 * Whether a person is on the roll and has not given up their vote. People imported from the member register have no
 * admission on their own stream, even if they were struck off later. For them, the roll is looked up in the community
 * view.
 */
export async function isStillOnRoll(voted: Proposal, person: string, load: Load): Promise<boolean> {
  const standing = load(membership, memberStream(person));
  if (!standing.admissions) return wasOnRollAtFreeze(voted, person, load);
  return voted.status !== 'absent' && voted.frozen !== undefined && hasVote(voted.frozen, person, standing);
}
