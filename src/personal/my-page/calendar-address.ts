// Secret URLs for a person's calendar, needed because calendar apps cannot send a token. Each URL can be revoked
// separately. Only a hash of its code is stored.
import { hashSecretCode, deriveInvitationCode } from '#community';
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Event,
  type Recorded,
} from '#kernel';
import type { Encrypted } from '#runtime';
import type { GiveCalendarAddress, RevokeCalendarAddress } from './calendar-address.commands.ts';

export const calendarStream = (person: string): string => `calendar-${person}`;

export type CalendarAddressEvent =
  /** `label` is the person's own note of what the address is for. */
  | Event<
      'CalendarAddressGiven',
      { readonly person: string; readonly address: string; readonly codeHash: string; readonly label?: Encrypted }
    >
  | Event<'CalendarAddressRevoked', { readonly person: string; readonly address: string }>;

const visibleToOwner = ({ person }: { readonly person: string }) => [{ person }];

export const calendarAddressEvents = describeEvents<CalendarAddressEvent>({
  CalendarAddressGiven: { wire: 'my-page.calendar-address-given.v1', visibility: visibleToOwner },
  CalendarAddressRevoked: { wire: 'my-page.calendar-address-revoked.v1', visibility: visibleToOwner },
});

const calendarRejections = defineRejections({
  TooManyCalendarAddresses: [
    409,
    'you have reached the limit of ten calendar addresses',
    'Revoke one before creating another.',
  ],
  NoSuchCalendarAddress: [
    404,
    'this is not one of your active calendar addresses',
    'Reload to see where things stand.',
  ],
});

const MAX_ADDRESSES = 10;

/** The name of the service-wide secret key from which calendar codes are derived. */
export const CALENDAR_KEY = 'calendar';

/**
 * Derives a calendar address's secret code (43 base64url characters) from its id, so that a retried request returns the
 * same code.
 */
export const calendarCode = deriveInvitationCode;

/** Builds the secret last segment of a calendar's URL: `<id>.<code>.ics`. */
export const calendarUrlSegment = (key: Uint8Array, address: string): string =>
  `${address}.${calendarCode(key, address)}.ics`;

interface Context {
  readonly codeOf: (address: string) => string;
}

/** Ids of the addresses in use. */
type Addresses = readonly string[];

export const calendarAddressDecider = decider<CalendarAddressEvent, Addresses>()({
  name: 'calendar-addresses',
  initial: [],
  decide: {
    GiveCalendarAddress({ label }: GiveCalendarAddress, state, { actor, newId, codeOf }: Context & Act) {
      if (state.length >= MAX_ADDRESSES) return refuse(calendarRejections.TooManyCalendarAddresses());
      const address = newId();
      return accept({
        type: 'CalendarAddressGiven',
        data: {
          person: actor,
          address,
          codeHash: hashSecretCode(codeOf(address)),
          ...(label === undefined ? {} : { label }),
        },
      });
    },

    RevokeCalendarAddress({ address }: RevokeCalendarAddress, state, { actor }: Context & Act) {
      if (!state.includes(address)) return refuse(calendarRejections.NoSuchCalendarAddress());
      return accept({ type: 'CalendarAddressRevoked', data: { person: actor, address } });
    },
  },
  evolve(state: Addresses, { type, data: { address } }: Recorded<CalendarAddressEvent>): Addresses {
    if (type === 'CalendarAddressGiven') return [...state, address];
    return type === 'CalendarAddressRevoked' ? state.filter((one) => one !== address) : ignoreUnknown(state, type);
  },
});
