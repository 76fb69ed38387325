// An alert is sent in rounds. A replica claims a round, then sends to every receiver that is still waiting. The next
// round is due when this one expires, which covers both retries and a replica that crashes halfway.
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
import type { PendingNotice } from '../notices/index.ts';
import type { RecordDeliveries, TakeAlertRound } from './alert.commands.ts';
import type { AlertKind } from './webhook-option/index.ts';

export interface AlertOwed extends PendingNotice {
  readonly kind: AlertKind;
  /** The alert's id, the same in every round and on every replica. Webhooks receive it as `webhook-id`. */
  readonly alert: string;
  /** Key of the obligation that the first round discharges. */
  readonly notice: string;
  /** Starts at 1. */
  readonly round: number;
}

export const FAILURES = ['NoDevice', 'Gone', 'NotPublic', 'Refused', 'Unavailable', 'Expired'] as const;
export type Failure = (typeof FAILURES)[number];

/** The result of sending to one receiver. No `cause` means that the alert was accepted. */
export interface Outcome {
  readonly cause?: Failure;
  /** The HTTP status of a refusal. */
  readonly status?: number;
}

export interface Delivery extends Outcome {
  /** Id of a subscription or a webhook, or of a person who has no device. */
  readonly receiver: string;
  readonly person?: string;
  /** The webhook's position in the operator's list. */
  readonly webhook?: number;
}

const MINUTE = 60_000;

/** When to stop sending an alert, in ms. Alarms expire sooner, because a late siren does harm. */
export const staleAt = ({ kind, since }: AlertOwed): number => msOf(since) + (kind === 'alarm' ? 15 : 60) * MINUTE;

/** A round's length in ms: 15 seconds at first, doubling each round up to five minutes. */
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
  // Members need to see who missed an alarm. They cannot see other alerts, because a vote reminder reveals who has not
  // voted.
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

/** The state is the number of the latest claimed round, or `FINISHED`. */
export const alertDecider = decider<AlertEvent, number>()({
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
