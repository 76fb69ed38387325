// What comes in, as its page sends it.
import { hash } from 'node:crypto';
import { IsIn, IsUUID, Matches } from 'class-validator';
import { IsWasteCode, RegisterLot, RegisterMaterial } from '../../custody/commands/index.ts';
import { IsText, Optional } from '../../validation/index.ts';
import { codeOf } from '../kit/code.ts';

export const INTAKE_UNITS = ['KGM', 'TNE', 'LTR', 'MTQ', 'H87'] as const;

export class FilledLot {
  @IsText(64)
  readonly material!: string;

  /** `12.5`, and also `12,5`. */
  @Matches(/^ *\d{1,15}(?:[.,]\d{1,9})? *$/)
  readonly amount!: string;

  @IsIn(INTAKE_UNITS)
  readonly unit!: (typeof INTAKE_UNITS)[number];

  @IsUUID()
  readonly custodian!: string;

  @IsUUID()
  readonly owner!: string;

  @IsText(200)
  readonly location!: string;

  @IsText(1_000)
  readonly provenance!: string;
}

const METHODS = { KGM: 'weighed', TNE: 'weighed', H87: 'counted', LTR: 'estimated', MTQ: 'estimated' } as const;

export function lotOf({ amount, unit, ...rest }: FilledLot): RegisterLot {
  return Object.assign(new RegisterLot(), { ...rest, quantity: { amount: amount.trim().replace(',', '.'), unit }, method: METHODS[unit], model: 'segregated' });
}

export class FilledMaterial {
  @IsText(200)
  readonly name!: string;

  @Optional()
  @IsWasteCode()
  readonly wasteCode?: string;
}

export function materialOf({ name, wasteCode }: FilledMaterial): RegisterMaterial {
  const is = wasteCode === undefined ? { productClass: 'product' } : { wasteCode };
  return Object.assign(new RegisterMaterial(), { material: codeOf(name) || `material-${hash('sha256', name).slice(0, 8)}`, name, ...is });
}
