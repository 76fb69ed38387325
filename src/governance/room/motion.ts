// A motion from the floor: a member who is present puts a proposal on the open meeting's agenda.
import { communityRejections, isInForce, isMember, type Charter, type Membership } from '#community';
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import type { Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { sessionRejections } from '../sessions/rejections.ts';
import { MAX_ITEMS } from '../sessions/session.commands.ts';
import { findActiveSession, sessions, type SessionEvent, type Sessions } from '../sessions/session.events.ts';
import { whyMeetingCannotVoteNow, whyNotForTheRoom, type Meeting, checkBody } from './notice.ts';
import { roomRejections } from './rejections.ts';
import type { MoveMotion } from './room.commands.ts';

interface Context extends Act {
  readonly charter: Charter;
  readonly membership: Membership;
  readonly meeting: Meeting | undefined;
  readonly motion: Proposal;
  readonly isPresent: boolean;
}

export const motionDecider = decider<SessionEvent, Sessions>()({
  ...sessions,
  name: 'motions',
  decide: {
    MoveMotion({ session, proposal }: MoveMotion, state, context: Context): Decision<SessionEvent> {
      const { charter, membership, meeting, motion, isPresent, actor, now, onBehalfOf } = context;
      if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
      if (!isMember(membership) || onBehalfOf !== undefined) return refuse(communityRejections.MembersOnly());
      const closed = whyMeetingCannotVoteNow(meeting, charter.rules, now);
      if (closed) return refuse(closed);
      if (!isPresent) return refuse(roomRejections.MoverNotPresent());
      if (motion.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      const { status: phase, text, textRevision } = motion;
      if (phase !== 'submitted' && phase !== 'deliberation') return refuse(proposalRejections.WrongPhase({ phase }));
      const { agenda = [] } = findActiveSession(state, session) ?? {};
      const listed = agenda.flatMap((item) => ('proposal' in item ? item.proposal : []));
      if (listed.includes(proposal)) return refuse(sessionRejections.AlreadyOnAgenda());
      if (listed.length >= MAX_ITEMS) return refuse(sessionRejections.AgendaIsFull());
      const fault = (meeting && checkBody(text, meeting)) ?? whyNotForTheRoom(text.measure, 'floor');
      if (fault) return refuse(fault);
      return accept({
        type: 'AgendaRevised',
        data: { session, by: actor, agenda: [...agenda, { proposal, textRevision, id: proposal }] },
      });
    },
  },
});
