import type { Registered } from '#runtime';
import { barrierEndProcess } from './barrier.ts';
import { mandatesView } from './mandates.view.ts';
import { minutesInquiry } from './minutes.ts';
import { presenceEvents } from './presence.ts';
import { sessionEvents } from './session.events.ts';
import { sessionEndProcess } from './session.ts';
import { sessionsView } from './sessions.view.ts';

export * from './attendance.ts';
export * from './barrier-order.ts';
export * from './barrier.ts';
export * from './emergency-vote.ts';
export * from './limits.ts';
export * from './mandates.view.ts';
export * from './minutes.ts';
export * from './possible.ts';
export * from './presence.rows.ts';
export * from './presence.ts';
export {
  renderAgenda,
  describeMinutedEvent,
  renderMinutes,
  describeVoteResult,
  tellersIn,
  type SessionDocument,
} from './record.ts';
export * from './session.deadlines.ts';
export * from './session.events.ts';
export * from './session.rejections.ts';
export * from './session.ts';
export * from './sessions.queries.ts';
export * from './sessions.view.ts';

export const sessionsRegistry: Registered = {
  events: [sessionEvents, presenceEvents],
  views: [mandatesView, sessionsView],
  processes: [barrierEndProcess, sessionEndProcess],
  inquiries: [minutesInquiry],
};
