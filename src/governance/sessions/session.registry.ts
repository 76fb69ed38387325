// The events, views and processes of sessions and mandates, for both the registry and the module.
import { concludingShowsOfHands } from '../show-of-hands/show-of-hands.ts';
import { barriersEnding } from './barrier.ts';
import { mandatesView } from './mandates.view.ts';
import { presenceEvents } from './present.ts';
import { sessionEvents } from './session.events.ts';
import { sessionsEnding } from './session.ts';
import { sessionsView } from './sessions.view.ts';

export const councilEvents = [sessionEvents, presenceEvents] as const;

export const sessionViews = [mandatesView, sessionsView] as const;

export const sessionProcesses = [barriersEnding, sessionsEnding, concludingShowsOfHands] as const;
