// Commands for entering and removing a material's CO₂e factors.
import { IsBoolean, IsIn, Matches } from 'class-validator';
import { AMOUNT } from '#kernel';
import { Doc, IsDay, IsText, Optional, PublicText } from '#validation';
import { FIGURE_UNITS, type FigureUnit } from '../ledger/figures.ts';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';

const UNIT = 'Whether the factor is per kilogram, per litre or per piece.';

export class SetCo2eFactor {
  @IsMaterialCode()
  readonly material!: string;

  @Doc(UNIT)
  @IsIn(FIGURE_UNITS)
  readonly unit!: FigureUnit;

  @Doc('The kilograms of CO₂e avoided by one `unit`, as a decimal in a string. Divide kilograms per tonne by 1,000.')
  @Matches(AMOUNT, { message: 'amount must be zero or a positive decimal number, in a string' })
  readonly amount!: string;

  @Doc('Where the figure comes from, such as a study’s title or a web address. It is not encrypted.')
  @IsText(500)
  @PublicText('outflow')
  readonly source!: string;

  @Doc(
    'The first day on which it applies. It then lasts until the next factor begins. If left out, it replaces them all.',
  )
  @Optional()
  @IsDay()
  readonly from?: string;

  @Doc('Without `from`: replaces only the factor that has no first day, and keeps the later ones.')
  @Optional()
  @IsBoolean()
  readonly keepsLater?: boolean;
}

export class RemoveCo2eFactor {
  @IsMaterialCode()
  readonly material!: string;

  @Doc(UNIT)
  @IsIn(FIGURE_UNITS)
  readonly unit!: FigureUnit;

  @Doc(
    'Removes only the factor that begins on this day, so the previous one applies again. If left out, all are removed.',
  )
  @Optional()
  @IsDay()
  readonly from?: string;
}
