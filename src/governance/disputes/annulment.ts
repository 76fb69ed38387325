// Annuls a vote after a dispute is upheld. The measure then has to be proposed again. An annulled override vote is
// rerun at once, because the veto still applies.
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import type { AnnulVote } from './dispute.commands.ts';
import { openOverrideVote } from '../counting/enactment-delays.ts';
import type { Disputes } from './dispute.ts';
import { disputeRejections } from './rejections.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { withProposalInPhase } from '../proposal-state/rejections.ts';
import type { FrozenTerms } from '../proposal-state/certificate.ts';

export const annulmentDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  name: 'annulment',
  decide: {
    AnnulVote(
      { dispute: id }: AnnulVote,
      state,
      {
        disputes,
        sealedFor,
        now,
      }: { readonly disputes: Disputes; readonly sealedFor?: () => FrozenTerms['sealing'] } & Act,
    ): Decision<ProposalEvent> {
      return withProposalInPhase(state, ['contestable', 'failed', 'veto-upheld', 'enacted'], (present) => {
        const { proposal: of, round, rollRound } = present;
        const dispute = disputes.find((one) => one.dispute === id);
        if (!dispute) return refuse(disputeRejections.NoSuchDispute());
        if (dispute.status !== 'upheld' || dispute.round !== round) return refuse(disputeRejections.DisputeSettled());
        const annulled: ProposalEvent = {
          type: 'ProposalAnnulled',
          data: {
            proposal: of,
            dispute: id,
            reason: dispute.remedy === 'annul' ? 'Irregularity' : 'RecountDiffers',
            ...(present.status === 'enacted' ? { enacted: true as const } : {}),
          },
        };
        return accept(
          annulled,
          ...(rollRound === undefined ? [] : openOverrideVote(present, now, present.frozen?.sealing && sealedFor?.())),
        );
      });
    },
  },
});
