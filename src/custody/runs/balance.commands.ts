// The input, product and loss lines that run and recipe commands share.
import { IsIn, Matches } from 'class-validator';
import { AMOUNT, dimensionOf, UNITS, type Unit } from '#kernel';
import { Doc, IsText, Nested, Optional } from '#validation';
import { StatedQuantity } from '../lots/lot.commands.ts';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';

/** The most product lines, and the most loss lines, in one batch. */
export const MAX_LINES = 20;

export class BatchMass {
  @Matches(AMOUNT, { message: 'amount must be a decimal number in a string, such as "120.5"' })
  readonly amount!: string;

  @Doc('Kilogram, tonne or gram.')
  @IsIn(UNITS.filter((unit) => dimensionOf(unit) === 'mass'))
  readonly unit!: Unit;
}

export class WithMass {
  @Doc('What it weighs. Required for pieces and volumes.')
  @Optional()
  @Nested(() => BatchMass)
  readonly mass?: BatchMass;
}

export class BatchLine extends WithMass {
  @IsMaterialCode()
  readonly material!: string;

  @Doc('How much of the material.')
  @Nested(() => StatedQuantity)
  readonly quantity!: StatedQuantity;
}

export class BatchLoss {
  @Doc('What was lost, such as water or off-gas.')
  @IsText(100)
  readonly name!: string;

  @Doc('How much was lost.')
  @Nested(() => BatchMass)
  readonly mass!: BatchMass;
}
