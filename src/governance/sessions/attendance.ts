// Attendance: members check in and out themselves, or a steward ticks them off.
import { accept, decider, defineRejections, refuse, type Act, type Decision, type Rejection } from '#kernel';
import {
  communityRejections,
  isEligibleForNewRolls,
  holdsRole,
  isInForce,
  type Admission,
  type Charter,
  type Membership,
} from '#community';
import type { CheckIn, CheckOut, MarkAbsent, MarkPresent } from './session.commands.ts';
import { isPresent, presence, type LeftVote, type Presence, type PresenceEvent } from '../voting/presence.ts';
import { findActiveSession, type Session, type Sessions } from './session.events.ts';
import { sessionRejections } from './rejections.ts';
import { allowsRollCall } from './session.ts';

const presenceRejections = defineRejections({
  PresentAlready: [409, 'you have already checked in', 'You do not need to do anything else.'],
  CameTooOften: [
    409,
    'you have reached the limit of 100 check-ins for this meeting',
    'You can still follow it without checking in.',
  ],
  NotPresent: [409, 'you are not checked in', 'There is no need to check out.'],
  OwnCheckInOnly: [
    409,
    'at an emergency meeting, members must check in themselves',
    'Being present there gives them a vote. Ask them to open the meeting’s page.',
  ],
  CheckedInThemselves: [
    409,
    'you cannot untick somebody who checked in at an emergency meeting',
    'It would take away their vote. Only they can check out.',
  ],
  NoVoteHere: [422, 'this person is not a member', 'Only members are recorded as present.'],
});

/** The most arrivals and departures kept per person: 100 of each. */
const MAX_PRESENCE_CHANGES = 200;

interface Context extends Act {
  readonly sessions: Sessions;
  readonly membership: Membership;
  /** Whether the actor is present by their own check-in. */
  readonly hasCheckedIn?: boolean;
  /** The open votes in the room that wait for the actor. */
  readonly leftVotes?: readonly LeftVote[];
}

export const checkInDecider = decider<PresenceEvent, Presence>()({
  ...presence,
  name: 'attendance',
  decide: {
    CheckIn(
      { session: id }: CheckIn,
      state,
      { sessions, membership, hasCheckedIn, actor, now, onBehalfOf }: Context,
    ): Decision<PresenceEvent> {
      const session = findActiveSession(sessions, id);
      // Suspended members may check in too. Presence gives a vote, which they would need if their suspension were
      // overturned.
      if (!isEligibleForNewRolls(membership.admissions) || onBehalfOf !== undefined)
        return refuse(communityRejections.MembersOnly());
      if (!session || now >= session.endsAt) return refuse(sessionRejections.NoSuchSession());
      if (now < session.beginsAt) return refuse(sessionRejections.SessionNotBegun({ beginsAt: session.beginsAt }));
      // Approving minutes takes members' own check-ins, which a steward's tick must not rule out.
      if (isPresent(state) && hasCheckedIn === false && session.kind === 'ordinary')
        return accept({ type: 'PresenceConfirmed', data: { session: id, person: actor } });
      if (isPresent(state)) return refuse(presenceRejections.PresentAlready());
      if (state.length >= MAX_PRESENCE_CHANGES) return refuse(presenceRejections.CameTooOften());
      return accept({ type: 'CheckedIn', data: { session: id, person: actor } });
    },

    CheckOut({ session: id }: CheckOut, state, { sessions, leftVotes = [], actor }: Context): Decision<PresenceEvent> {
      if (!findActiveSession(sessions, id)) return refuse(sessionRejections.NoSuchSession());
      if (!isPresent(state)) return refuse(presenceRejections.NotPresent());
      return accept({
        type: 'CheckedOut',
        data: { session: id, person: actor, ...(leftVotes.length > 0 && { leftVotes }) },
      });
    },
  },
});

interface AttendanceContext extends Act {
  readonly session: Session | undefined;
  readonly charter: Charter;
  /** The steward's membership. */
  readonly membership: Membership;
  /** The admissions of the person being marked. */
  readonly admissions: readonly Admission[];
  /** Whether that person is present by their own check-in. */
  readonly hasCheckedIn: boolean;
}

function whyCannotTakeAttendance({ session, charter, membership, now }: AttendanceContext): Rejection | undefined {
  if (!holdsRole(membership, 'steward')) return communityRejections.StewardRequired();
  if (!session || now >= session.endsAt) return sessionRejections.NoSuchSession();
  if (!isInForce(charter) || !allowsRollCall(session.kind, charter)) return presenceRejections.OwnCheckInOnly();
  return now < session.beginsAt ? sessionRejections.SessionNotBegun({ beginsAt: session.beginsAt }) : undefined;
}

/**
 * Decides a steward's attendance marks. Marking someone who is already present (or absent) is not an error, since they
 * may just have checked in or out themselves. At an emergency session presence gives a vote, so a steward can take back
 * a mark there, but never a member's own check-in.
 */
export const attendanceDecider = decider<PresenceEvent, Presence>()({
  ...presence,
  decide: {
    MarkPresent({ session, person }: MarkPresent, state, context: AttendanceContext): Decision<PresenceEvent> {
      const fault = whyCannotTakeAttendance(context);
      if (fault) return refuse(fault);
      if (!isEligibleForNewRolls(context.admissions)) return refuse(presenceRejections.NoVoteHere());
      if (isPresent(state)) return accept();
      if (state.length >= MAX_PRESENCE_CHANGES) return refuse(presenceRejections.CameTooOften());
      return accept({ type: 'MarkedPresent', data: { session, person, by: context.actor } });
    },

    MarkAbsent({ session, person }: MarkAbsent, state, context: AttendanceContext): Decision<PresenceEvent> {
      const fault = whyCannotTakeAttendance(context);
      if (fault) return refuse(fault);
      if (context.session?.kind === 'emergency' && context.hasCheckedIn)
        return refuse(presenceRejections.CheckedInThemselves());
      return isPresent(state)
        ? accept({ type: 'MarkedAbsent', data: { session, person, by: context.actor } })
        : accept();
    },
  },
});
