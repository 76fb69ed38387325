// The lot events that a sale's corrections cause.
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
