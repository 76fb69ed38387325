// A steward can rule a submitted proposal inadmissible, but enough sponsors overrule the steward.
import { accept, decider, refuse, SYSTEM_ACTOR, type Act, type Decision } from '#kernel';
import { communityRejections, holdsRole, type Membership } from '#community';
import type { AdmitSponsored, FindInadmissible } from '../proposals/proposal.commands.ts';
import { measureConcerns, wouldReplace } from '../proposal-state/measure.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposal-state/rejections.ts';
import { sponsorsOfRevision, type Sponsors } from './sponsoring.ts';
import { SPONSORABLE } from '../proposal-state/machine.ts';

interface Context {
  readonly membership: Membership;
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
}

export const inadmissibilityDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    FindInadmissible(
      { reason, textRevision: read }: FindInadmissible,
      state,
      { membership, representatives, actor }: Context & Act,
    ): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'submitted', ({ proposal: id, proposer, text, textRevision }) => {
        if (!holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
        if (proposer === actor) return refuse(proposalRejections.OwnProposal());
        if (measureConcerns(text.measure, actor, representatives) || wouldReplace(text.measure, membership.roles))
          return refuse(proposalRejections.OwnCase());
        if (read !== textRevision) return refuse(proposalRejections.TextChanged({ textRevision }));
        return accept({ type: 'ProposalFoundInadmissible', data: { proposal: id, by: actor, reason } });
      });
    },
  },
});

/** Admits a proposal that has enough sponsors, even if a steward has ruled it inadmissible. */
export const sponsoredAdmissionDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    AdmitSponsored(
      _: AdmitSponsored,
      state,
      { sponsors }: { readonly sponsors: Sponsors } & Act,
    ): Decision<ProposalEvent> {
      if (state.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      if (!SPONSORABLE.includes(state.status))
        return refuse(proposalRejections.WrongPhase({ phase: state.status, needed: SPONSORABLE.join(', ') }));
      const { reached } = sponsorsOfRevision(sponsors, state.textRevision);
      if (reached === undefined) return refuse(proposalRejections.NotYetDue({ due: 'its sponsors' }));
      return accept({
        type: 'ProposalAdmitted',
        data: { proposal: state.proposal, by: SYSTEM_ACTOR, sponsors: reached },
      });
    },
  },
});
