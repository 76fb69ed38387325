// The events, views and processes of sessions and mandates, for both the registry and the module.
import { concludeShowOfHandsProcess } from '../show-of-hands/show-of-hands.ts';
import { barrierEndProcess } from './barrier.ts';
import { mandatesView } from './mandates.view.ts';
import { presenceEvents } from './presence.ts';
import { sessionEvents } from './session.events.ts';
import { sessionEndProcess } from './session.ts';
import { sessionsView } from './sessions.view.ts';

export const councilEvents = [sessionEvents, presenceEvents] as const;

export const sessionViews = [mandatesView, sessionsView] as const;

export const sessionProcesses = [barrierEndProcess, sessionEndProcess, concludeShowOfHandsProcess] as const;
