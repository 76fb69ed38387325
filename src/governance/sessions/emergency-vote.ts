// An emergency vote: those who are present decide what the session was convened for, at once and by the charter's rule for emergencies.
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
  /** What its text requires, and what that does. */
  readonly required?: Required;
  /** Whether members are being entered from a register. */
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
        // What passes is enacted at once: it waits for nothing else.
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
