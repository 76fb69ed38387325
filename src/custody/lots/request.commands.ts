import { IsUUID, ValidateIf } from 'class-validator';
import { Doc, IsText, Nested, Optional } from '#validation';
import { StatedQuantity } from './lot.commands.ts';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';

export class RequestMaterial {
  @Doc('Id of the party making the request.')
  @IsUUID()
  readonly party!: string;

  @Doc('Id of the lot wanted. Required unless `material` is given.')
  @ValidateIf(({ lot, material }: RequestMaterial) => lot !== undefined || material === undefined)
  @IsUUID()
  readonly lot?: string;

  @Doc('Code of the material wanted, to let a keeper choose the lot.')
  @Optional()
  @IsMaterialCode()
  readonly material?: string;

  @Doc('How much of the material is wanted. Required with `material`.')
  @ValidateIf(({ quantity, material }: RequestMaterial) => quantity !== undefined || material !== undefined)
  @Nested(() => StatedQuantity)
  readonly quantity?: StatedQuantity;

  @Doc('What the party wants it for.')
  @IsText(1000)
  readonly purpose!: string;
}

export class DeclineRequest {
  @IsUUID()
  readonly request!: string;
}

export class WithdrawRequest {
  @IsUUID()
  readonly request!: string;
}
