// The events, views and processes that polling adds to the registry.
import { canvassEndProcess } from './canvass.process.ts';
import { claimEvents } from './claim.ts';
import { markEvents } from './marking.ts';
import { objectionEvents } from './objections.ts';
import { pollingEvents } from './polling.events.ts';
import { pollingView } from './polling.view.ts';
import { provisionalEvents } from './provisional.ts';

export const votingOnPaperEvents = [
  pollingEvents,
  markEvents,
  provisionalEvents,
  claimEvents,
  objectionEvents,
] as const;
export const pollingViews = [pollingView] as const;
export const pollingProcesses = [canvassEndProcess] as const;
