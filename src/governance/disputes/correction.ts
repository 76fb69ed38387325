// Rules for correcting a complaint about a vote, or an answer to it. Only its author can.
import { checkCorrection } from '#community';
import { accept, decider, refuse, type Act, type Decision, type Instant, type Rejection } from '#kernel';
import type { ExistingProposal, Proposal } from '../proposal-state/proposal.ts';
import type { CorrectDispute, CorrectDisputeAnswer } from './dispute.commands.ts';
import type { DisputeEvent } from './dispute.events.ts';
import { checkRemedy, claimantOf, disputes, isAwaitingRuling, type Dispute, type Disputes } from './dispute.ts';
import { disputeRejections } from './rejections.ts';

interface Context extends Act {
  readonly proposal: Proposal;
}

/**
 * The text that an arbiter judged must not change. So any opinion blocks a correction, even one that was given before
 * the text was written.
 */
function checkNotJudged(dispute: Dispute, vote: ExistingProposal, now: Instant): Rejection | undefined {
  if (!isAwaitingRuling(dispute, vote, now)) return disputeRejections.DisputeSettled({ until: dispute.until });
  return dispute.opinions.length > 0 ? disputeRejections.HeardAlready() : undefined;
}

export const disputeCorrectionDecider = decider<DisputeEvent, Disputes>()({
  ...disputes,
  name: 'correcting-disputes',
  decide: {
    CorrectDispute(
      { dispute: claim, affected, reasons }: CorrectDispute,
      state,
      { proposal, actor: by, now }: Context,
    ): Decision<DisputeEvent> {
      const dispute = state.find((one) => claimantOf(one, claim) !== undefined);
      if (!dispute || proposal.status === 'absent') return refuse(disputeRejections.NoSuchDispute());
      if (claimantOf(dispute, claim) !== by) return refuse(disputeRejections.NotTheDisputant());
      const fault =
        checkNotJudged(dispute, proposal, now) ??
        checkCorrection({ corrections: dispute.corrected[claim] ?? 0 }) ??
        checkRemedy(dispute.remedy, affected, proposal.certificate);
      if (fault) return refuse(fault);
      return accept({
        type: 'DisputeCorrected',
        data: {
          proposal: proposal.proposal,
          dispute: dispute.dispute,
          claim,
          by,
          affected,
          reasons,
          keepsEarlier: true,
        },
      });
    },

    CorrectDisputeAnswer(
      { dispute: id, statement }: CorrectDisputeAnswer,
      state,
      { proposal, actor: by, now }: Context,
    ): Decision<DisputeEvent> {
      const dispute = state.find((one) => one.dispute === id);
      if (!dispute || proposal.status === 'absent') return refuse(disputeRejections.NoSuchDispute());
      const given = dispute.answers[by];
      if (!given) return refuse(disputeRejections.NoAnswerToCorrect());
      const fault = checkNotJudged(dispute, proposal, now) ?? checkCorrection(given);
      if (fault) return refuse(fault);
      return accept({
        type: 'DisputeAnswerCorrected',
        data: { proposal: proposal.proposal, dispute: id, by, statement },
      });
    },
  },
});
