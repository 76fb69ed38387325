// Decides who is added to a shared phone, and whether a PIN unlocks it.
import { accept, after, decider, defineRejections, isSameCode, refuse, type Act, type Decision } from '#kernel';
import { signInRejections } from '../people/sign-in.ts';
import type { ChangePhoneOwner, ChangePin, EnterPin, LockPhone, SharePhone } from './phone.commands.ts';
import type { OnPhone, PhoneEvent } from './phone.events.ts';
import { phoneFold, type Phone, type Sharer, type WorkingSignIn } from './phone.ts';

export const MAX_SHARERS = 30;
const FREE_TRIES = 5;
const LONGEST_WAIT_MINUTES = 60;

export const phoneRejections = defineRejections({
  PhoneFull: [409, 'thirty people already share this phone', 'Use another phone, or ask somebody to sign out here.'],
  AlreadyOnPhone: [409, 'you already have a PIN on a shared phone', 'Choose your name on that phone, and enter it.'],
  PhoneHasOwner: [409, 'this phone already has an owner', 'They have to give that up first.'],
  PinNotChecked: [409, 'this PIN was not checked', 'It was sent twice, or too soon after a wrong one. Enter it again.'],
});

interface PhoneContext {
  readonly sharers: readonly Sharer[];
  /** For `SharePhone`, the sign-in to add. */
  readonly added: WorkingSignIn | undefined;
}

type Context = PhoneContext & Act;

function withSharer(
  { phone, signIn }: Pick<OnPhone, 'phone' | 'signIn'>,
  { sharers }: Context,
  decide: (data: OnPhone, sharer: Sharer) => Decision<PhoneEvent>,
): Decision<PhoneEvent> {
  const sharer = sharers.find((one) => one.signIn === signIn);
  if (!sharer) return refuse(signInRejections.NotSignedIn());
  return decide({ phone, person: sharer.person, signIn, signedInAs: sharer.signedInAs }, sharer);
}

function toWrongPinEvent(data: OnPhone, wrongPins: number, { now }: Act): PhoneEvent {
  const minutes = Math.min(2 ** (wrongPins - FREE_TRIES), LONGEST_WAIT_MINUTES);
  const wait = wrongPins < FREE_TRIES ? {} : { waitsUntil: after(now, { minutes }) };
  return { type: 'WrongPinEntered', data: { ...data, wrongPins, ...wait } };
}

export const phoneDecider = decider<PhoneEvent, Phone>()({
  ...phoneFold,
  decide: {
    /** The first person hands the phone over locked. Everybody after them starts with it unlocked. */
    SharePhone(
      { phone, signIn, signedInAs, pinHash, isOwner }: SharePhone,
      _state,
      { sharers, added, newId }: Context,
    ) {
      if (!added) return refuse(signInRejections.NotSignedIn());
      if (added.device.shared) return refuse(phoneRejections.AlreadyOnPhone());
      if (sharers.length >= MAX_SHARERS) return refuse(phoneRejections.PhoneFull());
      const data = { phone, person: added.person, signIn, signedInAs };
      const shared: PhoneEvent = { type: 'PhoneShared', data: { ...data, pinHash, isOwner } };
      if (sharers.every((one) => one.signIn === signIn)) return accept(shared);
      return accept<PhoneEvent>(shared, { type: 'PhoneUnlocked', data: { ...data, unlock: newId() } });
    },

    /** A wrong PIN is an event in the phone's own stream. So nobody learns the outcome of a try that was not counted. */
    EnterPin: (command: EnterPin, _state, context: Context) =>
      withSharer(command, context, (data, { pinHash, pinRound, wrongPins, waitsUntil = context.now }) => {
        if (command.pinRound !== pinRound || context.now < waitsUntil) return refuse(phoneRejections.PinNotChecked());
        if (!isSameCode(command.pinHash, pinHash)) return accept(toWrongPinEvent(data, wrongPins + 1, context));
        if (context.sharers.length === 1) return accept({ type: 'PhoneSharingEnded', data });
        return accept({ type: 'PhoneUnlocked', data: { ...data, unlock: context.newId() } });
      }),

    LockPhone({ phone, unlock }: LockPhone, { unlocked }, context: Context) {
      if (unlocked?.unlock !== unlock) return refuse(signInRejections.NotSignedIn());
      return withSharer({ phone, signIn: unlocked.signIn }, context, (data) => accept({ type: 'PhoneLocked', data }));
    },

    ChangePin: (command: ChangePin, _state, context: Context) =>
      withSharer(command, context, (data) =>
        accept({ type: 'PinChanged', data: { ...data, pinHash: command.pinHash } }),
      ),

    ChangePhoneOwner: (command: ChangePhoneOwner, _state, context: Context) =>
      withSharer(command, context, (data, sharer) =>
        context.sharers.some((one) => one.isOwner && one !== sharer)
          ? refuse(phoneRejections.PhoneHasOwner())
          : accept({ type: 'PhoneOwnerChanged', data: { ...data, isOwner: command.isOwner } }),
      ),
  },
});
