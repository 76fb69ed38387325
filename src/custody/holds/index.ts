import type { Registered } from '#runtime';
import { holdsView } from './holds.view.ts';

export * from './holds.queries.ts';
export { holdsView } from './holds.view.ts';

export const holdsRegistry: Registered = { views: [holdsView] };
