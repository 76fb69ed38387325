import type { Registered } from '#runtime';
import { apologyEvents } from './apology.ts';
import { correctableEvents } from './corrected.events.ts';
import { minutesInquiry } from './minutes/minutes.inquiry.ts';
import { presenceEvents } from '../voting/presence.ts';
import { followingSessionProcess } from './schedule.ts';
import { sessionEndProcess } from './session.ts';
import { sessionsView } from './sessions.view.ts';

export const sessionsRegistry: Registered = {
  events: [correctableEvents, presenceEvents, apologyEvents],
  views: [sessionsView],
  processes: [sessionEndProcess, followingSessionProcess],
  inquiries: [minutesInquiry],
};
