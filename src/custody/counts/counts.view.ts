// The view of stock counts, with one line for each counted lot.
import { add, convert, subtract, type Unit } from '#kernel';
import { nullable, oneOf, temporal, view, type RowsOf } from '#runtime';
import type { CountReopened, QuantityBooked } from '../lot-state/movement.events.ts';
import type { Comparison, CountEvent, CountOutcome, WaitingReason } from './count.events.ts';

const tables = {
  count: temporal(
    {
      place: 'text',
      location: 'text',
      countedBy: 'text',
      occurredAt: 'instant',
      position: 'integer',
      waiting: 'integer',
      state: oneOf<'waiting' | 'settled'>(),
    },
    [['state'], ['countedBy'], ['occurredAt']],
  ),
  line: temporal(
    {
      count: 'text',
      lot: 'text',
      material: 'text',
      unit: oneOf<Unit>(),
      counted: 'text',
      book: 'text',
      difference: 'text',
      booked: 'text',
      outcome: oneOf<CountOutcome>(),
      because: nullable(oneOf<WaitingReason>()),
      replaces: 'text?',
      enteredBy: 'text',
      reviewedBy: 'text?',
    },
    [['count'], ['lot', 'outcome']],
  ),
  /** Maps the log position of a booking to the key of the `line` row that it was booked for. */
  booking: temporal({ line: 'text' }),
} as const;

const countLineKey = (count: string, lot: string): string => `${count}.${lot}`;

const toComparisonColumns = ({
  counted,
  book,
  outcome,
  because,
}: Pick<Comparison, 'counted' | 'book' | 'outcome' | 'because'>) => ({
  unit: book.unit,
  counted: counted.amount,
  book: book.amount,
  difference: subtract(counted, book).amount,
  outcome,
  because: outcome === 'waiting' ? (because ?? 'large') : null,
});

function adjustWaitingCount(rows: RowsOf<typeof tables>, count: string, delta: number): void {
  const waiting = rows.count.require(count).waiting + delta;
  rows.count.change(count, { waiting, state: waiting > 0 ? 'waiting' : 'settled' });
}

function supersedeLine(rows: RowsOf<typeof tables>, count: string, lot: string): void {
  const key = countLineKey(count, lot);
  if (rows.line.require(key).outcome === 'waiting') adjustWaitingCount(rows, count, -1);
  rows.line.change(key, { outcome: 'superseded', because: null, booked: '0' });
}

/** What was booked for a replaced count now belongs to the new one. */
function takeOverLine(rows: RowsOf<typeof tables>, { count, lot, outcome, replaces }: Comparison): void {
  if (replaces === undefined || (outcome !== 'agrees' && outcome !== 'booked')) return;
  const { booked } = rows.line.require(countLineKey(replaces, lot));
  rows.line.change(countLineKey(count, lot), { booked });
  supersedeLine(rows, replaces, lot);
}

export const stockCountsView = view<CountEvent | CountReopened | QuantityBooked>()({
  name: 'stock-counts',
  version: 4,
  tables,
  project: {
    PlaceCounted: ({ data: { count, ...header }, position }, rows) =>
      rows.count.open(count, { ...header, position, waiting: 0, state: 'settled' }),

    LotCounted({ data, actor }, rows) {
      const { count, lot, material, outcome, supersedes } = data;
      rows.line.open(countLineKey(count, lot), {
        count,
        lot,
        material,
        ...toComparisonColumns(data),
        booked: '0',
        replaces: data.replaces ?? null,
        enteredBy: actor,
        reviewedBy: null,
      });
      if (outcome === 'waiting') adjustWaitingCount(rows, count, 1);
      if (supersedes !== undefined) supersedeLine(rows, supersedes, lot);
      takeOverLine(rows, data);
    },

    CountReopened({ data, actor }, rows) {
      const columns = toComparisonColumns({ ...data, outcome: 'waiting', because: 'grown' });
      rows.line.change(countLineKey(data.count, data.lot), { ...columns, enteredBy: actor, reviewedBy: null });
      adjustWaitingCount(rows, data.count, 1);
    },

    QuantityBooked({ data: { lot, change, partOf, corrects, settles }, position }, rows) {
      const named = partOf?.kind === 'count' ? countLineKey(partOf.id, settles?.lot ?? lot) : undefined;
      if (corrects === undefined && named) rows.booking.open(String(position), { line: named });
      const key = settles ? named : rows.booking.current(String(corrects ?? position))?.line;
      const line = key && rows.line.current(key);
      if (!line) return;
      const { unit } = line;
      rows.line.change(key, { booked: add({ amount: line.booked, unit }, convert(change, unit)).amount });
    },

    CountedLotReviewed({ data, actor }, rows) {
      rows.line.change(countLineKey(data.count, data.lot), { ...toComparisonColumns(data), reviewedBy: actor });
      adjustWaitingCount(rows, data.count, -1);
      takeOverLine(rows, data);
    },
  },
});
