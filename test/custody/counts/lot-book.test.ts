// A heap's book stays small, and says so when it no longer reaches back to a count.
import { expect, test } from '@jest/globals';
import { lotBookFold, MAX_CHANGES, type LotBook } from '#custody/movements/lot-book.ts';
import { lotAsOf } from '#custody/counts/lot-as-of.ts';
import type { HeldLot } from '#custody';
import { dailyStockFold, MAX_DAYS, whyNotInLotThen } from '#custody/movements/daily-stock.ts';
import { instantOf, msOf } from '#kernel';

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
    waiting: [],
  };
  for (let n = 1; n <= MAX_CHANGES + 10; n += 1) {
    const recorded = { position: n, time: n, revision: n, stream: 'lot-heap', actor: 'kim', commandId: `find-${n}` };
    book = lotBookFold.evolve(book, {
      ...recorded,
      type: 'QuantityBooked',
      data: { ...on, cause: 'found', change: kg(1), left: kg(n) },
    });
  }
  const asOf = (time: number) => lotAsOf(book.lot as HeldLot, book, instantOf(time)).quantity;
  expect(book.changes).toHaveLength(MAX_CHANGES);
  expect(asOf(10)).toEqual(kg(10));
  expect(() => asOf(9)).toThrow('changed too often');
});

test('a lot’s daily stock stays small, and counts days in the community’s time zone', () => {
  const fold = dailyStockFold('Pacific/Auckland');
  const recorded = { revision: 0, stream: 'lot-heap', actor: 'kim', commandId: 'entry' };
  const first = msOf('2030-06-01T11:00:00Z');
  const days = MAX_DAYS + 10;
  const load = { ...on, quantity: kg(1), method: 'weighed', location: 'Yard', provenance: 'Quay' } as const;
  let stock = fold.evolve(fold.initial, {
    ...recorded,
    position: 0,
    time: first,
    type: 'LotRegistered',
    data: { ...load, model: 'segregated' },
  });
  for (let n = 1; n < days; n += 1) {
    const data = { ...on, cause: 'found', change: kg(1), left: kg(n + 1) } as const;
    stock = fold.evolve(stock, {
      ...recorded,
      position: n,
      time: first + n * 86_400_000,
      type: 'QuantityBooked',
      data,
    });
  }
  const heldOn = (at: string) => whyNotInLotThen(stock, at, kg(days))?.details['quantity'];
  expect(stock.days).toHaveLength(MAX_DAYS);
  expect(['2030-07-01T11:59:00Z', '2030-07-01T12:00:00Z'].map(heldOn)).toEqual([kg(31), kg(32)]);
  expect(['2030-05-31T11:59:00Z', '0030-07-01T12:00:00Z'].map(heldOn)).toEqual([kg(0), kg(0)]);
});
