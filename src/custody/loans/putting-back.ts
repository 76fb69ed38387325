// Where a lot goes when its loan ends. A lent part goes back into its lot, so that lending does not break up the stock.
import { activeHoldsOnLot } from '../holds/on-hold.ts';
import { isEmpty, type AnyLotEvent, type HeldLot, type Lot, type Whereabouts } from '../lot-state/lot.ts';
import type { TransferContext } from '../lots/transfer.context.ts';
import { lotsMix, Movement } from '../movements/movement.ts';

/** Beside the rest if the lender still has that, and otherwise where it was lent from. */
export function findHome({ loan, lentFrom }: HeldLot, source: Lot | undefined): Whereabouts | undefined {
  if (source?.status !== 'held') return lentFrom;
  const isWithLender = source.custodian === loan?.lender && !source.loan && !isEmpty(source);
  return isWithLender ? source : (lentFrom ?? source.lentFrom);
}

function isFreeToMerge(lot: HeldLot, context: TransferContext): boolean {
  const { loan, offer, container, trust, mergedInto } = lot;
  return !(loan ?? offer ?? container ?? trust ?? mergedInto) && activeHoldsOnLot(lot, context).length === 0;
}

/**
 * The merge that follows the end of a loan, or of its offer. There is none if the two lots lie apart or cannot be
 * merged now: the loan ends all the same. The merge is dated like the return, so that it explains what a later count found.
 */
export function putBack(
  lent: HeldLot,
  ending: Extract<AnyLotEvent, { type: 'OfferAccepted' | 'OfferDeclined' | 'OfferWithdrawn' }>,
  context: TransferContext,
): AnyLotEvent[] {
  const { loanSource: source } = context;
  if (source?.status !== 'held' || activeHoldsOnLot(lent, context).length > 0) return [];
  const occurredAt = ending.type === 'OfferAccepted' ? ending.data.occurredAt : undefined;
  // The handover has checked the date already, and the daily stocks know nothing of its earlier steps.
  const movement = new Movement({ ...context, dailyStocks: new Map() }, [source, lent], occurredAt);
  movement.add(ending);
  const part = movement.lot(lent.lot);
  const isBeside = part.place === source.place && part.location === source.location;
  if (
    !isBeside ||
    isEmpty(part) ||
    !lotsMix(part, source) ||
    ![part, source].every((lot) => isFreeToMerge(lot, context))
  )
    return [];
  movement.merge(part.lot, source.lot);
  const afterLoan = ending.data.transfer;
  return movement.events
    .filter((event) => event !== ending)
    .map((event) => (event.type === 'LotMerged' ? { ...event, data: { ...event.data, afterLoan } } : event));
}
