// Opens an emergency vote. The members present decide an agenda item at once, under the charter's emergency rule.
import { accept, after, contentHash, decider, refuse, type Act, type Decision } from '#kernel';
import {
  isImportTakingEffect,
  isInForce,
  registerRejections,
  stricterDecisionRule,
  type Charter,
  type Membership,
  type Register,
} from '#community';
import { lateSwingWindowOf, outageTermsFor, rankingTermsFor } from '../proposals/freezing.ts';
import { expiresBy } from '../proposal-state/measure.ts';
import { charterChangeSince } from '../proposal-state/charter-changes.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposal-state/rejections.ts';
import { requirementStatusOf, type RequiredProposals } from '../enactment/requirements.ts';
import { earlyCloseTermsFor } from '../voting/early-close.ts';
import { checkEmergencyText, emergencyRejections } from '../enactment/emergency-limits.ts';
import type { PutToVote } from './session.commands.ts';
import { findActiveSession, type Sessions } from './session.events.ts';
import { sessionRejections } from './rejections.ts';
import { emergencyRuleOf, mayChair } from './session.ts';

interface Context extends Act {
  readonly charter: Charter;
  readonly membership: Membership;
  readonly sessions: Sessions;
  /** The other proposals that must be enacted before this one. */
  readonly required?: RequiredProposals;
  /** The state of the member register. No vote can be opened while members are being imported from it. */
  readonly register?: Register;
}

export const emergencyVoteDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    PutToVote(
      { session: id }: PutToVote,
      state,
      { charter, membership, sessions, required = {}, register = {}, now, onBehalfOf }: Context,
    ): Decision<ProposalEvent> {
      return withProposalInPhase(
        state,
        'deliberation',
        ({ proposal: of, text, textRevision, writtenAgainst, lastVote }) => {
          const session = findActiveSession(sessions, id);
          if (!session) return refuse(sessionRejections.NoSuchSession());
          const limits = isInForce(charter) ? emergencyRuleOf(charter) : undefined;
          if (!isInForce(charter) || !limits || session.kind !== 'emergency')
            return refuse(sessionRejections.NoEmergencySessions());
          if (onBehalfOf !== undefined || !mayChair('emergency', charter, membership))
            return refuse(sessionRejections.MayNotConvene());
          if (!session.open || now >= session.endsAt) return refuse(sessionRejections.SessionNotOpen());
          if (
            !session.agenda.some(
              (item) => 'proposal' in item && item.proposal === of && item.textRevision === textRevision,
            )
          )
            return refuse(sessionRejections.NotOnAgenda({ textRevision }));
          if (lastVote?.frozen.emergency?.session === id) return refuse(sessionRejections.VotedOnHere());
          if (isImportTakingEffect(register, now)) return refuse(registerRejections.RegisterBeingEntered());
          const moved = charterChangeSince(charter, text, writtenAgainst);
          if (moved) return refuse(proposalRejections.NeedsRebase({ ...moved, writtenAgainst }));
          if (text.privacy !== undefined && text.privacy !== 'open')
            return refuse(emergencyRejections.NotForEmergency({ why: 'those present vote openly' }));
          const fault = checkEmergencyText(text, charter);
          if (fault) return refuse(fault);
          // An emergency decision is enacted at once, so it cannot wait for other proposals.
          if (requirementStatusOf(text, required, now) !== 'met')
            return refuse(
              emergencyRejections.NotForEmergency({
                why: 'what it requires is not enacted yet',
                requires: text.requires,
              }),
            );
          const { rules, revision } = charter;
          const closesAt = after(now, limits.voting);
          const { disputes } = rules;
          const lateSwing = lateSwingWindowOf(rules.lateSwing, now, closesAt);
          if (expiresBy(text.measure, lateSwing?.until ?? closesAt))
            return refuse(proposalRejections.SunsetTooEarly({ earliest: lateSwing?.until ?? closesAt }));
          return accept({
            type: 'ProposalFrozen',
            data: {
              proposal: of,
              textHash: contentHash(text),
              textRevision,
              charterRevision: revision,
              decisionClass: 'emergency',
              rule: stricterDecisionRule(limits.decision, rules.decision.ordinary),
              membershipBeforeFreeze: rules.membershipBeforeFreeze,
              opensAt: now,
              closesAt,
              ...(lateSwing ? { lateSwing } : {}),
              ...earlyCloseTermsFor(rules, now, closesAt),
              ...outageTermsFor(rules, now, closesAt),
              ...rankingTermsFor(text.measure),
              emergency: { session: id, presence: limits.presence, effect: limits.effect },
              ...(disputes && disputes.arbiters > 0 ? { aftermath: { disputes } } : {}),
            },
          });
        },
      );
    },
  },
});
