// Commands for changing a loan's day, and for recording that it came back. Lending is an offer with `loan`.
import { IsUUID } from 'class-validator';
import { Doc, IsDay, IsInstant, Nested, Optional } from '#validation';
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

  @Doc('When it came back, if it is being recorded later.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

export class ExtendLoan {
  @IsUUID()
  readonly lot!: string;

  @Doc('The new last day of the loan, in the community’s time zone, such as `2147-03-21`.')
  @IsDay()
  readonly until!: string;
}
