// What waits to be sold, even if the books were short for a while.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { totalOf } from '#custody/paydays/pile.ts';
import { Queue } from '#custody/paydays/queue.ts';
import { SEED } from '../../support/seed.ts';

test('a sale that finds too little takes the rest from the next loads, however much later they come', () => {
  const queue = new Queue();
  queue.add([{ day: '2147-03-01', member: 'Iva', amount: 4n }]);
  expect(queue.take('sale', 10n)).toMatchObject({ portions: [{ member: 'Iva', amount: 4n }], lacking: 6n });
  expect(queue.add([{ day: '2147-03-09', member: 'Rui', amount: 5n }])).toMatchObject([
    { taker: 'sale', portions: [{ member: 'Rui', amount: 5n }], lacking: 1n },
  ]);
  expect(queue.listWaiting()).toEqual([]);
});

test('in whatever order loads, sales, losses and finds come, what waits is the stock, and no copy changes', async () => {
  const amount = fc.bigInt({ min: 1n, max: 100n });
  const step = fc.tuple(fc.constantFrom('load', 'load', 'sale', 'loss', 'find'), amount, fc.nat(3));
  const law = fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
    const queue = new Queue();
    const copies = [];
    let stock = 0n;
    for (const [n, [kind, parts, member]] of steps.entries()) {
      const day = `2147-03-1${Math.floor(n / 5)}`;
      if (kind === 'load') queue.add([{ day, member: `member ${member}`, amount: parts }]);
      if (kind === 'sale') queue.take(n, parts);
      if (kind === 'loss') queue.lose(n, parts);
      if (kind === 'find') queue.add(queue.find(parts, day));
      stock += kind === 'load' || kind === 'find' ? parts : -parts;
      if (member === 0) copies.push({ copy: Queue.copyOf(queue), waiting: queue.listWaiting() });
    }
    expect(totalOf(queue.listWaiting())).toBe(stock > 0n ? stock : 0n);
    for (const { copy, waiting } of copies) expect(copy.listWaiting()).toEqual(waiting);
  });
  await fc.assert(law, { seed: SEED, numRuns: 300 });
});
