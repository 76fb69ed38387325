// The view of stock counts, with one line for each counted lot.
import { add, convert, subtract, type Unit } from '#kernel';
import { oneOf, temporal, view, type RowsOf } from '#runtime';
import type { QuantityBooked } from '../lot-state/movement.events.ts';
import type { Comparison, CountEvent, CountOutcome } from './count.events.ts';

const tables = {
  count: temporal(
    {
      place: 'text',
      location: 'text',
      countedBy: 'text',
      occurredAt: 'instant',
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
      reviewedBy: 'text?',
    },
    [['count'], ['lot', 'outcome']],
  ),
  /** Maps the log position of a booking to the key of the `line` row that it was booked for. */
  booking: temporal({ line: 'text' }),
} as const;

const countLineKey = (count: string, lot: string): string => `${count}.${lot}`;

const toComparisonColumns = ({ counted, book, outcome }: Comparison) => ({
  unit: book.unit,
  counted: counted.amount,
  book: book.amount,
  difference: subtract(counted, book).amount,
  outcome,
});

function adjustWaitingCount(rows: RowsOf<typeof tables>, count: string, delta: number): void {
  const waiting = rows.count.require(count).waiting + delta;
  rows.count.change(count, { waiting, state: waiting > 0 ? 'waiting' : 'settled' });
}

export const stockCountsView = view<CountEvent | QuantityBooked>()({
  name: 'stock-counts',
  version: 3,
  tables,
  project: {
    PlaceCounted: ({ data: { count, ...header } }, rows) =>
      rows.count.open(count, { ...header, waiting: 0, state: 'settled' }),

    LotCounted({ data }, rows) {
      const { count, lot, material, outcome, supersedes } = data;
      rows.line.open(countLineKey(count, lot), {
        count,
        lot,
        material,
        ...toComparisonColumns(data),
        booked: '0',
        reviewedBy: null,
      });
      if (outcome === 'waiting') adjustWaitingCount(rows, count, 1);
      if (supersedes === undefined) return;
      rows.line.change(countLineKey(supersedes, lot), { outcome: 'superseded' });
      adjustWaitingCount(rows, supersedes, -1);
    },

    QuantityBooked({ data: { lot, change, partOf, corrects, settles }, position }, rows) {
      if (corrects === undefined && partOf?.kind === 'count')
        rows.booking.open(String(position), { line: countLineKey(partOf.id, settles?.lot ?? lot) });
      const key = rows.booking.current(String(corrects ?? position))?.line;
      const line = key && rows.line.current(key);
      if (!line) return;
      const { unit } = line;
      rows.line.change(key, { booked: add({ amount: line.booked, unit }, convert(change, unit)).amount });
    },

    CountedLotReviewed({ data, actor }, rows) {
      rows.line.change(countLineKey(data.count, data.lot), { ...toComparisonColumns(data), reviewedBy: actor });
      adjustWaitingCount(rows, data.count, -1);
    },
  },
});
