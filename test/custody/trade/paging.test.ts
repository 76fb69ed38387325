// A list whose rows can leave it never repeats a page in silence.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { openDealingTown, type DealingTown } from '../custody-chain/town.ts';

interface Page {
  rows: { sale: string; amount: string }[];
  next?: string;
}

let town: DealingTown;
beforeAll(async () => {
  town = await openDealingTown();
});
afterAll(() => town.close());

test('the next page of sales is refused once the last sale that was read is cancelled, unless it is read as of then', async () => {
  const heap = await town.lot(town.glass, 500);
  for (const amount of [10, 20, 30, 40, 50, 60]) await town.sell(heap, amount);
  const then = await town.passes({});
  const { rows, next } = await town.reads<Page>(town.kim, '/sales?limit=3');
  await town.cancel(rows[2]!.sale);
  const path = `/sales?limit=3&cursor=${next}`;
  await town.refuses('InvalidCursor', town.kim, `GET ${path}&waitFor=${await town.passes({})}`);
  const rest = await town.reads<Page>(town.kim, `${path}&asOf=${then}`);
  expect([...rows, ...rest.rows].map(({ amount }) => amount)).toEqual(['60', '50', '40', '30', '20', '10']);
  expect(rest.next).toBeUndefined();
});

test('an outsider’s search for lots refuses a cursor that is not in it', async () => {
  const { lot } = await town.sale();
  await town.sale();
  const { next } = await town.reads<Page>(town.rana, '/lots?search=glass&limit=1');
  expect((await town.reads<Page>(town.rana, `/lots?search=glass&limit=1&cursor=${next}`)).rows).toHaveLength(1);
  await town.refuses('InvalidCursor', town.rana, `GET /lots?search=nothing&cursor=${lot}`);
});
