// Closes a vote in the room before its time is up, once everybody there has voted. No person can do that.
import {
  accept,
  type Act,
  after,
  decider,
  type Decision,
  type Instant,
  instantOf,
  type Recorded,
  refuse,
} from '#kernel';
import { commandToRun, process } from '#runtime';
import { proposalIdOf } from '../proposal-state/proposal-id.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { frozenTermsOf, proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections, withProposalInPhase } from '../proposal-state/rejections.ts';
import type { BallotEvent } from '../voting/ballot.events.ts';
import type { LastBallot } from '../voting/early-close.ts';
import type { PresenceEvent } from '../voting/presence.ts';
import type { CloseOnceAllVoted } from './room.commands.ts';
import { keptOpenAfterRestore, type Restored } from '../proposal-state/extensions.ts';

export const SHORTEST_VOTE = { minutes: 2 };

/** A vote is open for at least two minutes, and for 30 seconds after the last change of a ballot. */
function earliestCloseOf(openedAt: Instant, changedAt: Instant): Instant {
  const shortest = after(openedAt, SHORTEST_VOTE);
  const quiet = after(changedAt, { seconds: 30 });
  return quiet > shortest ? quiet : shortest;
}

interface Context extends Act, Pick<Restored, 'restore'> {
  /** For each person on the roll who was ever recorded as present, unless they left without voting: their ballot, if they have one. */
  readonly inRoom: readonly (LastBallot | undefined)[];
  /** When the latest ballot was cast, in the room or elsewhere. */
  readonly lastCastAt: Instant;
}

export const roomClosingDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    CloseOnceAllVoted(
      _: CloseOnceAllVoted,
      state,
      { inRoom, lastCastAt, restore, now }: Context,
    ): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'voting', (vote) => {
        const frozen = frozenTermsOf(vote);
        const haveAllVoted = inRoom.length > 0 && inRoom.every((ballot) => ballot && !ballot.isEntered);
        const due =
          haveAllVoted && !keptOpenAfterRestore(vote, restore)
            ? earliestCloseOf(frozen.opensAt, lastCastAt)
            : frozen.closesAt;
        // At the deadline, the ordinary close takes over.
        if (now < due || now >= frozen.closesAt) return refuse(proposalRejections.NotYetDue({ due }));
        return accept({ type: 'PollsClosed', data: { proposal: vote.proposal, early: true } });
      });
    },
  },
});

const dueOnceQuiet = ({ data: { proposal, inRoomSince }, time }: Recorded<BallotEvent>) =>
  inRoomSince === undefined ? undefined : { key: proposal, due: earliestCloseOf(inRoomSince, instantOf(time)) };

export const roomClosingProcess = process<BallotEvent | PresenceEvent | ProposalEvent>()({
  name: 'room-closing',
  version: 1,
  opens: {
    BallotCast: dueOnceQuiet,
    BallotWithdrawn: dueOnceQuiet,
    // The same 30 seconds let somebody who checked out by mistake come back.
    CheckedOut: ({ data: { leftVotes = [] }, time }) =>
      leftVotes.map(({ proposal, inRoomSince }) => ({
        key: proposal,
        due: earliestCloseOf(inRoomSince, instantOf(time)),
      })),
  },
  discharges: { PollsClosed: proposalIdOf, ProposalWithdrawn: proposalIdOf },
  run: ({ key }) => commandToRun<CloseOnceAllVoted>('CloseOnceAllVoted', { proposal: key }),
  waitsAfter: 'NotYetDue',
});
