import { CommandHandler } from '@nestjs/cqrs';
import { person, personStream, signInDecider, signInStream } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type StreamsOf } from '#runtime';
import { RecordDeliveries, TakeAlertRound } from './alert.commands.ts';
import { alertDecider, alertStream } from './alert.ts';
import { DropSubscription, RenewPush, SwitchPushOff, SwitchPushOn } from './subscription.commands.ts';
import { subscriptionDecider, subscriptionStream } from './subscription.ts';

const actorSubscriptionStream = (_: object, { actor }: Act): string => subscriptionStream(actor);

const browserStreams: StreamsOf<typeof subscriptionDecider> = {
  stream: actorSubscriptionStream,
  context(_, load, { actor }) {
    const own = load(signInDecider, signInStream(actor));
    // The device with which somebody was let back in is signed in under their new identity.
    const { identity } = load(person, personStream(actor));
    const relinked = identity === undefined ? [] : load(signInDecider, signInStream(identity)).devices;
    return { browsers: { ...own, devices: [...own.devices, ...relinked] } };
  },
};

@CommandHandler(SwitchPushOn)
export class SwitchPushOnHandler extends DeciderHandler(subscriptionDecider, SwitchPushOn, browserStreams) {}

@CommandHandler(RenewPush)
export class RenewPushHandler extends DeciderHandler(subscriptionDecider, RenewPush, browserStreams) {}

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
