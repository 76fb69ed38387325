import type { Registered } from '#runtime';
import { barrierEndProcess } from './barrier.ts';
import { mandatesView } from './mandates.view.ts';
import { minutesInquiry } from './minutes.ts';
import { presenceEvents } from '../voting/presence.ts';
import { sessionEvents } from './session.events.ts';
import { sessionEndProcess } from './session.ts';
import { sessionsView } from './sessions.view.ts';

export const sessionsRegistry: Registered = {
  events: [sessionEvents, presenceEvents],
  views: [mandatesView, sessionsView],
  processes: [barrierEndProcess, sessionEndProcess],
  inquiries: [minutesInquiry],
};
