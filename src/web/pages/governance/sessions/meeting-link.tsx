import { seesDecision } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';

/** A public proposal can be decided at a meeting that is private. */
export const MeetingLink = ({ visit, meeting }: { readonly visit: Visit; readonly meeting: SessionRow }) =>
  seesDecision(visit.viewer, meeting.key) ? (
    <a href={visit.to(`/sessions/${meeting.key}`)}>{meeting.title}</a>
  ) : (
    <span>{visit.words.sessions.unseenMeeting}</span>
  );
