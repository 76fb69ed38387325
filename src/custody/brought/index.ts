import type { Registered } from '#runtime';
import { bringerEvents } from './bringer.ts';
import { broughtView } from './brought.view.ts';

export { broughtView };
export type { LoadRow } from './brought.view.ts';
export type { BroughtSum } from './brought.queries.ts';

export const broughtRegistry: Registered = { events: [bringerEvents], views: [broughtView] };
