// The fields of the forms for lending and for recording a return.
import { IntersectionType, PickType } from '@nestjs/mapped-types';
import { IsText, Optional } from '#validation';
import { LoanTerms } from '../../lots/lot.commands.ts';
import { ChosenRecipient } from '../../lots/pages/inline-registration.ts';
import { RecordLoanReturn } from '../loan.commands.ts';

class FilledAmount extends PickType(RecordLoanReturn, ['lot'] as const) {
  @Optional()
  @IsText(40)
  readonly amount?: string;
}

export class FilledLoan extends IntersectionType(FilledAmount, ChosenRecipient, LoanTerms) {}

export class FilledLoanReturn extends IntersectionType(FilledAmount, PickType(RecordLoanReturn, ['place'] as const)) {}
