// Custody: materials, lots, and their transfers between parties.
export * from './containers/index.ts';
export * from './corrections/index.ts';
export * from './counts/index.ts';
export * from './enforcement/index.ts';
export * from './handovers/index.ts';
export * from './heaps/index.ts';
export * from './holds/index.ts';
export * from './intake/index.ts';
export * from './ledger/index.ts';
export * from './limits/index.ts';
export * from './lots/index.ts';
export * from './movements/index.ts';
export * from './names/index.ts';
export * from './runs/index.ts';
export * from './sales/index.ts';
export * from './tickets/index.ts';
export * from './trust/index.ts';
