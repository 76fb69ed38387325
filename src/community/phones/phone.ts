// A shared phone's state: who has a PIN on it, and who has unlocked it.
import { ignoreUnknown, type Fold, type Instant, type Recorded } from '#kernel';
import { isLinked, person, personStream, resolvePersonOfIdentity, type PersonId } from '../directory/person.ts';
import type { LoadNow } from '../directory/viewer.ts';
import { signInDecider, signInStream, type Device } from '../people/sign-in.ts';
import type { OnPhone, PhoneEvent } from './phone.events.ts';

interface Pin extends Omit<OnPhone, 'person'> {
  readonly pinHash: string;
  readonly wrongPins: number;
  readonly waitsUntil?: Instant | undefined;
  /** The log position at which this PIN was last set or checked. */
  readonly pinRound: number;
}

export interface Phone {
  /** Includes those of sign-ins that have ended since. */
  readonly pins: readonly Pin[];
  readonly unlocked?: { readonly signIn: string; readonly unlock: string };
}

function evolve(state: Phone, event: Recorded<PhoneEvent>): Phone {
  const pinRound = event.position;
  const changePin = (change: Partial<Pin>) =>
    state.pins.map((pin) => (pin.signIn === event.data.signIn ? { ...pin, ...change, pinRound } : pin));
  switch (event.type) {
    case 'PhoneShared': {
      const { phone, signIn, signedInAs, pinHash } = event.data;
      const others = state.pins.filter((pin) => pin.signIn !== signIn);
      return { pins: [...others, { phone, signIn, signedInAs, pinHash, wrongPins: 0, pinRound }] };
    }
    case 'PhoneUnlocked': {
      const { signIn, unlock } = event.data;
      return { pins: changePin({ wrongPins: 0, waitsUntil: undefined }), unlocked: { signIn, unlock } };
    }
    case 'PhoneLocked':
      return { pins: state.pins };
    case 'PinChanged':
      return { ...state, pins: changePin({ pinHash: event.data.pinHash }) };
    case 'WrongPinEntered':
      return { ...state, pins: changePin({ wrongPins: event.data.wrongPins, waitsUntil: event.data.waitsUntil }) };
    case 'PhoneOwnerChanged':
      return state;
    case 'PhoneSharingEnded':
      // The PIN stays, or a lost response would leave its person with a cookie that opens nothing.
      return { pins: changePin({ wrongPins: 0, waitsUntil: undefined }) };
    default:
      return ignoreUnknown(state, event);
  }
}

export const phoneFold: Fold<PhoneEvent, Phone> = { name: 'phone', initial: { pins: [] }, evolve };

export interface WorkingSignIn {
  readonly device: Device;
  readonly person: PersonId;
  readonly claims?: PersonId;
}

/** Undefined once the sign-in has ended or expired, its identity was replaced, or its claim came to nothing. */
export function loadWorkingSignIn(
  { signIn, signedInAs }: Pick<OnPhone, 'signIn' | 'signedInAs'>,
  load: LoadNow,
  now: Instant,
): WorkingSignIn | undefined {
  const device = load(signInDecider, signInStream(signedInAs)).devices.find((one) => one.signIn === signIn);
  const id = device && now < device.expiresAt ? resolvePersonOfIdentity(device.identity, load) : undefined;
  if (!device || id === undefined) return undefined;
  const own = load(person, personStream(id));
  if (isLinked(own) || !own.claims) return { device, person: id };
  const { relinking } = load(person, personStream(own.claims.person));
  if (relinking?.relinking !== own.claims.relinking) return undefined;
  const isPending = relinking.confirmed ? relinking.confirmed.identity === id : now < relinking.expiresAt;
  return isPending ? { device, person: id, claims: own.claims.person } : undefined;
}

export interface Sharer extends Pin, WorkingSignIn {
  readonly isOwner: boolean;
}

/** The people who can use the phone now, in the order in which they were added. */
export const loadSharers = ({ pins }: Phone, load: LoadNow, now: Instant): readonly Sharer[] =>
  pins.flatMap((pin) => {
    const working = loadWorkingSignIn(pin, load, now);
    const { phone = pin.phone, isOwner = false } = working?.device.shared ?? {};
    return working && phone === pin.phone ? { ...pin, ...working, isOwner } : [];
  });
