// The ledger: tracing, balancing and exporting material flows.
export * from './check.ts';
export * from './entries.ts';
export * from './epcis.ts';
export * from './equation.ts';
export * from './ledger.queries.ts';
export * from './ledger.view.ts';
export * from './timing.ts';
export * from './trace.ts';
