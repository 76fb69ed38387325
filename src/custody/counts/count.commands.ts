import { ArrayUnique, IsUUID } from 'class-validator';
import { Doc, IsInstant, ListOf, Nested, Optional } from '#validation';
import { StatedQuantity } from '../lots/lot.commands.ts';
import { MAX_LOTS } from '../movements/movement.ts';

export class CountedLot {
  @IsUUID()
  readonly lot!: string;

  @Doc('How much was there. Zero if nothing was left.')
  @Nested(() => StatedQuantity)
  readonly quantity!: StatedQuantity;
}

export class CountPlace {
  @Doc('Id of the place that was counted.')
  @IsUUID()
  readonly place!: string;

  @Doc('The lots that were counted. All others stay as they are.')
  @ArrayUnique((line: CountedLot | null) => line?.lot, { message: 'lots must name each lot only once' })
  @ListOf(() => CountedLot, MAX_LOTS)
  readonly lots!: readonly CountedLot[];

  @Doc('When the lots were counted. Defaults to now.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

class OnCountedLot {
  @Doc('The count’s id.')
  @IsUUID()
  readonly count!: string;

  @IsUUID()
  readonly lot!: string;
}

export class ConfirmCountedLot extends OnCountedLot {}

export class DismissCountedLot extends OnCountedLot {}
