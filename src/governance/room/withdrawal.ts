// Withdraws a mistyped motion from the floor while its ballot is young. Nobody else can stop a vote in the room.
import { accept, after, decider, refuse, type Act, type Decision, type Instant } from '#kernel';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { frozenTermsOf, proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections, withProposalInPhase } from '../proposal-state/rejections.ts';
import { SHORTEST_VOTE } from './closing.ts';
import type { Announcement } from './notice.ts';
import { roomRejections } from './rejections.ts';
import type { WithdrawMotion } from './room.commands.ts';

/** No vote closes before this, so a withdrawal never competes with a result. */
export const withdrawableUntil = (opensAt: Instant): Instant => after(opensAt, SHORTEST_VOTE);

interface Context extends Act {
  /** Undefined unless the proposal is on the agenda of the meeting that votes on it. */
  readonly announcement: Announcement | undefined;
}

export const motionWithdrawalDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    WithdrawMotion(_: WithdrawMotion, state, { announcement, actor, now }: Context): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'voting', (vote) => {
        const { rule, opensAt, council } = frozenTermsOf(vote);
        if (vote.proposer !== actor) return refuse(proposalRejections.NotTheProposer());
        if (vote.takenOver) return refuse(proposalRejections.NotOnesOwn());
        const isFromTheFloor = (rule.ofAllMembers || council) && announcement === 'floor';
        if (!isFromTheFloor) return refuse(roomRejections.NotAFloorMotion());
        if (now >= withdrawableUntil(opensAt)) return refuse(roomRejections.TooLateToWithdraw());
        return accept({ type: 'ProposalWithdrawn', data: { proposal: vote.proposal, admitted: true, inRoom: true } });
      });
    },
  },
});
