// Commands for taking in loads, and for tares and open matters.
import { IsBoolean, IsIn, IsUUID, Matches, ValidateIf } from 'class-validator';
import { Doc, IsInstant, IsText, Nested, Optional } from '#validation';
import { StatedQuantity } from '../lots/lot.commands.ts';
import { CUSTODY_MODELS, METHODS, type CustodyModel, type Method } from '../lot-state/lot.events.ts';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';
import { IN_COUNT, type InCount } from '../lot-state/standing-counts.ts';
import { ENTRY_KINDS, type EntryKind } from './intake.events.ts';

export class TakeInLoad {
  @IsMaterialCode()
  readonly material!: string;

  @Doc('What the scale shows, including any tare. Or the volume, or the number of pieces.')
  @Nested(() => StatedQuantity)
  readonly quantity!: StatedQuantity;

  @Doc('The empty weight of the container or vehicle, which is taken off. `GET /tares` lists the known ones.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly tare?: StatedQuantity;

  @Doc('How the quantity was determined. By default mass is weighed, pieces are counted and volume is estimated.')
  @Optional()
  @IsIn(METHODS)
  readonly method?: Method;

  @Doc('The owner’s id: the community, a member or a registered party.')
  @IsUUID()
  readonly owner!: string;

  @Doc('Id of the party that holds the load and is responsible for it.')
  @IsUUID()
  readonly custodian!: string;

  @Doc('Id of the place where it was unloaded. Required unless it goes into a heap.')
  @ValidateIf(({ place, into }: TakeInLoad) => place !== undefined || into === undefined)
  @IsUUID()
  readonly place?: string;

  @Doc('Where the material came from. Required without `broughtBy` or `isOpeningStock`.')
  @ValidateIf(
    (load: TakeInLoad) => load.provenance !== undefined || (load.broughtBy === undefined && !load.isOpeningStock),
  )
  @IsText(1000)
  readonly provenance?: string;

  @Doc('Id of the member or former member who brought it. Only members can send or see this.')
  @Optional()
  @IsUUID()
  readonly broughtBy?: string;

  @Doc(
    'Set this for stock that was already here when the books began. It is booked as found, not as taken in. That is ' +
      'possible for 90 days after the first lot was recorded.',
  )
  @Optional()
  @IsBoolean()
  readonly isOpeningStock?: boolean;

  @Doc('Id of the lot that it is added to. By default it starts a new heap.')
  @Optional()
  @IsUUID()
  readonly into?: string;

  @Doc('The ISO 22095 chain-of-custody model. By default the heap’s, or `segregated` for a new heap.')
  @Optional()
  @IsIn(CUSTODY_MODELS)
  readonly model?: CustodyModel;

  @Doc('Number of the weighbridge ticket or count sheet.')
  @Optional()
  @IsText(200)
  readonly ticket?: string;

  @Doc('When it arrived, if that was earlier.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;

  @Doc(
    'Whether a load that is dated before a count of its heap was in the heap then. `yes`, the default: the heap keeps ' +
      'its amount, and that count’s difference changes. `no`: the load joins the heap after its last count. `ask`: the ' +
      'load is refused if the count would then have a loss. The same answers apply to a heap that began as opening ' +
      'stock after the load’s date. There, the default is `no`.',
  )
  @Optional()
  @IsIn(IN_COUNT)
  readonly inCount?: InCount;

  @Doc('Set this to record the amount even if it is unusually large.')
  @Optional()
  @IsBoolean()
  readonly confirmed?: boolean;
}

export class RecordTare {
  @Doc('What the container or vehicle is called, or its number plate.')
  @IsText(100)
  readonly name!: string;

  @Doc('Its empty weight.')
  @Nested(() => StatedQuantity)
  readonly mass!: StatedQuantity;
}

export class RemoveTare {
  @Doc('The tare’s id.')
  @IsUUID()
  readonly tare!: string;
}

export class OpenMatter {
  @Doc('The kind of entry that was refused.')
  @IsIn(ENTRY_KINDS)
  readonly kind!: EntryKind;

  @IsMaterialCode()
  readonly material!: string;

  @Doc('How much material moved.')
  @Nested(() => StatedQuantity)
  readonly quantity!: StatedQuantity;

  @Doc('Id of the lot that the entry named.')
  @Optional()
  @IsUUID()
  readonly lot?: string;

  @Doc('Id of the party that the material went to or came from.')
  @Optional()
  @IsUUID()
  readonly party?: string;

  @Doc('The name that was typed instead of choosing a party.')
  @Optional()
  @IsText(200)
  readonly typedParty?: string;

  @Doc('Name of the refusal, such as `DeniedByProtocol`.')
  @Matches(/^[A-Z][A-Za-z]{0,63}$/, { message: 'refusal must be the name of a refusal' })
  readonly refusal!: string;

  @Doc('When the material moved, if that was earlier.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

export class ResolveMatter {
  @Doc('The open matter’s id.')
  @IsUUID()
  readonly matter!: string;

  @Doc('What was done about it.')
  @IsText(1000)
  readonly resolution!: string;
}
