// An alert is sent in rounds. A replica takes a round before it sends, and each round goes to whoever is still waiting.
// The next round falls due when this one runs out, which covers retries and a replica that crashes halfway.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Event,
  type Instant,
} from '#kernel';
import type { NoticeOwed } from '../notices/index.ts';
import type { RecordDeliveries, TakeAlertRound } from './alert.commands.ts';
import type { AlertKind } from './webhook-option/index.ts';

export interface AlertOwed extends NoticeOwed {
  readonly kind: AlertKind;
  /** The same in every round and on every replica. Webhooks get it as `webhook-id`. */
  readonly alert: string;
  /** The key of the obligation that the first round settles. */
  readonly notice: string;
  /** From 1. */
  readonly round: number;
}

export const FAILURES = ['NoDevice', 'Gone', 'NotPublic', 'Refused', 'Unavailable', 'Expired'] as const;
export type Failure = (typeof FAILURES)[number];

/** What a receiver answered. Without a `cause`, it took the alert. */
export interface Outcome {
  readonly cause?: Failure;
  /** The HTTP status of a refusal. */
  readonly status?: number;
}

export interface Delivery extends Outcome {
  /** Id of a subscription or a webhook, or of a person who has no device. */
  readonly receiver: string;
  readonly person?: string;
  /** The webhook's number. */
  readonly webhook?: number;
}

const MINUTE = 60_000;

/** A siren that sounds an hour late does harm. */
export const staleAt = ({ kind, since }: AlertOwed): number => msOf(since) + (kind === 'alarm' ? 15 : 60) * MINUTE;

/** 15 seconds, then twice as long each time, up to five minutes. In ms. */
export const lengthOfRound = (round: number): number => Math.min(15_000 * 2 ** (round - 1), 5 * MINUTE);

export const alertStream = (alert: string): string => `alert-${alert}`;

export type AlertEvent =
  | Event<'AlertRoundTaken', { readonly owed: AlertOwed; readonly until: Instant }>
  | Event<
      'AlertSent',
      Pick<AlertOwed, 'alert' | 'kind' | 'subject'> & {
        /** An alarm's place, or a call's title. */
        readonly title: string;
        readonly deliveries: readonly Delivery[];
        readonly isLast: boolean;
      }
    >;

export const alertEvents = describeEvents<AlertEvent>({
  AlertRoundTaken: { wire: 'alerts.round-taken.v1', visibility: () => [] },
  // Members need to know whom an alarm has missed. Who is reminded of a vote has not voted, which is their own business.
  AlertSent: { wire: 'alerts.alert-sent.v1', visibility: ({ kind }) => (kind === 'alarm' ? ['community'] : []) },
});

export const alertRejections = defineRejections({
  AlertTakenElsewhere: [
    409,
    'another replica is sending this alert',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

const FINISHED = Number.MAX_SAFE_INTEGER;

/** The state is the latest round that was taken, or `FINISHED`. */
export const sending = decider<AlertEvent, number>()({
  name: 'alerts',
  initial: 0,
  decide: {
    TakeAlertRound({ owed }: TakeAlertRound, taken, { now }: Act) {
      if (owed.round <= taken) return refuse(alertRejections.AlertTakenElsewhere());
      const until = instantOf(msOf(now) + lengthOfRound(owed.round));
      return accept<AlertEvent>({ type: 'AlertRoundTaken', data: { owed, until } });
    },

    RecordDeliveries: ({ owed: { alert, kind, subject, facts }, deliveries, isLast }: RecordDeliveries) =>
      accept<AlertEvent>({
        type: 'AlertSent',
        data: { alert, kind, subject, title: facts?.['title'] ?? '', deliveries, isLast },
      }),
  },
  evolve(taken, { type, data }) {
    if (type === 'AlertRoundTaken') return data.owed.round;
    return data.isLast ? FINISHED : taken;
  },
});
