// The fields of the forms for lending and for recording a return.
import { IntersectionType, PickType } from '@nestjs/mapped-types';
import { IsText, Optional } from '#validation';
import { LoanTerms } from '#custody/lots/lot.commands.ts';
import { ChosenRecipient } from '../lots/inline-registration.ts';
import { RecordLoanReturn } from '#custody/loans/loan.commands.ts';

class FilledLoad extends PickType(RecordLoanReturn, ['lot'] as const) {
  @Optional()
  @IsText(40)
  readonly amount?: string;

  @Optional()
  @IsText(40)
  readonly when?: string;
}

export class FilledLoan extends IntersectionType(FilledLoad, ChosenRecipient, LoanTerms) {}

export class FilledLoanReturn extends IntersectionType(FilledLoad, PickType(RecordLoanReturn, ['place'] as const)) {}
