// The filters that `/lots` and `/balances` share.
import { IsUUID } from 'class-validator';
import { Doc, IsText, Optional } from '#validation';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';

export class LotQuery {
  @Doc('Only lots held by the party with this id.')
  @Optional()
  @IsUUID()
  readonly custodian?: string;

  @Doc('Only lots owned by the party with this id.')
  @Optional()
  @IsUUID()
  readonly owner?: string;

  @Doc('Only lots of the material with this code.')
  @Optional()
  @IsMaterialCode()
  readonly material?: string;

  @Doc('Only lots at the place with this id.')
  @Optional()
  @IsUUID()
  readonly place?: string;

  @Doc(
    'Words to find in a lot’s number, source or location, or in its material’s code, name or waste code. Parts of words count. Case, accents and word order are ignored.',
  )
  @Optional()
  @IsText(200)
  readonly search?: string;
}
