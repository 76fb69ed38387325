// The forms for changing a session's time or place, and for ending its series.
import { after } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { lineKind, eitherOrKind } from '#web/command-form/fields.tsx';
import { describeNotice } from '../room/room.ts';
import { MoveSession, StopRepeating } from '#governance/sessions/session.commands.ts';
import { loadSession } from './subject.ts';

/** Asked only of a session that repeats, which is when `initial` is set. */
export const whichMeetingsKind = eitherOrKind(({ sessions: { move } }) => [move.one, move.all]);

export const moveForm = commandForm(MoveSession, {
  path: 'sessions/:session/move',
  subject: async (visit) => ({
    ...(await loadSession(visit)),
    details: visit.community?.rules.roomVotes && <p>{visit.words.room.needsNotice(describeNotice(visit))}</p>,
  }),
  text: (words) => words.sessions.move.form,
  lists: { place: lineKind, following: whichMeetingsKind },
  initial: ({ row: { beginsAt, place, series } }) => ({ beginsAt, place, ...(series && { following: false }) }),
  sample: ({ row }, { now }) => ({ beginsAt: after(now, { days: 1 }), place: `${row.place}…` }),
});

export const stopRepeatingForm = commandForm(StopRepeating, {
  path: 'sessions/:session/last',
  subject: loadSession,
  text: (words) => words.sessions.series.stop,
});
