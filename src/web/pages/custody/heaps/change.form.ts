// The forms that change a lot, and the commands that they become.
import { ArrayMaxSize, IsIn, IsUUID, ValidateBy, ValidateIf } from 'class-validator';
import {
  MergeLots,
  MoveLot,
  RecordFind,
  RecoverTaken,
  SplitLot,
  WRITE_OFF_CAUSES,
  WriteOff,
} from '#custody/heaps/heaps.commands.ts';
import { OPERATIONS } from '#custody/heaps/operations.ts';
import { defined, type Unit } from '#kernel';
import { IsText, Optional } from '#validation';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import type { Visit } from '#web/visit.ts';
import { IsIdOrNew } from '../lots/inline-registration.ts';

/** Forms in the same group link to each other. */
export const GROUPS = [['split', 'merge', 'move'], [...WRITE_OFF_CAUSES, 'found'], ['recovered']] as const;
export const CHANGES = GROUPS.flat();
export type ChangeForm = (typeof CHANGES)[number];

/** The maximum number of lots that the merge form lists. */
export const MAX_CHOICES = 100;

export const changePath = (lot: string, change: ChangeForm): string => `/lots/${lot}/change/${change}`;

const RequiredForForm = (form: ChangeForm) =>
  ValidateIf(({ change }: FilledChange, value) => change === form || value !== undefined);

export class FilledChange {
  @IsUUID()
  readonly lot!: string;

  @IsIn(CHANGES)
  readonly change!: ChangeForm;

  @Optional()
  @IsText(40)
  readonly amount?: string;

  @ValidateIf(({ change }: FilledChange) => change === 'merge')
  @IsUUID(undefined, { each: true })
  @ArrayMaxSize(MAX_CHOICES)
  @ValidateBy({ name: 'ticked', validator: { validate: (lots) => Array.isArray(lots) && lots.length > 0 } })
  readonly lots: readonly string[] = [];

  @RequiredForForm('move')
  @IsIdOrNew()
  readonly place?: string;

  @Optional()
  @IsText(200)
  readonly newPlace?: string;

  @Optional()
  @IsIn(OPERATIONS)
  readonly operation?: string;

  @RequiredForForm('found')
  @IsText(1000)
  readonly reason?: string;

  @Optional()
  @IsText(40)
  readonly when?: string;
}

export function toChangeCommand(
  visit: Visit,
  { lot, change, amount = '', lots, place, operation, reason, when }: FilledChange,
  unit: Unit,
): object {
  if (change === 'merge') return Object.assign(new MergeLots(), { lot, lots });
  if (change === 'move') return Object.assign(new MoveLot(), { lot, place });
  const quantity = parseTypedQuantity(visit, 'amount', amount, unit);
  if (change === 'split') return Object.assign(new SplitLot(), { lot, parts: [quantity] });
  const booking = { lot, quantity, ...defined({ reason, occurredAt: parseTypedTime(visit, when) }) };
  if (change === 'found') return Object.assign(new RecordFind(), booking);
  if (change === 'recovered') return Object.assign(new RecoverTaken(), booking);
  return Object.assign(new WriteOff(), { ...booking, cause: change, ...defined({ operation }) });
}
