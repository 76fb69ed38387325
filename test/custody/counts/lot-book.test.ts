// A heap's book stays small, and says so when it no longer reaches back to a count.
import { expect, test } from '@jest/globals';
import { lotAsOf, lotBookFold, MOST_CHANGES, type LotBook } from '#custody/counts/lot-book.ts';
import type { HeldLot } from '#custody';
import { instantOf } from '#kernel';

const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' as const });
const on = { lot: 'heap', material: 'glass', owner: 'town', custodian: 'town' };

test('a count is compared as far back as the lot’s book goes, and refused if it is earlier', () => {
  let book: LotBook = {
    lot: {
      ...on,
      status: 'held',
      quantity: kg(0),
      model: 'segregated',
      location: 'Yard',
      heldSince: 0,
      heldFrom: instantOf(0),
      met: [],
    },
    changes: [],
  };
  for (let n = 1; n <= MOST_CHANGES + 10; n += 1) {
    const recorded = { position: n, time: n, revision: n, stream: 'lot-heap', actor: 'kim', commandId: `find-${n}` };
    book = lotBookFold.evolve(book, {
      ...recorded,
      type: 'QuantityBooked',
      data: { ...on, cause: 'found', change: kg(1), left: kg(n) },
    });
  }
  const asOf = (time: number) => lotAsOf(book.lot as HeldLot, book, instantOf(time)).quantity;
  expect(book.changes).toHaveLength(MOST_CHANGES);
  expect(asOf(10)).toEqual(kg(10));
  expect(() => asOf(9)).toThrow('changed too often');
});
