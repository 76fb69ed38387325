// My page: what waits for a person, and what was done in its name.
export * from './calendar-address.ts';
export * from './clocks.ts';
export * from './my-page.ts';
export * from './receipt-check.ts';
export * from './receipt.ts';
export * from './task-source.service.ts';
export * from './tasks.ts';
