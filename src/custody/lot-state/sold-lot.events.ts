// The lot events that mark or correct a sale.
import type { ClauseKind } from '#community';
import type { Event, Instant, Quantity } from '#kernel';
import type { TransferEnds } from './lot.events.ts';

/**
 * The accepted transfer never happened, because its sale was entered by mistake. The lot is with `from` and `owner`
 * again, as if it had never left.
 */
export type TransferCancelled = Event<
  'TransferCancelled',
  TransferEnds & {
    /** The log position of the acceptance. */
    readonly corrects: number;
    /** Where the lot was kept before, in words. */
    readonly location: string;
    /** Id of that place, if it is a registered one. */
    readonly place?: string;
    /** The log position at which `from` took the lot over. */
    readonly heldSince: number;
    /** When `from` took the lot over. Time limits count from then. */
    readonly heldFrom: Instant;
    /** The deadline by which `from` must pass the lot on, if a clause sets one. It may have passed. */
    readonly leaveBy?: Instant;
    /** Set if the lot was overdue with `to`. */
    readonly overdue?: true;
  }
>;

/** The buyer's scale showed exactly what was sent. So `arrived` stays if an earlier entry of the lot is corrected. */
export type WeightStated = Event<
  'WeightStated',
  Pick<TransferEnds, 'lot' | 'material' | 'transfer' | 'owner' | 'to'> & {
    /** Includes any refused part. */
    readonly arrived: Quantity;
    /** Id of the keeper who entered the weight. */
    readonly proposedBy: string;
  }
>;

/** A clause, a barrier or an expulsion that forbids a sale. */
export type ForbiddingRule =
  | {
      readonly kind: ClauseKind;
      readonly protocol: string;
      readonly clause: string;
      /** The protocol’s title at that time. */
      readonly title: string;
      readonly words: string;
    }
  | { readonly kind: 'barrier'; readonly barrier: string; readonly title: string; readonly words: string }
  | { readonly kind: 'expulsion'; readonly proposal: string };

/** The protocol's code, the barrier's id, or the id of the proposal that expelled the buyer. */
export function idOfRule(rule: ForbiddingRule): string {
  if (rule.kind === 'expulsion') return rule.proposal;
  return rule.kind === 'barrier' ? rule.barrier : rule.protocol;
}

/**
 * The handover in the same append was forbidden when it happened. It is booked all the same, because the material has
 * left. Cancelling the sale undoes the breach.
 */
export type BreachRecorded = Event<
  'BreachRecorded',
  Pick<TransferEnds, 'lot' | 'material' | 'transfer' | 'to'> & {
    /** The sale’s id. */
    readonly sale: string;
    /** How much left. */
    readonly quantity: Quantity;
    /** When it left. */
    readonly occurredAt: Instant;
    /** Id of the keeper who entered it. */
    readonly enteredBy: string;
    /** The rules that it broke. */
    readonly broke: readonly ForbiddingRule[];
  }
>;

/**
 * A correction or a cancellation changed whether a marked line is within its quota, as counted on the sale’s day. If
 * `broke` is empty, the line is no breach.
 */
export type BreachCorrected = Event<
  'BreachCorrected',
  Pick<BreachRecorded['data'], 'lot' | 'material' | 'transfer' | 'to' | 'sale'> & {
    /** How much left, as corrected. */
    readonly quantity: Quantity;
    /** Those of its recorded rules that it breaks as corrected. */
    readonly broke: readonly ForbiddingRule[];
  }
>;
