// Cancels a sale that never happened. It is not a return, so no protocol judges it, and no figure counts it.
import { findDwellDeadline } from '#community';
import { defined, type Event } from '#kernel';
import { differenceReversalBookings } from '../corrections/correction-effects.ts';
import { rejectionIfOnHold } from '../holds/on-hold.ts';
import type { TransferCancelled } from '../lot-state/sold-lot.events.ts';
import { namingLot } from '../lots/all-or-none.ts';
import { transferFieldsOf } from '../lots/receiving.ts';
import { goBack } from '../movements/going-back.ts';
import { Movement } from '../movements/movement.ts';
import { placeFieldsOf } from '../movements/place.ts';
import type { LineToCancel } from './cancelling.context.ts';
import { tradeRejections as rejections } from './rejections.ts';
import type { SaleEvent } from './sale.events.ts';
import type { HeldLot } from '../lot-state/lot.ts';

type Cancellation = Extract<SaleEvent, { type: 'SaleCancelled' }>['data'];
type Handover = NonNullable<LineToCancel['handover']>;

function requireCancellable({ handover, context }: LineToCancel): Handover {
  const { offer, container } = context.lot;
  if (!handover || offer || container !== undefined) throw rejections.SoldLotHasChanged();
  const { entered, to } = handover.acceptance;
  if (!entered?.for.includes(to)) throw rejections.BuyerAcceptedSale();
  if (!handover.wasInStock) throw rejections.NotSoldFromStock();
  const onHold = rejectionIfOnHold(handover.before, context);
  if (onHold) throw onHold;
  return handover;
}

function transferCancelledEvent(handover: Handover, { charter, now, lot }: LineToCancel['context']): TransferCancelled {
  const { position: corrects, acceptance, before, place } = handover;
  const { material, custodian, location, heldSince, heldFrom } = before;
  const leaveBy = findDwellDeadline(charter, { material, party: custodian, since: heldFrom }, now);
  const data = {
    ...transferFieldsOf(before, acceptance),
    corrects,
    ...(place ? placeFieldsOf(place) : { location }),
    heldSince,
    heldFrom,
    ...defined({ leaveBy, overdue: lot.overdue && (true as const) }),
  };
  return { type: 'TransferCancelled', data };
}

function cancelLine({ correction: id }: Cancellation, line: LineToCancel, heaps: Map<string, HeldLot>): Event[] {
  const handover = requireCancellable(line);
  const { context, home } = line;
  const { lot } = context.lot;
  const movement = new Movement(context, [context.lot]);
  movement.add(transferCancelledEvent(handover, context));
  for (const booking of differenceReversalBookings(context.trail))
    movement.book(lot, { ...booking, partOf: { kind: 'correction', id } });
  if (!home) return [...movement.events, ...handover.freed];
  const heap = heaps.get(home.lot) ?? home;
  const keeping = new Movement(context, [movement.lot(lot), heap], handover.at);
  goBack(keeping, lot, heap.lot, handover.at);
  heaps.set(heap.lot, keeping.lot(heap.lot));
  return [...movement.events, ...keeping.events, ...handover.freed];
}

/** @throws Rejection that names the first lot which cannot be taken back */
export function cancelSale(cancellation: Cancellation, lines: readonly LineToCancel[]): Event[] {
  const cancelled: SaleEvent = { type: 'SaleCancelled', data: cancellation };
  const heaps = new Map<string, HeldLot>();
  return [cancelled, ...lines.flatMap((one) => namingLot(one.line.lot, () => cancelLine(cancellation, one, heaps)))];
}
