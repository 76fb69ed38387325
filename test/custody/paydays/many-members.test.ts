// A payday whose statements do not fit into one append.
import { rmSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { recordPayday, storeWithLoads } from '../../bench/payday.bench.ts';
import { startProduct } from '../../bench/product.ts';

test('each of 2,000 members gets one statement, and together they have all that is paid', async () => {
  const { data, voters } = await storeWithLoads({ members: 2000, loads: 4000, materials: 2 });
  const service = await startProduct(data);
  try {
    const { statements, totals } = await recordPayday(service.port, voters);
    expect(new Set(statements.map(({ member }) => member)).size).toBe(2000);
    expect(statements).toHaveLength(2000);
    const cents = statements.flatMap(({ pay }) => pay.map(({ paid }) => Math.round(Number(paid) * 100)));
    expect(cents.reduce((a, b) => a + b)).toBe(Math.round(Number(totals[0]!.sales) * 100));
  } finally {
    await service.stop();
    rmSync(data, { recursive: true });
  }
}, 180_000);
