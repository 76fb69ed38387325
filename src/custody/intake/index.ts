import type { Registered } from '#runtime';
import { intakeEvents } from './intake.events.ts';
import { yardView } from './yard.view.ts';

export { yardView };

export const intakeRegistry: Registered = { events: [intakeEvents], views: [yardView] };
