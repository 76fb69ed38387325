// Reads the new lot quantities from a movement event, for log readers that track only quantities.
import { add, compare, subtract, type Quantity } from '#kernel';
import type { LotId } from './lot.events.ts';
import type { LotMerged, LotSplit, QuantityBooked } from './movement.events.ts';

export type QuantityEvent = LotSplit | LotMerged | QuantityBooked;
export const QUANTITY_EVENTS = ['LotSplit', 'LotMerged', 'QuantityBooked'] as const;

export function quantitiesAfter({ type, data }: QuantityEvent): readonly (readonly [LotId, Quantity])[] {
  switch (type) {
    case 'LotSplit':
      return [
        [data.lot, data.left],
        [data.part, data.quantity],
      ];
    case 'LotMerged':
      return [
        [data.lot, { ...data.quantity, amount: '0' }],
        [data.into, data.total],
      ];
    case 'QuantityBooked':
      return [[data.lot, data.left]];
  }
}

export const withShortfall = (accepted: Quantity, shortfall: Quantity | undefined): Quantity =>
  shortfall ? add(accepted, shortfall) : accepted;

/** How much less arrived than was sent, if any. */
export const shortfallOf = (sent: Quantity, arrived = sent): Quantity | undefined =>
  compare(arrived, sent) < 0 ? subtract(sent, arrived) : undefined;
