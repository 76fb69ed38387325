import type { Registered } from '#runtime';
import { canvassEndProcess } from './canvass.process.ts';
import { claimEvents } from './claim.ts';
import { markEvents } from './marking.ts';
import { objectionEvents } from './objections.ts';
import { pollingEvents } from './paper-votes.events.ts';
import { pollingView } from './paper-votes.view.ts';
import { provisionalEvents } from './provisional.ts';

export * from './canvass.process.ts';
export * from './canvass.ts';
export * from './claim.ts';
export * from './marking.ts';
export * from './objections.ts';
export * from './papers.ts';
export * from './paper-votes.events.ts';
export * from './paper-votes.queries.ts';
export * from './rejections.ts';
export * from './paper-votes.ts';
export * from './paper-votes.view.ts';
export * from './provisional-count.ts';
export * from './provisional.ts';

export const paperVotesRegistry: Registered = {
  events: [pollingEvents, markEvents, provisionalEvents, claimEvents, objectionEvents],
  views: [pollingView],
  processes: [canvassEndProcess],
};
