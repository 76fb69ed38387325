// Marks the commands that an unlocked shared phone is not enough for. `Commands.run` applies the mark on every route.
import 'reflect-metadata';

const PIN_RULE = 'biolithic:pin-rule';

/** On a shared phone, the request must carry the sender's PIN. */
export const NeedsPin = (): ClassDecorator => Reflect.metadata(PIN_RULE, 'always');

/** On a shared phone, a ballot locks the phone, and needs the PIN if the voter's own stream already has an event. */
export const LocksPhone = (): ClassDecorator => Reflect.metadata(PIN_RULE, 'ballot');

export const pinRuleOf = (command: object): 'always' | 'ballot' | undefined =>
  Reflect.getMetadata(PIN_RULE, command.constructor);
