// A person's push subscriptions, one per device. They are stored encrypted, because anyone who knows a subscription can
// send notifications to that phone.
import { signInRejections, type SignIns } from '#community';
import {
  accept,
  decider,
  defined,
  defineRejections,
  describeEvents,
  refuse,
  type Act,
  type Decision,
  type Event,
} from '#kernel';
import type { Language } from '#messages';
import type { Encrypted } from '#runtime';
import type { DropSubscription, SwitchPushOff, SwitchPushOn } from './subscription.commands.ts';

export const subscriptionStream = (person: string): string => `push-${person}`;

export interface Subscription {
  readonly subscription: string;
  readonly endpoint: Encrypted;
  readonly p256dh: Encrypted;
  readonly auth: Encrypted;
  readonly signIn?: string;
  readonly language?: Language;
}

export type SubscriptionEvent =
  | Event<'PushSwitchedOn', Subscription & { readonly person: string }>
  /** `isGone` is set when the push service reported that the subscription no longer exists. */
  | Event<'PushSwitchedOff', { readonly person: string; readonly subscription: string; readonly isGone?: true }>;

const visibleToOwner = ({ person }: { readonly person: string }) => [{ person }];

export const subscriptionEvents = describeEvents<SubscriptionEvent>({
  PushSwitchedOn: { wire: 'alerts.push-switched-on.v1', visibility: visibleToOwner },
  PushSwitchedOff: { wire: 'alerts.push-switched-off.v1', visibility: visibleToOwner },
});

const subscriptionRejections = defineRejections({
  TooManyAlertDevices: [409, 'you already get alerts on ten devices', 'Switch them off on one of those first.'],
  AlertsAlreadyOff: [404, 'alerts are already off on that device', 'You do not need to do anything else.'],
});

const MAX_DEVICES = 10;

type Subscriptions = readonly Pick<Subscription, 'subscription' | 'signIn'>[];

function decideSwitchOff(held: Subscriptions, data: Extract<SubscriptionEvent, { type: 'PushSwitchedOff' }>['data']) {
  if (!held.some(({ subscription }) => subscription === data.subscription))
    return refuse(subscriptionRejections.AlertsAlreadyOff());
  return accept<SubscriptionEvent>({ type: 'PushSwitchedOff', data });
}

export const subscriptionDecider = decider<SubscriptionEvent, Subscriptions>()({
  name: 'push-subscriptions',
  initial: [],
  decide: {
    SwitchPushOn(
      { endpoint, p256dh, auth, signIn, language }: SwitchPushOn,
      held,
      { actor: person, newId, browsers }: { readonly browsers: SignIns } & Act,
    ): Decision<SubscriptionEvent> {
      const isSignedIn = (id: string | undefined) =>
        id === undefined || browsers.devices.some((one) => one.signIn === id);
      if (!isSignedIn(signIn)) return refuse(signInRejections.NotSignedIn());
      const replaced = held.filter((one) => signIn !== undefined && one.signIn === signIn);
      // Count only the subscriptions of browsers that are still signed in. Signing out ends a subscription, but writes
      // no event to this stream.
      if (held.filter((one) => isSignedIn(one.signIn)).length - replaced.length >= MAX_DEVICES)
        return refuse(subscriptionRejections.TooManyAlertDevices());
      return accept<SubscriptionEvent>(
        ...replaced.map(({ subscription }) => ({ type: 'PushSwitchedOff' as const, data: { person, subscription } })),
        {
          type: 'PushSwitchedOn',
          data: { person, subscription: newId(), endpoint, p256dh, auth, ...defined({ signIn, language }) },
        },
      );
    },

    SwitchPushOff: ({ subscription }: SwitchPushOff, held, { actor }: Act) =>
      decideSwitchOff(held, { person: actor, subscription }),

    DropSubscription: ({ person, subscription }: DropSubscription, held) =>
      decideSwitchOff(held, { person, subscription, isGone: true }),
  },
  evolve: (held, { type, data }) =>
    type === 'PushSwitchedOn'
      ? [...held, { subscription: data.subscription, ...defined({ signIn: data.signIn }) }]
      : held.filter(({ subscription }) => subscription !== data.subscription),
});
