// An alert is sent in rounds. A replica claims a round, then sends to every receiver that has not had the alert yet.
// When the round expires, the next one is due. This retries failed sends, and also takes over from a replica that
// crashed during its round.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Event,
  type Fold,
  type Instant,
} from '#kernel';
import { ENDINGS, type PendingNotice } from '../notices/index.ts';
import type { RecordDeliveries, TakeAlertRound } from './alert.commands.ts';
import { TOPICS } from './webhook-option/index.ts';

export const ALERT_KINDS = [...TOPICS, ...ENDINGS, 'relinking', 'emergency', 'session-off', 'loan-due'] as const;
export type AlertKind = (typeof ALERT_KINDS)[number];

export interface AlertOwed extends PendingNotice {
  readonly kind: AlertKind;
  /** The alert's id, the same in every round and on every replica. Webhooks receive it as `webhook-id`. */
  readonly alert: string;
  /** The key under which the alert was scheduled. It stays due until its first round begins. */
  readonly notice: string;
  /** The number of the round, starting at 1. */
  readonly round: number;
}

export const FAILURES = ['NoDevice', 'Gone', 'NotPublic', 'Refused', 'Unavailable', 'Expired'] as const;
export type Failure = (typeof FAILURES)[number];

/** The result of sending to one receiver. No `cause` means that the alert was accepted. */
export interface SendResult {
  readonly cause?: Failure;
  /** The HTTP status, if the receiver responded with an error. */
  readonly status?: number;
  /** The receiver has asked, with Retry-After, not to be tried again before this time. */
  readonly retryAt?: Instant;
}

export interface Delivery extends SendResult {
  /** Id of a subscription or a webhook, or of a person who has no device. */
  readonly receiver: string;
  readonly person?: string;
  /** The webhook's position in the operator's list. */
  readonly webhook?: number;
}

const MINUTE = 60_000;

/**
 * How many minutes an alert is worth sending, if not 60. An alarm is until its all-clear replaces it, and a borrower's
 * reminder from its morning until the evening.
 */
const LIFETIMES: Readonly<Partial<Record<AlertKind, number>>> = { alarm: 24 * 60, 'loan-due': 12 * 60 };

/** A late siren does harm. */
const WEBHOOK_LIFETIMES: typeof LIFETIMES = { alarm: 15 };

/** The time after which an alert is no longer sent, in ms. */
export function alertExpiryOf({ kind, since }: AlertOwed, to: 'phone' | 'webhook' = 'phone'): number {
  const lifetimes = to === 'webhook' ? WEBHOOK_LIFETIMES : LIFETIMES;
  return msOf(since) + (lifetimes[kind] ?? 60) * MINUTE;
}

const FIRST_ROUND_MS = 15_000;

/**
 * A round's length in ms: 15 seconds at first, doubling each round up to five minutes.
 * @param waitMs how long the receivers have asked to wait. The round ends with that wait, but is no shorter than the first.
 */
export const roundDurationMs = (round: number, waitMs = Infinity): number =>
  Math.min(FIRST_ROUND_MS * 2 ** (round - 1), 5 * MINUTE, Math.max(waitMs, FIRST_ROUND_MS));

export const alertStream = (alert: string): string => `alert-${alert}`;

export type AlertEvent =
  | Event<'AlertRoundTaken', { readonly owed: AlertOwed; readonly until: Instant }>
  | Event<
      'AlertSent',
      Pick<AlertOwed, 'alert' | 'kind' | 'subject'> & {
        /** An incident's place, what was borrowed, or the title of a call for help, a gathering or a meeting. */
        readonly title: string;
        readonly deliveries: readonly Delivery[];
        readonly isLast: boolean;
      }
    >;

export const alertEvents = describeEvents<AlertEvent>({
  AlertRoundTaken: { wire: 'alerts.round-taken.v1', visibility: () => [] },
  // Members can see the delivery of alarms, because they need to know who missed one. Other alerts are hidden, because
  // a vote reminder reveals who has not voted.
  AlertSent: { wire: 'alerts.alert-sent.v1', visibility: ({ kind }) => (kind === 'alarm' ? ['community'] : []) },
});

const alertRejections = defineRejections({
  AlertTakenElsewhere: [
    409,
    'another replica is sending this alert',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

const FINISHED = Number.MAX_SAFE_INTEGER;

/**
 * Lets only one replica claim each round of an alert. Its state is the number of the latest claimed round, or
 * `FINISHED`.
 */
export const alertDecider = decider<AlertEvent, number>()({
  name: 'alerts',
  initial: 0,
  decide: {
    TakeAlertRound({ owed, waitMs }: TakeAlertRound, taken, { now }: Act) {
      if (owed.round <= taken) return refuse(alertRejections.AlertTakenElsewhere());
      const until = instantOf(msOf(now) + roundDurationMs(owed.round, waitMs));
      return accept<AlertEvent>({ type: 'AlertRoundTaken', data: { owed, until } });
    },

    RecordDeliveries: ({ owed: { alert, kind, subject }, title, deliveries, isLast }: RecordDeliveries) =>
      accept<AlertEvent>({
        type: 'AlertSent',
        data: { alert, kind, subject, title, deliveries, isLast },
      }),
  },
  evolve(taken, { type, data }) {
    if (type === 'AlertRoundTaken') return data.owed.round;
    if (type === 'AlertSent') return data.isLast ? FINISHED : taken;
    return ignoreUnknown(taken, type);
  },
});

export interface AlertProgress {
  /** The latest result of each webhook, by its receiver id. */
  readonly webhooks: Readonly<Record<string, SendResult>>;
  readonly hasTriedPeople: boolean;
  /** The receivers that are still to be retried, by their ids, each with its `retryAt` if it has one. */
  readonly retries: ReadonlyMap<string, Instant | undefined>;
}

/** What earlier rounds have achieved. People's devices are too many for a fold, so it keeps only those that failed. */
export const alertProgressFold: Fold<AlertEvent, AlertProgress> = {
  name: 'alert-progress',
  initial: { webhooks: {}, hasTriedPeople: false, retries: new Map() },
  evolve(state, { type, data }) {
    if (type === 'AlertRoundTaken') return state;
    if (type !== 'AlertSent') return ignoreUnknown(state, type);
    const sent = data.deliveries.filter(({ webhook }) => webhook !== undefined);
    const retries = new Map(state.retries);
    for (const { receiver, cause, retryAt } of data.deliveries) {
      if (cause === 'Unavailable') retries.set(receiver, retryAt);
      else retries.delete(receiver);
    }
    return {
      retries,
      webhooks: { ...state.webhooks, ...Object.fromEntries(sent.map((one) => [one.receiver, one])) },
      hasTriedPeople: state.hasTriedPeople || sent.length < data.deliveries.length,
    };
  },
};
