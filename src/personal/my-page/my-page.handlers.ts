import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { GiveCalendarAddress, RevokeCalendarAddress } from './calendar-address.commands.ts';
import { CALENDAR_KEY, calendarAddressDecider, calendarCode, calendarStream } from './calendar-address.ts';

const calendarAddressStreams: StreamsOf<typeof calendarAddressDecider> = {
  stream: (_, { actor }) => calendarStream(actor),
  context: (_, load) => ({ codeOf: (address) => calendarCode(load.key(CALENDAR_KEY), address) }),
};

@CommandHandler(GiveCalendarAddress)
export class GiveCalendarAddressHandler extends DeciderHandler(
  calendarAddressDecider,
  GiveCalendarAddress,
  calendarAddressStreams,
) {}

@CommandHandler(RevokeCalendarAddress)
export class RevokeCalendarAddressHandler extends DeciderHandler(
  calendarAddressDecider,
  RevokeCalendarAddress,
  calendarAddressStreams,
) {}
