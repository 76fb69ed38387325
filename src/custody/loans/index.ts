import type { Registered } from '#runtime';
import { loansView } from './loans.view.ts';

export { borrowerOf } from './loan.ts';
export * from './loans.queries.ts';
export { loansView };

export const loansRegistry: Registered = { views: [loansView] };
