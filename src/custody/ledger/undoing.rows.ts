// Takes returns out of the figures: off what was passed on, on the sale's day, and off what was received. A log from
// before 2.0 gets that only at its notice of format 9, so that earlier positions, and so published reports, stay as they
// were.
import { addAmounts, instantOf, negated, type Recorded, type Unit } from '#kernel';
import { json, temporal, type FormatNoticed, type ReaderOf, type RowsOf } from '#runtime';
import type { Posting } from './equation.ts';
import { addToFigures, type DatedEntry, type FigureRows } from './figures.rows.ts';
import { findDayOfEntry } from './calendar.rows.ts';
import type { Undoing } from './returns.rows.ts';

type Source = Pick<DatedEntry, 'key' | 'lot'>;
type Waiting = readonly { readonly entry: Source; readonly postings: readonly Posting[] }[];

export const undoingTables = {
  /** One row, until the notice: what it will take out of the figures. */
  beforeUndoing: temporal({ waiting: json<Waiting>() }),
  /** The former owner and the new one of each return, keyed by its log position. */
  returner: temporal({ buyer: 'text', owner: 'text' }),
};

type Rows = FigureRows & RowsOf<typeof undoingTables>;

const KEY = 'ledger';
export const UNDOING_FORMAT = 9;

/** Whether this is a position from before 2.0, when a return counted as received and left its sale standing. */
export const countsReturnsTwice = ({ beforeUndoing }: ReaderOf<typeof undoingTables>): boolean =>
  beforeUndoing.get(KEY) !== undefined;

export const hasReturnsToUndo = ({ beforeUndoing }: ReaderOf<typeof undoingTables>): boolean =>
  Boolean(beforeUndoing.get(KEY)?.waiting.length);

function toPostings(rows: Rows, { sale, return: back, amount }: Undoing, material: string, unit: Unit): Posting[] {
  const { buyer: otherOwner, owner } = rows.returner.require(String(back));
  const undone = { owner, otherOwner, material, quantity: negated({ amount, unit }) };
  return [
    { ...undone, term: 'given', passedOnAt: sale },
    { ...undone, term: 'received', passedOnAt: back },
  ];
}

/** An entry's postings as the figures count them. What a return undoes is netted, so that its list has no such row. */
export function withUndoings(
  rows: Rows,
  entry: Source & Pick<DatedEntry, 'datedBy'> & { readonly material: string; readonly unit: Unit },
  postings: readonly Posting[],
  undoings: readonly Undoing[],
): readonly Posting[] {
  if (undoings.length === 0) return postings;
  const { key, lot, datedBy, material, unit } = entry;
  const undone = undoings.flatMap((one) => toPostings(rows, one, material, unit));
  const waiting = rows.beforeUndoing.cell(KEY, 'waiting');
  if (waiting) {
    rows.beforeUndoing.change(KEY, { waiting: [...waiting, { entry: { key, lot }, postings: undone }] });
    return postings;
  }
  const sums = new Map<string, Posting>();
  for (const one of [...postings.filter(({ term }) => term !== 'held'), ...undone]) {
    const name = `${one.term} ${one.otherOwner} ${one.passedOnAt ?? datedBy}`;
    const { quantity, ...first } = sums.get(name) ?? { ...one, quantity: { amount: '0', unit } };
    sums.set(name, { ...first, quantity: { amount: addAmounts(quantity.amount, one.quantity.amount), unit } });
  }
  return [...sums.values()];
}

export function projectFormatNotice({ data, position, time }: Recorded<FormatNoticed>, rows: Rows): void {
  const waiting = rows.beforeUndoing.cell(KEY, 'waiting');
  if (!(data.format >= UNDOING_FORMAT)) return waiting ? undefined : rows.beforeUndoing.open(KEY, { waiting: [] });
  if (!waiting) return;
  rows.beforeUndoing.close(KEY);
  const revision = { position, at: instantOf(time) };
  for (const { entry, postings } of waiting)
    for (const posting of postings) {
      const datedBy = posting.passedOnAt ?? position;
      addToFigures(
        rows,
        { ...entry, day: findDayOfEntry(rows, datedBy), datedBy, operation: undefined, revision },
        posting,
      );
    }
}
