// Registers the events, view and processes of cases, for worker threads.
import type { Registered } from '#runtime';
import { caseEvents } from './case.events.ts';
import { caseDeadlineProcess, caseDrawProcess } from './case.process.ts';
import { casesView } from './cases.view.ts';

export const casesRegistry: Registered = {
  events: [caseEvents],
  views: [casesView],
  processes: [caseDrawProcess, caseDeadlineProcess],
  inquiries: [],
};
