// Accepts an amendment, which becomes the proposal's next revision and is credited to its author.
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import { communityRejections, isMember } from '#community';
import type { AcceptAmendment } from './amendment.commands.ts';
import { requireOpenAmendment, type Amendment } from './amendment.ts';
import type { ProposalContext } from '../proposals/proposal.decider.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { checkRevision, nextRevisionOf } from '../proposals/revising.ts';

export const acceptAmendmentDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    AcceptAmendment(
      { proposal: id }: AcceptAmendment,
      state,
      context: ProposalContext & { readonly amendment: Amendment } & Act,
    ): Decision<ProposalEvent> {
      const open = requireOpenAmendment(context.amendment, state, id);
      if ('refused' in open) return open.refused;
      const { present } = open;
      const { amendment, author, text } = open.found;
      if (present.proposer !== context.actor) return refuse(proposalRejections.NotTheProposer());
      if (!isMember(context.membership)) return refuse(communityRejections.MembersOnly());
      // The charter may have changed since the amendment was proposed.
      const fault = checkRevision(present, text, context);
      if (fault) return refuse(fault);
      return accept({
        type: 'ProposalRevised',
        data: { ...nextRevisionOf(present, text), amendment: { amendment, author } },
      });
    },
  },
});
