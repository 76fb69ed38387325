// The events of a browser that several people share. Each has an ordinary sign-in there, which only their PIN opens.
import { describeEvents, type Event, type Instant } from '#kernel';
import type { PersonId } from '../directory/person.ts';
import { signInStream } from '../people/sign-in.ts';

export const phoneStream = (phone: string): string => `phone-${phone}`;

export interface OnPhone {
  readonly phone: string;
  readonly person: PersonId;
  readonly signIn: string;
  /** The id that the sign-in is recorded under. After a relinking, that can be the person's new identity. */
  readonly signedInAs: string;
}

/** These also reach the stream of the person's sign-ins. */
export type SharingEvent =
  | Event<'PhoneShared', OnPhone & { readonly pinHash: string; readonly isOwner: boolean }>
  | Event<'PhoneOwnerChanged', OnPhone & { readonly isOwner: boolean }>
  /** The last person left on the phone has an ordinary sign-in there again. */
  | Event<'PhoneSharingEnded', OnPhone>;

export type PhoneEvent =
  | SharingEvent
  | Event<'PhoneUnlocked', OnPhone & { readonly unlock: string }>
  | Event<'PhoneLocked', OnPhone>
  | Event<'PinChanged', OnPhone & { readonly pinHash: string }>
  | Event<
      'WrongPinEntered',
      OnPhone & {
        /** How many in a row. */
        readonly wrongPins: number;
        readonly waitsUntil?: Instant;
      }
    >;

const visibility = ({ person }: OnPhone) => [{ person }];
const touches = ({ signedInAs }: OnPhone) => [signInStream(signedInAs)];

export const phoneEvents = describeEvents<PhoneEvent>({
  PhoneShared: { wire: 'community.phone-shared.v1', isBookkeeping: true, visibility, touches, withheld: ['pinHash'] },
  PhoneOwnerChanged: { wire: 'community.phone-owner-changed.v1', isBookkeeping: true, visibility, touches },
  PhoneSharingEnded: { wire: 'community.phone-sharing-ended.v1', isBookkeeping: true, visibility, touches },
  PhoneUnlocked: { wire: 'community.phone-unlocked.v1', isBookkeeping: true, visibility },
  PhoneLocked: { wire: 'community.phone-locked.v1', isBookkeeping: true, visibility },
  PinChanged: { wire: 'community.pin-changed.v1', isBookkeeping: true, visibility, withheld: ['pinHash'] },
  WrongPinEntered: {
    wire: 'community.wrong-pin-entered.v1',
    visibility: ({ person }) => [{ role: 'steward' }, { person }],
  },
});
