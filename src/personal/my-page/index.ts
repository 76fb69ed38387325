import type { Registered } from '#runtime';
import { calendarAddressEvents } from './calendar-address.ts';
import { calendarAddressesView } from './calendar-addresses.view.ts';

export * from './calendar-address.ts';
export * from './calendar-addresses.view.ts';
export * from './my-page.ts';
export * from './receipt-check.ts';
export * from './receipt.ts';
export * from './task.ts';
export * from './upcoming-deadlines.ts';

export const myPageRegistry: Registered = { events: [calendarAddressEvents], views: [calendarAddressesView] };
