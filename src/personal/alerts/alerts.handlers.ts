import { CommandHandler } from '@nestjs/cqrs';
import { signInDecider, signInStream } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles } from '#runtime';
import { RecordDeliveries, TakeAlertRound } from './alert.commands.ts';
import { alertDecider, alertStream } from './alert.ts';
import { DropSubscription, SwitchPushOff, SwitchPushOn } from './subscription.commands.ts';
import { subscriptionDecider, subscriptionStream } from './subscription.ts';

const actorSubscriptionStream = (_: object, { actor }: Act): string => subscriptionStream(actor);

@CommandHandler(SwitchPushOn)
export class SwitchPushOnHandler extends DeciderHandler(subscriptionDecider, SwitchPushOn, {
  stream: actorSubscriptionStream,
  context: (_, load, { actor }) => ({ browsers: load(signInDecider, signInStream(actor)) }),
}) {}

@CommandHandler(SwitchPushOff)
export class SwitchPushOffHandler extends DeciderHandler(subscriptionDecider, SwitchPushOff, {
  stream: actorSubscriptionStream,
}) {}

export const serviceCommands = [
  handles(subscriptionDecider, [DropSubscription], {
    stream: (command) => subscriptionStream((command as DropSubscription).person),
  }),
  handles(alertDecider, [TakeAlertRound, RecordDeliveries], { stream: ({ owed }) => alertStream(owed.alert) }),
];
