// Decides on splitting, merging and moving lots. None of these changes the holder or the total amount.
import { accept, decider, type Act } from '#kernel';
import type { LotId } from '../lot-state/lot.events.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import { assertMayChangeLot, type MovementContext } from '../movements/in-hand.ts';
import { requireValidQuantity, Movement } from '../movements/movement.ts';
import { requireAllowedPlace, type Destination } from '../movements/destination.ts';
import type { ActOnLot, MergeLots, MoveLot, SplitLot } from './heaps.commands.ts';
import { heapRejections } from './rejections.ts';

export type HeapContext = MovementContext & Act;

/** Each command appends to a new stream, so there is no state to fold. */
export const statelessHeapFold = { name: 'heap-act', initial: null, evolve: () => null };

/** The id for a part that is split off a lot. The first part gets the command's main id, which the API returns. */
export const partId = (act: Act, index = 0): LotId => (index === 0 ? act.newId() : act.newId(`part ${index}`));

/** Starts a movement, after checking that the actor acts for the lot's holder and that the lot is free to change. */
export function beginLotMovement({ lot, occurredAt }: ActOnLot, context: HeapContext): Movement {
  const movement = new Movement(context, context.lots, occurredAt);
  assertMayChangeLot(movement.lot(lot), context);
  return movement;
}

export const splitDecider = decider<AnyLotEvent, null>()({
  ...statelessHeapFold,
  decide: {
    SplitLot(command: SplitLot, _, context: HeapContext) {
      const movement = beginLotMovement(command, context);
      for (const [index, part] of command.parts.entries())
        movement.split(command.lot, partId(context, index), requireValidQuantity(part));
      return accept(...movement.events);
    },
  },
});

export const mergeDecider = decider<AnyLotEvent, null>()({
  ...statelessHeapFold,
  decide: {
    MergeLots(command: MergeLots, _, context: HeapContext) {
      const movement = beginLotMovement(command, context);
      for (const id of command.lots) {
        assertMayChangeLot(movement.lot(id), context);
        movement.merge(id, command.lot);
      }
      return accept(...movement.events);
    },
  },
});

export const moveDecider = decider<AnyLotEvent, null>()({
  ...statelessHeapFold,
  decide: {
    MoveLot(command: MoveLot, _, context: HeapContext & Destination) {
      const movement = new Movement(context, context.lots, command.occurredAt);
      const lot = movement.lot(command.lot);
      const custodian = assertMayChangeLot(lot, context);
      const place = requireAllowedPlace(custodian, context);
      if (lot.place === command.place) throw heapRejections.LotIsThereAlready();
      movement.move(lot.lot, place);
      return accept(...movement.events);
    },
  },
});
