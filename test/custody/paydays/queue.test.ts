// What waits to be sold, even if the books were short for a while.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { NOBODY, Queue, totalOf, type Portion } from '#custody/paydays/queue.ts';
import { SEED } from '../../support/seed.ts';

test('a sale that finds too little takes the rest from the next loads, however much later they come', () => {
  const [queue, later] = [new Queue(), [] as Portion[]];
  queue.add([{ day: '2147-03-01', member: 'Iva', amount: 4 }]);
  expect(queue.take(10, (portions) => later.push(...portions))).toMatchObject([{ member: 'Iva', amount: 4 }]);
  queue.add([{ day: '2147-03-09', member: 'Rui', amount: 5 }]);
  expect(queue.close('2147-03-10')).toEqual([]);
  expect(later).toMatchObject([
    { member: 'Rui', amount: 5 },
    { member: NOBODY, amount: 1 },
  ]);
});

test('in whatever order loads, sales, losses and finds come, what waits is the stock', async () => {
  const step = fc.tuple(fc.constantFrom('load', 'sale', 'loss', 'find'), fc.integer({ min: 1, max: 100 }), fc.nat(3));
  const law = fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
    const queue = new Queue();
    let stock = 0;
    for (const [n, [kind, amount, member]] of steps.entries()) {
      const day = `2147-03-1${Math.floor(n / 5)}`;
      if (kind === 'load') queue.add([{ day, member: `member ${member}`, amount }]);
      if (kind === 'sale') queue.take(amount, () => {});
      if (kind === 'loss') queue.lose(amount, () => {});
      if (kind === 'find') queue.find(amount, day);
      stock += kind === 'load' || kind === 'find' ? amount : -amount;
    }
    expect(totalOf(queue.close('2147-04-01'))).toBeCloseTo(Math.max(0, stock), 4);
  });
  await fc.assert(law, { seed: SEED, numRuns: 300 });
});
