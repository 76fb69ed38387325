// Rules for moving a session, and for convening the next one of a series. Only the next one ever exists.
import {
  accept,
  decider,
  defined,
  instantOf,
  msOf,
  refuse,
  SYSTEM_ACTOR,
  contentHash,
  type Act,
  type Decision,
} from '#kernel';
import { communityRejections, isInForce, type Charter, hasCouncil } from '#community';
import { commandToRun, process } from '#runtime';
import { sessionRejections } from './rejections.ts';
import { announcedIdOf, followingSession, moveSeries } from './series.ts';
import type { ConveneFollowingSession, MoveSession, StopRepeating } from './session.commands.ts';
import { sessions, type SessionEvent, type Sessions } from './session.events.ts';
import {
  isRejection,
  proposalsAwaitingHands,
  sessionTimesFor,
  withChairedSession,
  type SessionContext,
} from './session.ts';

/** A series stops after this many sessions in a row that nobody attended or opened. */
const MAX_MISSED = 3;

export const scheduleDecider = decider<SessionEvent, Sessions>()({
  ...sessions,
  name: 'scheduling',
  decide: {
    MoveSession(command: MoveSession, state, context: SessionContext): Decision<SessionEvent> {
      const { session: id, place, following } = command;
      const { actor, now, proposals } = context;
      return withChairedSession(state, id, context, (session, { timeZone }) => {
        const { kind, title, series } = session;
        if (kind === 'emergency') return refuse(sessionRejections.EmergencyIsFixed());
        if (now >= session.beginsAt) return refuse(sessionRejections.SessionHasBegun());
        if (proposalsAwaitingHands(id, proposals).undecided) return refuse(sessionRejections.MoveWouldPostponeVote());
        if (following && !series) return refuse(sessionRejections.DoesNotRepeat());
        const endsAt = instantOf(msOf(command.beginsAt) + msOf(session.endsAt) - msOf(session.beginsAt));
        const time = sessionTimesFor({ kind, beginsAt: command.beginsAt, endsAt }, now, now);
        if (isRejection(time)) return refuse(time);
        const moved = following && series ? moveSeries(series, { ...time, place }, timeZone) : undefined;
        const movesSeries = moved && contentHash(moved) !== contentHash(series);
        if (!movesSeries && time.beginsAt === session.beginsAt && place === session.place)
          return refuse(sessionRejections.TimeAndPlaceUnchanged());
        return accept({
          type: 'SessionMoved',
          data: { session: id, by: actor, title, place, ...time, ...(movesSeries && { series: moved }) },
        });
      });
    },

    /** The session itself still takes place. */
    StopRepeating({ session: id }: StopRepeating, state, context: SessionContext): Decision<SessionEvent> {
      return withChairedSession(state, id, context, ({ series }) =>
        series
          ? accept({ type: 'RepeatingStopped', data: { session: id, by: context.actor } })
          : refuse(sessionRejections.DoesNotRepeat()),
      );
    },
  },
});

interface FollowingContext extends Act {
  readonly charter: Charter;
  /** Whether anybody was recorded as present at the session that ended. */
  readonly wasAttended: boolean;
  readonly hasLeft: (person: string) => boolean;
}

export const followingSessionDecider = decider<SessionEvent, Sessions>()({
  ...sessions,
  name: 'following-session',
  decide: {
    ConveneFollowingSession(
      { session: follows }: ConveneFollowingSession,
      { ended = [] },
      { charter, wasAttended, hasLeft, actor, now, newId }: FollowingContext,
    ): Decision<SessionEvent> {
      const last = ended.find(({ session }) => session === follows);
      if (!last?.series || actor !== SYSTEM_ACTOR) return refuse(sessionRejections.DoesNotRepeat());
      if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
      const { kind, by, title, open, wasCalledOff, regularSecretary, council } = last;
      const secretary = regularSecretary && !hasLeft(regularSecretary) ? regularSecretary : undefined;
      // Calling a session off, as over the holidays, shows that somebody still looks after the series.
      const missed = open || wasAttended || wasCalledOff ? 0 : (last.missed ?? 0) + 1;
      if (missed >= MAX_MISSED || (council && !hasCouncil(charter.rules)))
        return accept({ type: 'RepeatingStopped', data: { session: follows } });
      const next = followingSession(last.series, now, charter.timeZone);
      return accept({
        type: 'SessionConvened',
        data: {
          session: newId(),
          kind,
          by,
          title,
          ...next,
          calendarId: announcedIdOf(title, by, next, last.calendarId),
          // What members wanted to discuss is not lost with a session that did not take place.
          agenda: open ? [] : last.agenda.filter((item) => 'words' in item),
          follows,
          ...defined({ secretary, council }),
          ...(missed > 0 && { missed }),
        },
      });
    },
  },
});

const dueIfRepeating = ({ data }: { readonly data: { readonly session: string; readonly repeats?: true } }) =>
  data.repeats && { key: data.session };

export const followingSessionProcess = process<SessionEvent>()({
  name: 'sessions-following',
  version: 1,
  opens: { SessionClosed: dueIfRepeating, SessionCalledOff: dueIfRepeating },
  discharges: { SessionConvened: ({ data }) => data.follows ?? [], RepeatingStopped: ({ data }) => data.session },
  run: ({ key }) => commandToRun<ConveneFollowingSession>('ConveneFollowingSession', { session: key }),
});
