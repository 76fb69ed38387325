// Lets a member take over an admitted proposal whose proposer has left. Only its sponsors may do so in the first week;
// after that, any member may.
import { accept, after, decider, defineRejections, instantOf, refuse, type Act, type Decision } from '#kernel';
import { communityRejections, isMemberOrSuspended, isMember, type Membership } from '#community';
import { measureConcerns } from '../proposal-state/measure.ts';
import type { TakeOverProposal } from '../proposals/proposal.commands.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, TAKEOVER_STATES, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { Sponsors } from './sponsoring.ts';

/** How long only sponsors may take over, counted from the end of the proposer's membership. */
const SPONSORS_FIRST = { days: 7 };

const takeoverRejections = defineRejections({
  ProposerIsMember: [
    409,
    'you cannot take over this proposal while its proposer is still a member',
    'Suggest a change, or write your own proposal.',
  ],
  SponsorsFirst: [409, 'for the first week, only its supporters can take over this proposal', 'Try again after that.'],
});

interface Context {
  /** The actor's membership. */
  readonly membership: Membership;
  readonly proposer: Membership;
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
  /** The sponsors of the latest revision that had any. */
  readonly sponsors: Sponsors;
  /** Whether anyone in `sponsors` is still a member. */
  readonly isSponsored: boolean;
}

export const takeoverDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    TakeOverProposal(
      _: TakeOverProposal,
      state,
      { membership, proposer, representatives, sponsors, isSponsored, actor, now }: Context & Act,
    ): Decision<ProposalEvent> {
      if (state.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
      if (!TAKEOVER_STATES.includes(state.status))
        return refuse(proposalRejections.WrongPhase({ phase: state.status, needed: TAKEOVER_STATES.join(', ') }));
      if (isMemberOrSuspended(proposer)) return refuse(takeoverRejections.ProposerIsMember());
      if (measureConcerns(state.text.measure, actor, representatives)) return refuse(proposalRejections.OwnCase());
      const until = after(instantOf(proposer.endedAt ?? 0), SPONSORS_FIRST);
      if (isSponsored && now < until && !sponsors.persons.includes(actor))
        return refuse(takeoverRejections.SponsorsFirst({ until }));
      return accept({
        type: 'ProposalTakenOver',
        data: { proposal: state.proposal, proposer: actor, before: state.proposer },
      });
    },
  },
});
