// A person's push subscriptions, one per device. They are stored encrypted, because anyone who knows a subscription can
// send notifications to that phone.
import { signInRejections, type SignIns } from '#community';
import {
  accept,
  decider,
  defined,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
} from '#kernel';
import type { Language } from '#messages';
import type { Encrypted } from '#runtime';
import type { DropSubscription, RenewPush, SwitchPushOff, SwitchPushOn } from './subscription.commands.ts';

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
  AlertsForOwnerOnly: [
    403,
    'only its owner gets alerts on a shared phone',
    'Use a device of your own, or add an email address.',
  ],
  AlertsAlreadyOff: [404, 'alerts are already off on that device', 'You do not need to do anything else.'],
});

const MAX_DEVICES = 10;

/** A browser's subscription stays here when it is gone, so that the browser can renew it. */
type Held = Pick<Subscription, 'subscription' | 'signIn' | 'language'> & { readonly isGone?: true };
type Subscriptions = readonly Held[];
type BrowserContext = Act & { readonly browsers: SignIns };

function decideSwitchOn(
  { endpoint, p256dh, auth, signIn, language }: SwitchPushOn,
  held: Subscriptions,
  { actor: person, newId, browsers }: BrowserContext,
): Decision<SubscriptionEvent> {
  const isSignedIn = (id: string | undefined) => id === undefined || browsers.devices.some((one) => one.signIn === id);
  if (!isSignedIn(signIn)) return refuse(signInRejections.NotSignedIn());
  if (browsers.devices.some((one) => one.signIn === signIn && one.shared?.isOwner === false))
    return refuse(subscriptionRejections.AlertsForOwnerOnly());
  // Count only the subscriptions of browsers that are still signed in. Signing out ends a subscription, but writes no
  // event to this stream.
  const live = held.filter((one) => !one.isGone && isSignedIn(one.signIn));
  const replaced = live.filter((one) => signIn !== undefined && one.signIn === signIn);
  if (live.length - replaced.length >= MAX_DEVICES) return refuse(subscriptionRejections.TooManyAlertDevices());
  return accept<SubscriptionEvent>(
    ...replaced.map(({ subscription }) => ({ type: 'PushSwitchedOff' as const, data: { person, subscription } })),
    {
      type: 'PushSwitchedOn',
      data: { person, subscription: newId(), endpoint, p256dh, auth, ...defined({ signIn, language }) },
    },
  );
}

function decideSwitchOff(held: Subscriptions, data: Extract<SubscriptionEvent, { type: 'PushSwitchedOff' }>['data']) {
  if (!held.some(({ subscription, isGone }) => subscription === data.subscription && !isGone))
    return refuse(subscriptionRejections.AlertsAlreadyOff());
  return accept<SubscriptionEvent>({ type: 'PushSwitchedOff', data });
}

export const subscriptionDecider = decider<SubscriptionEvent, Subscriptions>()({
  name: 'push-subscriptions',
  initial: [],
  decide: {
    SwitchPushOn: decideSwitchOn,

    /** Browsers renew without asking anybody, so this never switches on alerts that the person has switched off. */
    RenewPush({ endpoint, p256dh, auth, signIn }: RenewPush, held, context: BrowserContext) {
      const before = held.find((one) => one.signIn === signIn);
      if (!before) return refuse(subscriptionRejections.AlertsAlreadyOff());
      return decideSwitchOn(
        { endpoint, p256dh, auth, signIn, ...defined({ language: before.language }) },
        held,
        context,
      );
    },

    SwitchPushOff: ({ subscription }: SwitchPushOff, held, { actor }: Act) =>
      decideSwitchOff(held, { person: actor, subscription }),

    DropSubscription: ({ person, subscription }: DropSubscription, held) =>
      decideSwitchOff(held, { person, subscription, isGone: true }),
  },
  evolve(held, { type, data }) {
    if (type === 'PushSwitchedOn') {
      const { subscription, signIn, language } = data;
      const others = held.filter((one) => signIn === undefined || one.signIn !== signIn);
      return [...others, { subscription, ...defined({ signIn, language }) }];
    }
    if (type !== 'PushSwitchedOff') return ignoreUnknown(held, type);
    return held.flatMap((one) => {
      if (one.subscription !== data.subscription) return one;
      return data.isGone && one.signIn !== undefined ? { ...one, isGone: data.isGone } : [];
    });
  },
});
