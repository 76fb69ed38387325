import type { Registered } from '#runtime';
import { ledgerView } from './ledger.view.ts';
import { returnsUpgrade } from './returns.upgrade.ts';

export * from './check.ts';
export * from './entries.ts';
export * from './equation.ts';
export * from './figures.queries.ts';
export * from './figures.ts';
export * from './ledger.view.ts';
export { isBetween, listRejectsWithTimes, sumBetween, type Moments } from './moments.queries.ts';
export { listStockChanges, type MovementRow } from './movements.queries.ts';
export { isOfOpeningStock } from './opening.rows.ts';
export * from './timing.ts';

export const ledgerRegistry: Registered = { views: [ledgerView], upgrades: [returnsUpgrade] };
export { countsReturnsTwice } from './undoing.rows.ts';
