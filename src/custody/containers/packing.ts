// Decides on packing, unpacking and moving a container. The actor must act for the container's holder.
import { accept, decider, type Act } from '#kernel';
import { requireAllowedPlace, type Destination } from '../movements/destination.ts';
import { actsFor, isInNameOf, type Holder } from '../lot-state/holder.ts';
import type { LotId } from '../lot-state/lot.events.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import { assertMayChangeLot, type MovementContext } from '../movements/in-hand.ts';
import { MAX_LOTS, Movement } from '../movements/movement.ts';
import { placeFieldsOf } from '../movements/place.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import type { MoveContainer, PackLots, RegisterContainer, UnpackLots } from './container.commands.ts';
import { asUnpacked, containerFold, type Container, type ContainerEvent } from './container.ts';
import { containerRejections as rejections } from './rejections.ts';

/** The destination is the place where the container will be after the command. */
export interface PackingContext extends MovementContext, Destination, Act {
  readonly holder: Holder;
  readonly contents: readonly HeldLot[];
}

type PackingEvent = ContainerEvent | AnyLotEvent;

/**
 * Starts a movement, after checking that the actor acts for the holder and that no lot inside is on offer or in trust.
 */
function beginContainerMovement(context: PackingContext): Movement {
  const { holder, membership, contents, lots } = context;
  if (!actsFor(holder, { act: context, membership }, 'transfers')) throw custodyRejections.NotTheCustodian();
  if (!isInNameOf(context, holder)) throw custodyRejections.InAnotherName();
  for (const lot of contents) assertMayChangeLot(asUnpacked(lot), context);
  return new Movement(context, lots);
}

const requireContainerPlacement = (container: string, context: PackingContext) => ({
  container,
  custodian: context.holder.id,
  ...placeFieldsOf(requireAllowedPlace(context.holder, context)),
});

function packLots(container: string, ids: readonly LotId[], context: PackingContext): readonly AnyLotEvent[] {
  const { holder, contents, place } = context;
  const movement = beginContainerMovement(context);
  if (ids.length === 0) throw rejections.NoLotChosen();
  if (contents.length + ids.length > MAX_LOTS) throw rejections.ContainerIsFull();
  for (const id of ids) {
    const lot = movement.lot(id);
    assertMayChangeLot(lot, context);
    if (lot.custodian !== holder.id) throw rejections.ContainerHasOneHolder({ lot: id });
    if (place.status === 'registered' && lot.place !== place.place)
      movement.move(id, requireAllowedPlace(holder, context));
    movement.pack(id, container);
  }
  return movement.events;
}

export const packingDecider = decider<PackingEvent, Container>()({
  ...containerFold,
  decide: {
    RegisterContainer({ name, lots = [] }: RegisterContainer, _, context: PackingContext) {
      const container = context.newId();
      const packed = packLots(container, lots, context);
      return accept<PackingEvent>(
        { type: 'ContainerRegistered', data: { ...requireContainerPlacement(container, context), name: name.trim() } },
        ...packed,
      );
    },

    PackLots: ({ container, lots = [] }: PackLots, _, context: PackingContext) =>
      accept(...packLots(container, lots, context)),

    UnpackLots({ lots = [] }: UnpackLots, _, context: PackingContext) {
      const movement = beginContainerMovement(context);
      if (lots.length === 0) throw rejections.NoLotChosen();
      for (const id of lots) {
        if (!context.contents.some(({ lot }) => lot === id)) throw rejections.NotInContainer({ lot: id });
        movement.pack(id, null);
      }
      return accept(...movement.events);
    },

    MoveContainer({ container }: MoveContainer, _, context: PackingContext) {
      const movement = beginContainerMovement(context);
      for (const { lot } of context.contents) movement.move(lot, context.place);
      return accept<PackingEvent>(
        { type: 'ContainerMoved', data: requireContainerPlacement(container, context) },
        ...movement.events,
      );
    },
  },
});
