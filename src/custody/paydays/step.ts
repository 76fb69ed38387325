// What a payday goes through: the loads, sales, losses, finds and runs of the community and its facilities. Amounts are
// exact decimals, in kilograms, litres or pieces.
import type { Day, Quantity } from '#kernel';
import type { Figures } from '../runs/recording/run.ts';
import type { Money } from '../trade/money.ts';

export type Goods = Pick<Quantity, 'unit'> & { readonly material: string };

/** When it happened, and where in the log it was entered. */
export interface Moment {
  readonly time: number;
  readonly day: Day;
  readonly position: number;
}

interface Entry extends Moment {
  /** It stays the same when the entry is corrected. */
  readonly key: string;
  /** The log positions of the first and the last event that made it what it is. */
  readonly written: readonly [first: number, last: number];
}

/** Only a load names a member. A loss has a negative amount. */
export interface Change extends Entry, Goods {
  readonly kind: 'load' | 'find' | 'loss';
  readonly member: string;
  readonly amount: string;
  /** Set for a member's own lot that we paid her a price for. */
  readonly isBought?: boolean;
}

export interface SoldLine extends Entry, Goods {
  readonly kind: 'sale';
  readonly sale: string;
  readonly lot: string;
  /** What left our stock for good. */
  readonly gone: string;
  /** What the buyer has kept, unless it was a gift. */
  readonly sold: string;
  readonly value: Money | null;
  readonly returned: string;
  readonly pricedAt: number | null;
}

export interface Run extends Entry {
  readonly kind: 'run';
  readonly figures: Figures;
}

/** Something that does not count, such as a cancelled sale. It may have counted before. */
interface Void extends Entry {
  readonly kind: 'void';
}

export type Step = Change | SoldLine | Run | Void;

export const byMoment = (a: Moment, b: Moment): number => a.time - b.time || a.position - b.position;
