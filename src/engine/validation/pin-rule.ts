// Marks the commands that an unlocked shared phone is not enough for. `Commands.run` applies the mark on every route.
import 'reflect-metadata';

/** What the page that asks for the PIN says it is for. */
export type PinPurpose = 'ballot' | 'access' | 'endAccess' | 'calendar' | 'signOut' | 'resign' | 'erase' | 'settings';

const PIN_RULE = 'biolithic:pin-rule';

/** On a shared phone, the request must carry the sender's PIN. */
export const NeedsPin = (purpose: PinPurpose): ClassDecorator => Reflect.metadata(PIN_RULE, purpose);

/** On a shared phone, a ballot locks the phone, and needs the PIN if the voter's own stream already has an event. */
export const LocksPhone = (): ClassDecorator => Reflect.metadata(PIN_RULE, 'locks');

export const pinRuleOf = (command: object): PinPurpose | 'locks' | undefined =>
  Reflect.getMetadata(PIN_RULE, command.constructor);
