// What worker threads need for watching outside parties.
import type { Registered } from '#runtime';
import { attemptReportEvents } from './report.ts';
import { siphoningView } from './siphoning.view.ts';

export const siphoningRegistry: Registered = {
  events: [attemptReportEvents],
  views: [siphoningView],
  processes: [],
  inquiries: [],
};
