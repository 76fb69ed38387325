// Counts of stock, each with a line for every lot that was counted.
import { subtract } from '../../kernel/index.ts';
import { temporal, view, type RowsOf } from '../../runtime/index.ts';
import type { Comparison, CountEvent } from './count.events.ts';

const tables = {
  count: temporal({ place: 'text', location: 'text', countedBy: 'text', occurredAt: 'instant', waiting: 'integer', state: 'text' }, [['state'], ['countedBy']]),
  line: temporal(
    { count: 'text', lot: 'text', material: 'text', unit: 'text', counted: 'text', book: 'text', difference: 'text', outcome: 'text', reviewedBy: 'text?' },
    [['count'], ['lot', 'outcome']],
  ),
} as const;

const keyOf = (count: string, lot: string): string => `${count}.${lot}`;

const figuresOf = ({ counted, book, outcome }: Comparison) =>
  ({ unit: book.unit, counted: counted.amount, book: book.amount, difference: subtract(counted, book).amount, outcome });

function changeWaiting(rows: RowsOf<typeof tables>, count: string, by: number): void {
  const waiting = (rows.count.current(count)?.waiting ?? 0) + by;
  rows.count.change(count, { waiting, state: waiting > 0 ? 'waiting' : 'settled' });
}

export const stockCounts = view<CountEvent>()({
  name: 'stock-counts',
  version: 1,
  tables,
  project: {
    PlaceCounted: ({ data: { count, ...header } }, rows) => rows.count.open(count, { ...header, waiting: 0, state: 'settled' }),

    LotCounted({ data }, rows) {
      const { count, lot, material, outcome, supersedes } = data;
      rows.line.open(keyOf(count, lot), { count, lot, material, ...figuresOf(data), reviewedBy: null });
      if (outcome === 'waiting') changeWaiting(rows, count, 1);
      if (supersedes === undefined) return;
      rows.line.change(keyOf(supersedes, lot), { outcome: 'superseded' });
      changeWaiting(rows, supersedes, -1);
    },

    CountedLotReviewed({ data, actor }, rows) {
      rows.line.change(keyOf(data.count, data.lot), { ...figuresOf(data), reviewedBy: actor });
      changeWaiting(rows, data.count, -1);
    },
  },
});
