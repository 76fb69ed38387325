// How much is in which lot after a movement, for readers of the log that keep no more of a lot than that.
import type { Quantity } from '#kernel';
import type { LotId } from '../lots/lot.events.ts';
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
