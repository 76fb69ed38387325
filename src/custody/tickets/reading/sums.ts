// Compares a file's totals with the lines above them. A mismatch suggests that lines were lost or misread.
import { inBaseUnit, type Quantity, type Unit } from '#kernel';
import { parseAmountCell } from './amounts.ts';
import { EntryReader } from './entries.ts';
import { Findings, type Notation, type WrongSum } from './findings.ts';
import type { Row, Rows, SumRow } from './rows.ts';

/**
 * The most total lines to check in one file. The cost grows quadratically: to allow for nested subtotals, each total is
 * tried against the lines after each earlier total.
 */
const MAX_SUMS = 100;

/** Running totals, keyed by what they cover. Floating point is good enough, since they only decide whether to warn. */
type Totals = Map<string, number>;

/**
 * Adds a line to every kind of total that a weighbridge program might print: all lines, incoming lines, lines that are
 * not cancelled, incoming minus outgoing, and the lines of one material, source or state.
 */
function addToTotals(totals: Totals, { state, cell }: Row, { amount, unit }: Quantity): void {
  const signed = parseAmountCell(cell('net') || cell('gross'))?.isNegative ? -Number(amount) : Number(amount);
  const ways = {
    all: signed,
    counted: state === 'incoming' ? signed : 0,
    valid: state === 'cancelled' ? 0 : signed,
    balance: state === 'incoming' ? signed : state === 'cancelled' ? 0 : -Math.abs(signed),
  };
  const parts = {
    ...ways,
    [`of ${cell('material')}`]: signed,
    [`from ${cell('source')}`]: signed,
    [`as ${state}`]: signed,
  };
  for (const [part, value] of Object.entries(parts))
    totals.set(`${unit} ${part}`, (totals.get(`${unit} ${part}`) ?? 0) + value);
}

const toRoundedQuantity = (amount: number, unit: Unit): Quantity => ({
  amount: amount.toFixed(3).replace(/\.?0+$/, ''),
  unit,
});

/** Allows for a total that was rounded, in the base unit. */
function toleranceFor(stated: Quantity): number {
  const lastDigit = inBaseUnit({ ...stated, amount: (10 ** -(stated.amount.split('.')[1]?.length ?? 0)).toFixed(9) });
  return Math.min(Number(lastDigit.amount) / 2, Number(inBaseUnit(stated).amount) / 200) + 1e-6;
}

export function* findWrongSums(
  rows: readonly Row[],
  sums: readonly SumRow[],
  notation: Notation,
): Generator<void, WrongSum[]> {
  if (sums.length === 0) return [];
  // Discard this reader's findings, because an unreadable total does not make any load invalid.
  const reader = new EntryReader(rows, notation, new Findings());
  const totals: Totals = new Map();
  const earlier: Totals[] = [];
  const wrong: WrongSum[] = [];
  let next = 0;
  let usualUnit = '';
  for (const sum of sums.slice(0, MAX_SUMS)) {
    // A total above the first load covers the whole file.
    const upTo = sum.line < (rows[0]?.line ?? 0) ? Infinity : sum.line;
    for (let row = rows[next]; row && row.line < upTo; row = rows[(next += 1)]) {
      const net = reader.readNetQuantity(row);
      if (net) addToTotals(totals, row, inBaseUnit(net));
      usualUnit = row.cell('unit');
      yield;
    }
    const stated = reader.readNetQuantity({
      ...sum,
      cell: (meaning) => sum.cell(meaning) || (meaning === 'unit' ? usualUnit : ''),
    });
    if (!stated) continue;
    const { amount, unit } = inBaseUnit(stated);
    const tolerance = toleranceFor(stated);
    const amountAddedSince = (start: Totals | undefined, part: string): number =>
      (totals.get(part) ?? 0) - (start?.get(part) ?? 0);
    const agrees = [...totals.keys()].some(
      (part) =>
        part.startsWith(unit) &&
        [undefined, ...earlier].some(
          (start) => Math.abs(Math.abs(amountAddedSince(start, part)) - Number(amount)) <= tolerance,
        ),
    );
    const ofMaterial = `${unit} of ${sum.cell('material')}`;
    const part = sum.cell('material') && totals.has(ofMaterial) ? ofMaterial : `${unit} all`;
    const added = amountAddedSince(earlier.at(-1), part) || amountAddedSince(undefined, part);
    if (!agrees)
      wrong.push({ line: sum.line, stated: { amount, unit }, added: toRoundedQuantity(Math.abs(added), unit) });
    earlier.push(new Map(totals));
    yield;
  }
  return wrong;
}

/** One missed column makes most lines differ, so the first few say enough. */
const MAX_WRONG_LINES = 5;

/** In a sheet with a column for each material, compares each line's own total with the columns that were read. */
export function* findWrongLineTotals(
  { rows, lineTotals }: Pick<Rows, 'rows' | 'lineTotals'>,
  notation: Notation,
): Generator<void, WrongSum[]> {
  if (lineTotals.length === 0) return [];
  const reader = new EntryReader(rows, notation, new Findings());
  const byLine = Map.groupBy(rows, ({ line }) => line);
  const wrong: WrongSum[] = [];
  for (const total of lineTotals) {
    yield;
    const own = byLine.get(total.line) ?? [];
    const parts = own.flatMap((row) => reader.readNetQuantity(row) ?? []).map(inBaseUnit);
    const heading = total.heading('net')?.unit ? total.heading : (own[0] ?? total).heading;
    const written = reader.readNetQuantity({ ...total, heading });
    if (!written) continue;
    const stated = inBaseUnit(written);
    const sum = parts.reduce((all, { amount, unit }) => all + (unit === stated.unit ? Number(amount) : 0), 0);
    if (Math.abs(sum - Number(stated.amount)) <= toleranceFor(written)) continue;
    wrong.push({ line: total.line, stated, added: toRoundedQuantity(sum, stated.unit), isOfColumns: true });
    if (wrong.length === MAX_WRONG_LINES) break;
  }
  return wrong;
}
