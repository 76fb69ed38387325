// Splitting, merging and moving: the holder rearranges material, and there is as much of it as before.
import { accept, decider, type Act } from '#kernel';
import type { LotId } from '../lots/lot.events.ts';
import type { AnyLotEvent } from '../lots/lot.ts';
import { assertInHand, type MovementContext } from '../movements/in-hand.ts';
import { measured, Movement } from '../movements/movement.ts';
import { placeFor, type Destination } from './destination.ts';
import type { ActOnLot, MergeLots, MoveLot, SplitLot } from './heaps.commands.ts';
import { heapRejections } from './rejections.ts';

export type InHand = MovementContext & Act;

/** Each act has a stream of its own, so there is nothing to fold. */
export const oneAct = { name: 'heap-act', initial: null, evolve: () => null };

/** The first part has the id that the acknowledgement names. */
export const partId = (act: Act, index = 0): LotId => (index === 0 ? act.newId() : act.newId(`part ${index}`));

/** Begins a movement of a lot that the actor has in hand. */
export function workOn({ lot, occurredAt }: ActOnLot, context: InHand): Movement {
  const movement = new Movement(context, context.lots, occurredAt);
  assertInHand(movement.lot(lot), context);
  return movement;
}

export const splitting = decider<AnyLotEvent, null>()({
  ...oneAct,
  decide: {
    SplitLot(command: SplitLot, _, context: InHand) {
      const movement = workOn(command, context);
      for (const [index, part] of command.parts.entries())
        movement.split(command.lot, partId(context, index), measured(part));
      return accept(...movement.events);
    },
  },
});

export const merging = decider<AnyLotEvent, null>()({
  ...oneAct,
  decide: {
    MergeLots(command: MergeLots, _, context: InHand) {
      const movement = workOn(command, context);
      for (const id of command.lots) {
        assertInHand(movement.lot(id), context);
        movement.merge(id, command.lot);
      }
      return accept(...movement.events);
    },
  },
});

export const moving = decider<AnyLotEvent, null>()({
  ...oneAct,
  decide: {
    MoveLot(command: MoveLot, _, context: InHand & Destination) {
      const movement = new Movement(context, context.lots, command.occurredAt);
      const lot = movement.lot(command.lot);
      const custodian = assertInHand(lot, context);
      const place = placeFor(custodian, context);
      if (lot.place === command.place) throw heapRejections.LotIsThereAlready();
      movement.move(lot.lot, place);
      return accept(...movement.events);
    },
  },
});
