// A sale is the handovers of ownership that one command offers. These events add what a handover lacks: which lines
// belong together, and their prices. They touch no lot, because carriers and later owners read a lot's history.
import { privateBuyersOf, type Charter, type PartyId } from '#community';
import { describeEvents, type Event, type Fold, type Quantity, type Recorded } from '#kernel';
import { membersAnd, type LotId, type TransferId } from '../lot-state/lot.events.ts';
import type { Price } from './price.ts';

export const MAX_LINES = 50;

/** A line can need two reservations, and each uses one of a command's 16 tries. */
export const MAX_LIMITED_LINES = 5;

export interface OnLine {
  /** The lot that changes hands. For a part of a lot, this is the new lot. */
  readonly lot: LotId;
  readonly transfer: TransferId;
  readonly material: string;
}

interface OnSale {
  /** The sale’s id. */
  readonly sale: string;
  /** The buyer’s id. */
  readonly to: PartyId;
}

export interface LineChange {
  readonly lot: LotId;
  /** What the buyer’s scale showed. Left out if that stays. */
  readonly arrived?: Quantity;
  /** How much really left, if the line was typed too high. The rest goes back into stock. */
  readonly sent?: Quantity;
  /** The amount that `arrived` or `sent` replaces, or confirms. */
  readonly was?: Quantity;
  /** Null takes the price away. Left out if it stays. */
  readonly price?: Price | null;
}

export interface SaleCorrection extends OnSale {
  readonly correction: string;
  readonly proposedBy: string;
  readonly lines: readonly LineChange[];
  /** Set if the sale is to be cancelled. Its `lines` then only name their lots. */
  readonly cancellation?: {
    /** What was wrong, in words. */
    readonly reason: string;
  };
}

export type SaleCorrectionTerms = Omit<SaleCorrection, 'lines' | 'cancellation'>;

export type PriceSet = Event<
  'PriceSet',
  OnSale &
    OnLine & {
      /** Left out if the price was taken away. */
      readonly price?: Price;
      /** Who entered the price, if that was after the sale. */
      readonly proposedBy?: string;
      /** Set for the entry that all private buyers share. Whoever represents it must not see what the others paid. */
      readonly isPrivate?: true;
    }
>;

export type SaleEvent =
  | PriceSet
  | Event<
      'SaleRecorded',
      OnSale & {
        readonly lines: readonly OnLine[];
        /** Set if the lines still have to be accepted or confirmed. */
        readonly waits?: true;
        /** The keeper whose sale it is, if it was booked by a confirmation. */
        readonly proposedBy?: string;
      }
    >
  | Event<'SaleCorrectionProposed', SaleCorrection>
  /** Each new weight and price follows as an event of its own. */
  | Event<'SaleCorrected', SaleCorrectionTerms>
  /** The sale was entered by mistake. Each line's transfer is cancelled by an event of its own. */
  | Event<'SaleCancelled', SaleCorrectionTerms & { readonly reason: string }>
  | Event<'SaleCorrectionDropped', OnSale & { readonly correction: string }>;

export const whoMaySeePrice = ({ to, isPrivate }: { readonly to: PartyId; readonly isPrivate?: boolean }) =>
  isPrivate ? membersAnd() : membersAnd(to);

export const saleEvents = describeEvents<SaleEvent>({
  SaleRecorded: { wire: 'custody.sale-recorded.v1', visibility: ({ to }) => membersAnd(to) },
  PriceSet: { wire: 'custody.price-set.v1', visibility: whoMaySeePrice },
  SaleCorrectionProposed: { wire: 'custody.sale-correction-proposed.v1', visibility: 'community' },
  SaleCorrected: { wire: 'custody.sale-corrected.v1', visibility: ({ to }) => membersAnd(to) },
  SaleCancelled: { wire: 'custody.sale-cancelled.v1', visibility: ({ to }) => membersAnd(to), internal: ['reason'] },
  SaleCorrectionDropped: { wire: 'custody.sale-correction-dropped.v1', visibility: 'community' },
});

export function priceSetEvent(data: Omit<PriceSet['data'], 'isPrivate'>, charter: Charter): PriceSet {
  const isPrivate = charter.status !== 'absent' && data.to === privateBuyersOf(charter.community);
  return { type: 'PriceSet', data: { ...data, ...(isPrivate && { isPrivate }) } };
}

export interface Sale {
  /** Empty unless the sale was made with `Sell`. */
  readonly lines: readonly OnLine[];
  readonly prices: Readonly<Record<LotId, Price | undefined>>;
  readonly waiting?: SaleCorrection | undefined;
  readonly isCancelled?: true;
  /** Set if a confirmed report booked it. */
  readonly isReported?: true;
}

export const saleFold: Fold<Event, Sale> = {
  name: 'sale',
  initial: { lines: [], prices: {} },
  evolve(state, event) {
    // The stream also has the events of the sale's lots, accounts and corrections.
    const { type, data } = event as Recorded<SaleEvent>;
    switch (type) {
      case 'SaleRecorded':
        return { ...state, lines: data.lines, ...(data.proposedBy && { isReported: true }) };
      case 'PriceSet':
        return { ...state, prices: { ...state.prices, [data.lot]: data.price } };
      case 'SaleCorrectionProposed':
        return { ...state, waiting: data };
      case 'SaleCancelled':
        return { ...state, waiting: undefined, isCancelled: true };
      case 'SaleCorrected':
      case 'SaleCorrectionDropped':
        return { ...state, waiting: undefined };
      default:
        return state;
    }
  },
};
