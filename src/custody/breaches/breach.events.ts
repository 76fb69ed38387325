// A report says that material has left although a rule refused it. It changes no stock until it is confirmed.
import { describeEvents, ignoreUnknown, type Event, type Fold, type Instant, type Quantity } from '#kernel';
import type { Encrypted } from '#runtime';
import { attemptStream } from '../enforcement/attempt.events.ts';
import type { ForbiddingRule } from '../lot-state/sold-lot.events.ts';
import type { Price } from '../trade/price.ts';

export const breachStream = (breach: string): string => `breach-${breach}`;

export interface ReportedLine {
  /** The lot that the material was taken from. */
  readonly lot: string;
  readonly material: string;
  readonly quantity: Quantity;
  /** The code of the purpose that it was given for. */
  readonly purpose?: string;
  readonly price?: Price;
  /** Set if no amount was stated. The lot itself then leaves, unless its amount has changed since. */
  readonly isWhole?: true;
  /** The rules that forbade it when it left. */
  readonly broke: readonly ForbiddingRule[];
  /** The rules that forbid it now, but did not then. */
  readonly predates: readonly ForbiddingRule[];
}

interface OnReport {
  /** The report’s id. */
  readonly breach: string;
  /** The buyer’s id. */
  readonly to: string;
}

export interface ReportTerms extends OnReport {
  /** Id of the keeper who reported it. */
  readonly enteredBy: string;
  /** When the material left. */
  readonly occurredAt: Instant;
  /** What left. */
  readonly lines: readonly ReportedLine[];
  /** Ids of the blocked offers that tried to record it. They count as no refusal while the report waits or stands. */
  readonly attempts: readonly string[];
  /** How it came to leave. */
  readonly explanation?: Encrypted;
}

export type BreachEvent =
  /** A keeper reported that material went to a party without an account, although a rule refuses that. */
  | Event<'BreachReported', ReportTerms>
  /** The author of a report without an explanation added one. */
  | Event<'BreachExplained', OnReport & { readonly explanation: Encrypted }>
  /** The report is true. The same append books `sale`, with a `BreachRecorded` for each line that broke a rule. */
  | Event<'BreachReportConfirmed', OnReport & { readonly sale: string }>
  /** Somebody who could have confirmed the report found it wrong. */
  | Event<'BreachReportDeclined', OnReport & { readonly reason: Encrypted }>
  /** The author took the report back. */
  | Event<'BreachReportWithdrawn', OnReport>;

export const breachEvents = describeEvents<BreachEvent>({
  BreachReported: {
    wire: 'custody.breach-reported.v1',
    touches: ({ attempts }) => attempts.map(attemptStream),
    visibility: 'community',
  },
  BreachExplained: { wire: 'custody.breach-explained.v1', visibility: 'community' },
  BreachReportConfirmed: {
    wire: 'custody.breach-report-confirmed.v1',
    touches: ({ breach }) => [breachStream(breach)],
    visibility: 'community',
  },
  BreachReportDeclined: { wire: 'custody.breach-report-declined.v1', visibility: 'community' },
  BreachReportWithdrawn: { wire: 'custody.breach-report-withdrawn.v1', visibility: 'community' },
});

export type BreachReport =
  | { readonly status: 'absent' }
  | (ReportTerms &
      ({ readonly status: 'waiting' | 'dropped' } | { readonly status: 'confirmed'; readonly sale: string }));

export const breachReportFold: Fold<BreachEvent, BreachReport> = {
  name: 'breach-report',
  initial: { status: 'absent' },
  evolve(state, event) {
    if (event.type === 'BreachReported') return { status: 'waiting', ...event.data };
    if (state.status === 'absent') return state;
    switch (event.type) {
      case 'BreachExplained':
        return { ...state, explanation: event.data.explanation };
      case 'BreachReportConfirmed':
        return { ...state, status: 'confirmed', sale: event.data.sale };
      case 'BreachReportDeclined':
      case 'BreachReportWithdrawn':
        return { ...state, status: 'dropped' };
      default:
        return ignoreUnknown(state, event);
    }
  },
};
