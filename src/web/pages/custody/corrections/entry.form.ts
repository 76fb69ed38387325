// The fields of the forms that correct an entry or strike it out.
import { IsIn, IsUUID, Matches } from 'class-validator';
import { CorrectEntry } from '#custody/corrections/correction.commands.ts';
import { defined, UNITS, type Quantity, type Unit } from '#kernel';
import { IsText, Optional } from '#validation';
import { CheckedFigures } from '../trade/checked.form.ts';

class OnEntry extends CheckedFigures {
  @IsUUID()
  readonly lot!: string;

  @Matches(/^[1-9]\d{0,14}$/)
  readonly entry!: string;
}

export class FilledCorrection extends OnEntry {
  @IsText(40)
  readonly amount!: string;

  @IsIn(UNITS)
  readonly unit!: Unit;

  @Optional()
  @IsIn(['never-left', 'lost'])
  readonly rest?: string;

  @Optional()
  @IsText(500)
  readonly reason?: string;
}

export class FilledStrikingOut extends OnEntry {
  @IsText(500)
  readonly why!: string;
}

export const toCorrectEntryCommand = (
  { lot, entry }: OnEntry,
  reason: string | undefined,
  quantity?: Quantity,
): CorrectEntry => Object.assign(new CorrectEntry(), { lot, entry: Number(entry), ...defined({ reason, quantity }) });
