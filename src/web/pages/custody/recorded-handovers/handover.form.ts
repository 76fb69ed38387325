// The fields of the sale and return forms.
import { IntersectionType, PickType } from '@nestjs/mapped-types';
import { IsIn } from 'class-validator';
import type { LotRow } from '#custody';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { defined } from '#kernel';
import { IsText, Optional } from '#validation';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import type { Visit } from '#web/visit.ts';
import { ChosenPlace } from '../lots/inline-registration.ts';

class FilledLoad extends PickType(RecordHandover, ['lot', 'purpose'] as const) {
  @Optional()
  @IsText(40)
  readonly amount?: string;

  @Optional()
  @IsText(40)
  readonly when?: string;
}

export class FilledReturn extends IntersectionType(FilledLoad, ChosenPlace) {
  @IsIn(['custody', 'ownership-and-custody'])
  readonly passes!: RecordHandover['passes'];
}

/**
 * Parses the fields that both forms share.
 * @throws Rejection MalformedRequest
 */
export const parseLoadFields = (visit: Visit, row: LotRow, { lot, purpose, amount, when }: FilledLoad) => ({
  lot,
  ...defined({
    purpose,
    quantity: amount === undefined ? undefined : parseTypedQuantity(visit, 'amount', amount, row.unit),
    occurredAt: parseTypedTime(visit, when),
  }),
});
