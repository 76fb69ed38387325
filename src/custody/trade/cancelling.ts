// Cancels a sale that never happened. It is not a return, so no protocol judges it, and no figure counts it.
import { negated, type Event } from '#kernel';
import { bookDifferenceChange } from '../corrections/correction-effects.ts';
import { currentChangeOf } from '../corrections/history.ts';
import { resumedStayOf, type FormerStock } from '../corrections/never-left.ts';
import { rejectionIfOnHold } from '../holds/on-hold.ts';
import type { LotId } from '../lot-state/lot.events.ts';
import type { HeldLot } from '../lot-state/lot.ts';
import type { TransferCancelled } from '../lot-state/sold-lot.events.ts';
import { namingLot } from '../lots/all-or-none.ts';
import { transferFieldsOf } from '../lots/receiving.ts';
import { goBack } from '../movements/going-back.ts';
import { Movement } from '../movements/movement.ts';
import type { Acceptance, LineToCancel } from './cancelling.context.ts';
import { tradeRejections as rejections } from './rejections.ts';
import type { SaleEvent } from './sale.events.ts';

type Cancellation = Extract<SaleEvent, { type: 'SaleCancelled' }>['data'];

function requireCancellable({ acceptance, context }: LineToCancel): {
  acceptance: Acceptance;
  formerStock: FormerStock;
} {
  const { lot, formerStock } = context;
  if (!acceptance || lot.offer || lot.container !== undefined) throw rejections.SoldLotHasChanged();
  if (!acceptance.entered?.for.includes(acceptance.to)) throw rejections.BuyerAcceptedSale();
  if (!formerStock) throw rejections.NotSoldFromStock();
  const onHold = rejectionIfOnHold(formerStock.before, context);
  if (onHold) throw onHold;
  return { acceptance, formerStock };
}

function transferCancelledEvent(line: LineToCancel): TransferCancelled {
  const { acceptance, formerStock } = requireCancellable(line);
  const { charter, now, lot } = line.context;
  const data = {
    ...transferFieldsOf(formerStock.before, acceptance),
    corrects: formerStock.acceptance,
    ...formerStock.whereabouts,
    ...resumedStayOf(formerStock.before, charter, now),
    ...(lot.overdue && { overdue: true as const }),
  };
  return { type: 'TransferCancelled', data };
}

/** @param heaps The heaps as earlier lines have left them. This line's heap is added. */
function cancelLine({ correction: id }: Cancellation, line: LineToCancel, heaps: Map<LotId, HeldLot>): Event[] {
  const { context, home, freed } = line;
  const { lot, trail } = context;
  const movement = new Movement(context, [lot]);
  movement.add(transferCancelledEvent(line));
  bookDifferenceChange(movement, trail, negated(currentChangeOf(trail, trail.entry)), { kind: 'correction', id });
  if (!home) return [...movement.events, ...freed];
  const heap = heaps.get(home.heap.lot) ?? home.heap;
  const back = goBack(context, movement.lot(lot.lot), { ...home, heap });
  heaps.set(heap.lot, back.lot(heap.lot));
  return [...movement.events, ...back.events, ...freed];
}

/** @throws Rejection that names the first lot which cannot be taken back */
export function cancelSale(cancellation: Cancellation, lines: readonly LineToCancel[]): Event[] {
  const cancelled: SaleEvent = { type: 'SaleCancelled', data: cancellation };
  const heaps = new Map<LotId, HeldLot>();
  return [cancelled, ...lines.flatMap((one) => namingLot(one.line.lot, () => cancelLine(cancellation, one, heaps)))];
}
