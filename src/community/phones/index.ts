import type { Registered } from '#runtime';
import { phoneEvents } from './phone.events.ts';
import { wrongPinsView } from './wrong-pins.view.ts';

export type { PhoneEvent, SharingEvent } from './phone.events.ts';

export const phonesRegistry: Registered = { events: [phoneEvents], views: [wrongPinsView] };
