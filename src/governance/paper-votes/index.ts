import type { Registered } from '#runtime';
import { canvassEndProcess } from './canvass.process.ts';
import { claimEvents } from './claim.ts';
import { markEvents } from '../voting/paper-mark.ts';
import { objectionEvents } from './objections.ts';
import { pollingEvents } from './paper-votes.events.ts';
import { pollingView } from './paper-votes.view.ts';
import { provisionalEvents } from './provisional.ts';

export const paperVotesRegistry: Registered = {
  events: [pollingEvents, markEvents, provisionalEvents, claimEvents, objectionEvents],
  views: [pollingView],
  processes: [canvassEndProcess],
};
