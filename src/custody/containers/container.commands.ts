// Commands for packing, moving and handing over containers.
import { ArrayMaxSize, ArrayUnique, IsArray, IsIn, IsUUID } from 'class-validator';
import { Doc, IsText, Optional } from '#validation';
import { PASSES, type Passes } from '../lot-state/lot.events.ts';
import { MAX_LOTS } from '../movements/movement.ts';

/** `lots` is optional because a form with no box ticked sends no list. The decider reports the missing lots. */
class WithLots {
  @Doc('Ids of the lots, at least one.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(MAX_LOTS)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly lots?: readonly string[];
}

export class RegisterContainer extends WithLots {
  @Doc('What people call the container, such as “Pallet 12”.')
  @IsText(100)
  readonly name!: string;

  @Doc('Id of the place where the container is. The lots move there.')
  @IsUUID()
  readonly place!: string;
}

class OnContents extends WithLots {
  @Doc('The container’s id.')
  @IsUUID()
  readonly container!: string;
}

export class PackLots extends OnContents {}

export class UnpackLots extends OnContents {}

class OnContainer {
  @Doc('The container’s id.')
  @IsUUID()
  readonly container!: string;
}

export class MoveContainer extends OnContainer {
  @Doc('Id of the place that it moves to.')
  @IsUUID()
  readonly place!: string;
}

export class OfferContainer extends OnContainer {
  @Doc('The recipient’s id: a member, a registered party or the community.')
  @IsUUID()
  readonly to!: string;

  @Doc('Whether the recipient gets only custody of the lots, or ownership too.')
  @IsIn(PASSES)
  readonly passes!: Passes;
}

class OnContainerOffer extends OnContainer {
  @Doc('Id of the container’s offer.')
  @IsUUID()
  readonly offer!: string;
}

export class AcceptContainer extends OnContainerOffer {
  @Doc('Id of the container’s new place. If left out, it keeps its place, unless an outside party takes it.')
  @Optional()
  @IsUUID()
  readonly place?: string;
}

export class RecordContainerAcceptance extends OnContainerOffer {}
export class DeclineContainer extends OnContainerOffer {}

export class WithdrawContainer extends OnContainerOffer {}
