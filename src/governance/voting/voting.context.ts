// Loads the state that the decisions in voting.handlers.ts need.
import type { Instant } from '#kernel';
import type { Load } from '#runtime';
import { communityView, listRollAtFreeze, memberStream, membership } from '#community';
import { isInOffice } from '../proposal-state/council.ts';
import { choiceConcealerFor } from './concealing.ts';
import type { ExistingProposal, Proposal } from '../proposal-state/proposal.ts';
import { ballotStream } from './ballot.events.ts';
import { lastBallotFold, type LastBallot } from './early-close.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { attendeesAt } from './presence.rows.ts';
import { applyRollCorrections } from '../proposal-state/on-roll.ts';

/** Returns the function that encrypts a secret vote's choices for the log. Undefined for other votes. */
export function secretVoteConcealer(
  voted: Proposal,
  load: Load,
  once: string,
): ((choice: string) => string) | undefined {
  return voted.status === 'absent' || voted.frozen?.privacy !== 'secret'
    ? undefined
    : choiceConcealerFor(voted, load, once);
}

/** The councillors on a vote's roll who have left office without voting. */
export const loadLeavers = ({ proposal, round, frozen }: ExistingProposal, load: Load, now: Instant): string[] =>
  (frozen?.councillors ?? []).filter(
    (person) =>
      !isInOffice(load(membership, memberStream(person)), now) &&
      load(lastBallotFold, ballotStream(proposal, person))?.round !== round,
  );

/**
 * Loads the ballot of everyone on the roll, or returns undefined if anyone has not voted. If a ballot changes before
 * the early close is recorded, the append fails and the command is retried.
 */
export async function loadAllBallots(state: Proposal, load: Load, now: Instant): Promise<LastBallot[] | undefined> {
  if (state.status === 'absent' || !state.frozen?.earlyClose) return undefined;
  const ballots: LastBallot[] = [];
  const leavers = loadLeavers(state, load, now);
  for (const voter of (await loadVoters(state.frozen, load)).voters) {
    if (leavers.includes(voter)) continue;
    const last = load(lastBallotFold, ballotStream(state.proposal, voter));
    if (last?.round !== state.round) return undefined;
    ballots.push(last);
  }
  return ballots;
}

/** The people on the roll. In an emergency, `eligible` is how many could have voted had they been present. */
export async function loadVoters(
  frozen: NonNullable<ExistingProposal['frozen']>,
  load: Load,
): Promise<{ readonly voters: readonly string[]; readonly eligible?: number }> {
  const { at, membershipBeforeFreeze, councillors } = frozen;
  if (councillors) return { voters: councillors };
  const members = await load.closedSet(communityView, at.position, (tables) =>
    listRollAtFreeze(tables, at, membershipBeforeFreeze),
  );
  const persons = applyRollCorrections(members, frozen.corrections);
  if (!frozen.emergency) return { voters: persons };
  const { session } = frozen.emergency;
  const present = await load.closedSet(protocolStatusView, at.position, (tables) =>
    attendeesAt(tables, session, at.position),
  );
  return { voters: persons.filter((person) => present.has(person)), eligible: persons.length };
}
