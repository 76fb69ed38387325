import type { Registered } from '#runtime';
import { apologyEvents } from './apology.ts';
import { minutesEvents } from './minutes/minutes.events.ts';
import { minutesInquiry } from './minutes/minutes.inquiry.ts';
import { presenceEvents } from '../voting/presence.ts';
import { followingSessionProcess } from './schedule.ts';
import { sessionEvents } from './session.events.ts';
import { sessionEndProcess } from './session.ts';
import { sessionsView } from './sessions.view.ts';

export const sessionsRegistry: Registered = {
  events: [sessionEvents, minutesEvents, presenceEvents, apologyEvents],
  views: [sessionsView],
  processes: [sessionEndProcess, followingSessionProcess],
  inquiries: [minutesInquiry],
};
