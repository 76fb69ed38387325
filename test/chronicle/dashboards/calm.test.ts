// The dashboard and a lot's page draw only what has something to say, and explain what seems to disagree.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { findEarlierPeriod } from '#chronicle/dashboards';
import { OWN } from '../../custody/trade/selling.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;
let glass = '';
let dealer = '';
beforeAll(async () => {
  town = await openTownWithYard();
  glass = await town.material('Glass');
  dealer = await town.party('external', 'Dealer');
  await town.lot(glass, 5000);
  for (const code of ['first', 'second'])
    await town.enacts(code, [{ kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [glass] }]);
});
afterAll(() => town.close());

const open = async (path: string) => (await browserOf(town.service, town.mara.id)).open(path);

test('a young community’s page opens on its days so far, and the API on twelve months as ever', async () => {
  expect((await open('/dashboard')).text).toMatch(
    /1\sMarch to 21\sMarch\s2147.*Since our records began.*Kilograms by day/,
  );
  expect(await town.reads(town.mara, '/dashboard')).toMatchObject({ from: '2146-04-01', step: 'month' });
});

test('a small gift gets no column, but its material’s row still adds up', async () => {
  const lot = await town.lot(await town.material('Gold'), 20, { owner: dealer, custodian: dealer });
  await town.does(town.kim, `POST /lots/${lot}/handovers`, { to: town.community, passes: OWN, place: town.place });
  const { html, text } = await open('/dashboard');
  expect(html).not.toMatch(/<th class="n">Came from outsiders|<rect class="received/);
  expect(text).toContain('Gold 0 and 20 kg from outsiders 0 20 kg');
});

test('the sparklines of one unit share a scale, on which a small stock can still be seen', async () => {
  await town.lot(await town.material('Ladders'), 0, {
    quantity: { amount: '3', unit: 'H87' },
    method: 'counted',
  });
  const rows = (await open('/dashboard')).html.split('<tr');
  const tallestOf = (name: string): number => {
    const row = rows.find((one) => one.includes(`>${name}</a>`) && one.includes('class="spark')) ?? '';
    return Math.max(...[...row.matchAll(/v-(\d+)/g)].map(([, height]) => Number(height)));
  };
  expect(['Glass', 'Gold', 'Ladders'].map(tallestOf)).toEqual([30, 2, 30]);
});

test('one refusal in two rows is explained, and so is a party’s figure', async () => {
  expect((await open('/dashboard')).text).not.toMatch(/add up to more|Defence counts/);
  const request = { party: town.meridian, material: glass, quantity: kg(5), purpose: 'Bottles' };
  await town.refuses('DeniedByProtocol', town.rana, 'POST /requests', request);
  expect((await open('/dashboard')).text).toMatch(/How this is counted.*add up to more than 1,.*Defence counts/);
});

test.each([
  ['custody', 1],
  [OWN, 2],
])('after %s has passed, a lot’s page has %i bars', async (passes, bars) => {
  const lot = await town.lot(await town.material(), 5);
  await town.does(town.kim, `POST /lots/${lot}/handovers`, { to: dealer, passes });
  expect((await open(`/lots/${lot}`)).html.match(/<svg class="band"/g)).toHaveLength(bars);
});

test.each([
  ['2025-02-22', '2025-02-28', '2024-02-22', '2024-02-28'],
  ['2025-02-26', '2025-03-04', '2024-02-26', '2024-03-03'],
  ['2024-02-23', '2024-02-29', '2023-02-23', '2023-03-01'],
  ['2025-02-28', '2025-02-28', '2024-02-28', '2024-02-28'],
  ['2025-02-01', '2025-02-28', '2024-02-01', '2024-02-29'],
  ['2024-02-15', '2025-02-14', '2023-02-15', '2024-02-14'],
  ['2025-02-15', '2025-12-31', '2024-02-15', '2024-12-31'],
])('%s to %s is compared with %s to %s', (from, to, first, last) => {
  const shown = { from, to, today: '2026-01-01', recordsFrom: '2020-01-01' };
  expect(findEarlierPeriod(shown, 'last-year')).toEqual({ from: first, to: last });
});
