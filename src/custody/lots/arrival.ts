// Handles differences between the amount offered and the amount that arrived. The giver's books are corrected first, so
// that exactly the accepted amount changes hands.
import { compare, convert, defined, isNegative, isPositive, subtract, multiplyQuantity, type Quantity } from '#kernel';
import type { Arrival, LotId, TransferId } from '../lot-state/lot.events.ts';
import { requireValidQuantity, type Movement } from '../movements/movement.ts';
import { classifyDifference } from '../lot-state/tolerance.ts';
import { custodyRejections } from '../lot-state/rejections.ts';

/** The receiver's report on a load. */
export interface StatedArrival {
  readonly arrived?: Quantity;
  readonly refused?: Quantity;
  readonly reason?: string;
  readonly evidence?: readonly string[];
}

/**
 * Validates the receiver's amounts and converts them to the offer's unit.
 * @throws Rejection if the amounts are impossible
 */
export function checkArrivalAmounts(
  offered: Quantity,
  stated: StatedArrival,
): Pick<Arrival, 'arrived' | 'refused' | 'difference'> {
  const toOfferUnit = (amount?: Quantity) =>
    amount && isPositive(amount) ? convert(requireValidQuantity(amount), offered.unit) : undefined;
  const arrived = stated.arrived ? toOfferUnit(stated.arrived) : offered;
  const refused = toOfferUnit(stated.refused);
  if (!arrived || (refused && compare(refused, arrived) >= 0)) throw custodyRejections.NothingAccepted();
  if (compare(arrived, multiplyQuantity(offered, 2)) > 0) throw custodyRejections.FarMoreThanOffered({ offered });
  if (refused && compare(refused, offered) > 0) throw custodyRejections.RefusedMoreThanOffered({ offered });
  return { arrived, ...defined({ refused, difference: classifyDifference(offered, arrived) }) };
}

interface Ids {
  readonly lot: LotId;
  readonly transfer: TransferId;
  /** Called only if a part is refused, because deriving an id is slow. */
  readonly newLotId: () => LotId;
}

/**
 * Books the difference and splits off the refused part. Returns undefined if the receiver reported nothing about the
 * load.
 */
export function bookArrival(
  movement: Movement,
  { lot, transfer, newLotId }: Ids,
  stated: StatedArrival,
): Arrival | undefined {
  const { reason, evidence } = stated;
  if (!stated.arrived && !stated.refused && !reason && !evidence) return undefined;
  const offered = movement.lot(lot).quantity;
  const found = checkArrivalAmounts(offered, stated);
  if (found.refused && reason === undefined) throw custodyRejections.RefusedPartNeedsReason();
  const change = subtract(found.arrived, offered);
  if (found.difference)
    movement.book(lot, {
      cause: isNegative(change) ? 'lost' : 'found',
      change,
      partOf: { kind: 'transfer', id: transfer },
    });
  const refusedLot = found.refused && newLotId();
  if (found.refused && refusedLot) movement.split(lot, refusedLot, found.refused);
  const isStated = stated.arrived && !found.difference ? (true as const) : undefined;
  return { ...found, ...defined({ isStated, refusedLot, reason, evidence }) };
}
