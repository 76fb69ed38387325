// The streams that each command on subscriptions and alerts reads and writes.
import { CommandHandler } from '@nestjs/cqrs';
import { signIns, signInStream } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type CommandBinding } from '#runtime';
import { RecordDeliveries, TakeAlertRound } from './alert.commands.ts';
import { alertStream, sending } from './alert.ts';
import { DropSubscription, SwitchPushOff, SwitchPushOn } from './subscription.commands.ts';
import { subscribing, subscriptionStream } from './subscription.ts';

const stream = (_: object, { actor }: Act): string => subscriptionStream(actor);

@CommandHandler(SwitchPushOn)
export class SwitchPushOnHandler extends DeciderHandler(subscribing, SwitchPushOn, {
  stream,
  context: (_, load, { actor }) => ({ browsers: load(signIns, signInStream(actor)) }),
}) {}

@CommandHandler(SwitchPushOff)
export class SwitchPushOffHandler extends DeciderHandler(subscribing, SwitchPushOff, { stream }) {}

export const alertBindings: readonly CommandBinding[] = [
  handles(subscribing, [DropSubscription], {
    stream: (command) => subscriptionStream((command as DropSubscription).person),
  }),
  handles(sending, [TakeAlertRound, RecordDeliveries], { stream: ({ owed }) => alertStream(owed.alert) }),
];
