// Opens an emergency vote. The members present decide an agenda item at once, under the charter's emergency rule.
import { accept, after, contentHash, decider, refuse, type Act, type Decision } from '#kernel';
import {
  isBeingEntered,
  isInForce,
  registerRejections,
  stricterOf,
  type Charter,
  type Membership,
  type Register,
} from '#community';
import { lateSwingOf, outageIn, rankingIn } from '../proposals/freezing.ts';
import { endsBy } from '../proposals/text-faults.ts';
import { movedSince } from '../proposals/measure.ts';
import type { ProposalEvent } from '../proposals/proposal.events.ts';
import { proposal, type Proposal } from '../proposals/proposal.ts';
import { inPhase, proposalRejections } from '../proposals/rejections.ts';
import { requirementsOf, type Required } from '../proposals/requirements.ts';
import { earlyCloseIn } from '../voting/early-close.ts';
import { faultInEmergency } from './limits.ts';
import type { PutToVote } from './session.commands.ts';
import { sessionIn, type Sessions } from './session.events.ts';
import { sessionRejections } from './session.rejections.ts';
import { emergencyIn, leads } from './session.ts';

interface Context extends Act {
  readonly charter: Charter;
  readonly membership: Membership;
  readonly sessions: Sessions;
  /** The proposals that the text requires. */
  readonly required?: Required;
  /** Shows whether an import of members from a register is under way. */
  readonly register?: Register;
}

export const emergencyVote = decider<ProposalEvent, Proposal>()({
  ...proposal,
  decide: {
    PutToVote(
      { session: id }: PutToVote,
      state,
      { charter, membership, sessions, required = {}, register = {}, now, onBehalfOf }: Context,
    ): Decision<ProposalEvent> {
      return inPhase(state, 'deliberation', ({ proposal: of, text, textRevision, writtenAgainst, lastVote }) => {
        const session = sessionIn(sessions, id);
        if (!session) return refuse(sessionRejections.NoSuchSession());
        const limits = isInForce(charter) ? emergencyIn(charter) : undefined;
        if (!isInForce(charter) || !limits || session.kind !== 'emergency')
          return refuse(sessionRejections.NoEmergencySessions());
        if (onBehalfOf !== undefined || !leads('emergency', charter, membership))
          return refuse(sessionRejections.MayNotConvene());
        if (!session.open || now >= session.endsAt) return refuse(sessionRejections.SessionNotOpen());
        if (
          !session.agenda.some(
            (item) => 'proposal' in item && item.proposal === of && item.textRevision === textRevision,
          )
        )
          return refuse(sessionRejections.NotOnAgenda({ textRevision }));
        if (lastVote?.frozen.emergency?.session === id) return refuse(sessionRejections.VotedOnHere());
        if (isBeingEntered(register, now)) return refuse(registerRejections.RegisterBeingEntered());
        const moved = movedSince(charter, text.measure, writtenAgainst);
        if (moved) return refuse(proposalRejections.NeedsRebase({ ...moved, writtenAgainst }));
        if (text.privacy !== undefined && text.privacy !== 'open')
          return refuse(sessionRejections.NotForEmergency({ why: 'those present vote openly' }));
        const fault = faultInEmergency(text.measure, charter);
        if (fault) return refuse(fault);
        // An emergency decision is enacted at once, so it cannot wait for other proposals.
        if (requirementsOf(text, required, now) !== 'met')
          return refuse(
            sessionRejections.NotForEmergency({ why: 'what it requires is not enacted yet', requires: text.requires }),
          );
        const { rules, revision } = charter;
        const closesAt = after(now, limits.voting);
        const { disputes } = rules;
        const lateSwing = lateSwingOf(rules.lateSwing, now, closesAt);
        if (endsBy(text.measure, lateSwing?.until ?? closesAt))
          return refuse(proposalRejections.SunsetTooEarly({ earliest: lateSwing?.until ?? closesAt }));
        return accept({
          type: 'ProposalFrozen',
          data: {
            proposal: of,
            textHash: contentHash(text),
            textRevision,
            charterRevision: revision,
            decisionClass: 'emergency',
            rule: stricterOf(limits.decision, rules.decision.ordinary),
            membershipBeforeFreeze: rules.membershipBeforeFreeze,
            opensAt: now,
            closesAt,
            ...(lateSwing ? { lateSwing } : {}),
            ...earlyCloseIn(rules, now, closesAt),
            ...outageIn(rules, now, closesAt),
            ...rankingIn(text.measure),
            emergency: { session: id, presence: limits.presence, effect: limits.effect },
            ...(disputes && disputes.arbiters > 0 ? { aftermath: { disputes } } : {}),
          },
        });
      });
    },
  },
});
