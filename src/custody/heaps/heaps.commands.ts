// Commands that change a lot without handing it over.
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsIn, IsUUID } from 'class-validator';
import { Doc, IsInstant, IsText, ListOf, Nested, Optional } from '#validation';
import { StatedQuantity } from '../lots/lot.commands.ts';
import { MAX_LOTS } from '../movements/movement.ts';
import { OPERATIONS, type Operation } from './operations.ts';

export const WRITE_OFF_CAUSES = ['used', 'disposed', 'lost', 'taken'] as const;
export type WriteOffCause = (typeof WRITE_OFF_CAUSES)[number];

export class ActOnLot {
  @IsUUID()
  readonly lot!: string;

  @Doc('When it happened, if you are recording it later.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

export class SplitLot extends ActOnLot {
  @Doc('The quantities to split off. Each becomes a new lot, and something must stay behind.')
  @ListOf(() => StatedQuantity, MAX_LOTS - 1)
  @ArrayMinSize(1)
  readonly parts!: readonly StatedQuantity[];
}

export class MergeLots extends ActOnLot {
  @Doc('Ids of the lots that go into this one.')
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(MAX_LOTS - 1)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly lots!: readonly string[];
}

export class MoveLot extends ActOnLot {
  @Doc('Id of the place that the lot goes to.')
  @IsUUID()
  readonly place!: string;
}

export class WriteOff extends ActOnLot {
  @Doc('Whether the material was used up, disposed of, lost or stolen (`taken`).')
  @IsIn(WRITE_OFF_CAUSES)
  readonly cause!: WriteOffCause;

  @Doc('How much is gone. By default, the whole lot.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly quantity?: StatedQuantity;

  @Doc('The recovery or disposal code from Directive 2008/98/EC. Required for `disposed`, and not allowed otherwise.')
  @Optional()
  @IsIn(OPERATIONS)
  readonly operation?: Operation;

  @Doc('What happened. Required for `lost` and `taken`.')
  @Optional()
  @IsText(1000)
  readonly reason?: string;
}

export class RecordFind extends ActOnLot {
  @Doc('How much more there is than the books say.')
  @Nested(() => StatedQuantity)
  readonly quantity!: StatedQuantity;

  @Doc('Where or how it was found.')
  @IsText(1000)
  readonly reason!: string;
}

export class RecoverTaken extends ActOnLot {
  @Doc('How much came back. By default, all that is missing.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly quantity?: StatedQuantity;

  @Doc('How it came back.')
  @Optional()
  @IsText(1000)
  readonly reason?: string;
}
