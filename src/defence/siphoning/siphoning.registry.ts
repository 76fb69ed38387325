// Registers the siphoning events and view, for worker threads.
import type { Registered } from '#runtime';
import { attemptReportEvents } from './report.ts';
import { siphoningView } from './siphoning.view.ts';

export const siphoningRegistry: Registered = {
  events: [attemptReportEvents],
  views: [siphoningView],
  processes: [],
  inquiries: [],
};
