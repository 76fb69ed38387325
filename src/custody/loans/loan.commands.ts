// The command with which a keeper records that a loan came back. Lending is an offer with `loan`.
import { IsUUID } from 'class-validator';
import { Doc, Nested, Optional } from '#validation';
import { StatedQuantity } from '../lots/lot.commands.ts';

export class RecordLoanReturn {
  @IsUUID()
  readonly lot!: string;

  @Doc('How much came back; the whole lot by default. The rest stays on loan.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly quantity?: StatedQuantity;

  @Doc('Id of the place where it is now. By default, the place that it was lent from.')
  @Optional()
  @IsUUID()
  readonly place?: string;
}
