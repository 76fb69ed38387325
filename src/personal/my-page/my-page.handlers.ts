// Handlers for the commands on a person's calendar addresses.
import { handles, type CommandBinding } from '#runtime';
import { GiveCalendarAddress, RevokeCalendarAddress } from './calendar-address.commands.ts';
import { calendarAddressDecider, calendarCode, calendarStream, CALENDAR_KEY } from './calendar-address.ts';

export const myPageBindings: readonly CommandBinding[] = [
  handles(calendarAddressDecider, [GiveCalendarAddress, RevokeCalendarAddress], {
    stream: (_, { actor }) => calendarStream(actor),
    context: (_, load) => ({ codeOf: (address) => calendarCode(load.key(CALENDAR_KEY), address) }),
  }),
];
