import type { Registered } from '#runtime';
import { canvassEndProcess } from './canvass.process.ts';
import { claimEvents } from './claim.ts';
import { markEvents } from './marking.ts';
import { objectionEvents } from './objections.ts';
import { pollingEvents } from './polling.events.ts';
import { pollingView } from './polling.view.ts';
import { provisionalEvents } from './provisional.ts';

export * from './canvass.process.ts';
export * from './canvass.ts';
export * from './claim.ts';
export * from './marking.ts';
export * from './objections.ts';
export * from './papers.ts';
export * from './polling.events.ts';
export * from './polling.queries.ts';
export * from './polling.rejections.ts';
export * from './polling.ts';
export * from './polling.view.ts';
export * from './provisional-count.ts';
export * from './provisional.ts';

export const pollingRegistry: Registered = {
  events: [pollingEvents, markEvents, provisionalEvents, claimEvents, objectionEvents],
  views: [pollingView],
  processes: [canvassEndProcess],
};
