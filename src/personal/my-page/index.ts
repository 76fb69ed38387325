// My page: what needs a person's attention, and what was done in their name.
export * from './calendar-address.ts';
export * from './upcoming-deadlines.ts';
export * from './my-page.ts';
export * from './receipt-check.ts';
export * from './receipt.ts';
export * from './task-source.service.ts';
export * from './tasks.ts';
