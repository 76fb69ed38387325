// Commands for entering and removing a material's CO₂e factors.
import { IsIn, Matches } from 'class-validator';
import { AMOUNT } from '#kernel';
import { Doc, IsText } from '#validation';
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
  readonly source!: string;
}

export class RemoveCo2eFactor {
  @IsMaterialCode()
  readonly material!: string;

  @Doc(UNIT)
  @IsIn(FIGURE_UNITS)
  readonly unit!: FigureUnit;
}
