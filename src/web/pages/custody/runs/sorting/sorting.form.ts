// The fields of the form for sorting a heap: a run's form with one input.
import { IsBoolean, IsUUID, Matches, ValidateIf } from 'class-validator';
import { AMOUNT, type Quantity } from '#kernel';
import { IsText, Optional } from '#validation';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { assertMassBalance, totalMass, withMassInKilograms } from '#custody/runs/balance.ts';
import type { RecordRun } from '#custody/runs/recording/run.commands.ts';
import { assertWithinCapacity } from '#custody/runs/recording/recording.ts';
import type { FacilityShown } from '#custody/runs';
import { FilledRun } from '../recording/run.form.ts';

export class FilledSorting extends FilledRun {
  @IsUUID()
  readonly lot!: string;

  @Optional()
  @IsText(40)
  readonly amount?: string;

  @Optional()
  @IsBoolean()
  readonly all?: boolean;

  /** What the page showed as all of it, in kilograms. With a stated amount, the heap stays for earlier slips. */
  @ValidateIf(({ all }: FilledSorting) => all === true)
  @Matches(AMOUNT)
  readonly stock!: string;
}

/** How much leaves the heap: the typed amount, or all of it, or else as much as came out. */
export function readSortedAmount(visit: Visit, { amount, all, stock }: FilledSorting, run: RecordRun): Quantity {
  if (amount !== undefined) return parseTypedQuantity(visit, 'amount', amount, 'KGM');
  return all ? { amount: stock, unit: 'KGM' } : totalMass(run.outputs.map(withMassInKilograms));
}

/** Finds the usual slips before any material is brought to the facility. @throws Rejection */
export function assertRunFits(
  input: { material: string; quantity: Quantity },
  run: RecordRun,
  at: FacilityShown,
): void {
  const batch = { inputs: [withMassInKilograms(input)], outputs: run.outputs.map(withMassInKilograms), losses: [] };
  assertMassBalance(batch);
  assertWithinCapacity(batch, at);
}
