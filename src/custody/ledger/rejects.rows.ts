// Sums the rejects that runs disposed of, by what went into those runs. Rejects are a material of their own, so the
// other figures do not say where they came from.
import { addAmounts, isInPeriod, type Day, type Period, type Unit } from '#kernel';
import { json, oneOf, temporal, type ReaderOf, type RowsOf } from '#runtime';
import type { LotLine } from '../runs/recording/run.ts';
import type { Posting } from './equation.ts';

export const rejectTables = {
  /** The materials that went into the run, keyed by the lot of its rejects. */
  reject: temporal({ inputs: json<readonly string[]>() }),
  /** Keyed by month and by all columns but the amounts. */
  rejected: temporal({
    material: 'text',
    unit: oneOf<Unit>(),
    inputs: json<readonly string[]>(),
    amounts: json<Readonly<Record<Day, string>>>(),
  }),
};

type Rows = RowsOf<typeof rejectTables>;

export function noteRejects({ reject }: Rows, run: Readonly<Record<'inputs' | 'outputs', readonly LotLine[]>>): void {
  const inputs = [...new Set(run.inputs.map(({ material }) => material))].toSorted();
  for (const { lot, operation } of run.outputs) if (operation) reject.open(lot, { inputs });
}

export function addToRejects({ reject, rejected }: Rows, lot: string, day: Day, { material, quantity }: Posting): void {
  const inputs = reject.cell(lot, 'inputs');
  if (!inputs) return;
  const key = [day.slice(0, 7), material, quantity.unit, ...inputs].join(' ');
  const before = rejected.cell(key, 'amounts') ?? {};
  const amounts = { ...before, [day]: addAmounts(before[day] ?? '0', quantity.amount) };
  rejected.put(key, { material, unit: quantity.unit, inputs, amounts });
}

/** One amount for each day and kind of run. */
export const listRejects = ({ rejected }: ReaderOf<typeof rejectTables>, period: Period) =>
  [...rejected.scan()].flatMap(({ material, unit, inputs, amounts }) =>
    Object.entries(amounts).flatMap(([day, amount]) =>
      isInPeriod(day, period) ? { material, unit, inputs, day, amount } : [],
    ),
  );
