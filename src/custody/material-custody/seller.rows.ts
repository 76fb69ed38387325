// A reported sale is booked by whoever confirms it, but in the name of the keeper who reported it.
import type { Recorded } from '#kernel';
import { temporal, type RowsOf } from '#runtime';
import type { SaleEvent } from '../trade/sale.events.ts';

export type SaleRecorded = Extract<SaleEvent, { type: 'SaleRecorded' }>;

export const sellerTables = {
  /** Keyed by the id of the confirming command, because a lot's events do not name their sale. */
  seller: temporal({ person: 'text' }),
};

type Rows = RowsOf<typeof sellerTables>;

export function projectSeller({ data: { proposedBy }, commandId }: Recorded<SaleRecorded>, rows: Rows): void {
  if (proposedBy) rows.seller.open(commandId, { person: proposedBy });
}

/** In whose name an event is booked. */
export function authorOf(rows: Rows, { type, actor, commandId }: Recorded): string {
  const mayBeOfSale = type === 'LotSplit' || type === 'OfferAccepted';
  return (mayBeOfSale && rows.seller.cell(commandId, 'person')) || actor;
}
