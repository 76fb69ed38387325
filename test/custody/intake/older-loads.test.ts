// Loads that are entered after the opening stock, but came before it.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard();
});
afterAll(() => town.close());

const DAY = 86_400_000;

async function openHeap(name = 'Paper') {
  const { kim, community, place } = town;
  const material = await town.material(name);
  const load = { material, owner: community, custodian: community, place, provenance: 'Kiln Road', confirmed: true };
  const heap = await town.makes(kim, 'POST /intakes', { ...load, quantity: kg(2000), isOpeningStock: true });
  return {
    heap,
    material,
    older: (amount: number, inCount?: string) =>
      town.tries(kim, 'POST /intakes', {
        ...load,
        quantity: kg(amount),
        into: heap,
        occurredAt: town.ago(DAY),
        inCount,
      }),
    amount: async () => (await town.reads(kim, `/lots/${heap}`))['amount'],
    balance: async () => (await town.reads<{ rows: object[] }>(kim, `/ledger?material=${material}`)).rows[0],
  };
}

async function upload(csv: string, query = '') {
  const headers = {
    authorization: `Bearer ${town.kim.token}`,
    'content-type': 'text/csv',
    'idempotency-key': crypto.randomUUID(),
  };
  const response = await fetch(`${town.url}/ticket-files?place=${town.place}${query}`, {
    method: 'POST',
    headers,
    body: csv,
  });
  return (await response.json()) as Record<string, unknown>;
}

test('only `inCount` asks or absorbs, and no count is written', async () => {
  const { older, amount } = await openHeap();
  expect((await older(900, 'ask')).body).toMatchObject({ name: 'LoadBeforeCount', details: { isOpeningStock: true } });
  await older(900, 'yes');
  expect(await amount()).toBe('2000');
  await older(10, 'no');
  await older(5);
  expect(await amount()).toBe('2015');
  expect(await town.reads(town.kim, '/counts')).toMatchObject({ rows: [] });
});

test('a load that was in it becomes an intake, and what exceeds it a loss', async () => {
  const { older, amount, balance } = await openHeap();
  await older(900, 'yes');
  expect(await balance()).toMatchObject({ intake: '900', openingStock: '1100', difference: '0' });
  await older(1300, 'yes');
  expect(await amount()).toBe('2000');
  expect(await balance()).toMatchObject({ intake: '2200', openingStock: '0', lost: '200', difference: '0' });
});

test('striking out such a load gives its amount back to the opening stock', async () => {
  const { heap, older, amount, balance } = await openHeap();
  const lot = String((await older(900, 'yes')).body['id']);
  const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { reason: 'Twice.' });
  await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
  expect(await amount()).toBe('2000');
  expect(await balance()).toMatchObject({ intake: '0', openingStock: '2000' });
  const { rows } = await town.reads<{ rows: object[] }>(town.kim, `/lots/${heap}/entries`);
  expect(rows).toContainEqual(expect.objectContaining({ cause: 'found', amount: '2000' }));
});

test('a count in between does not turn such a load into a loss', async () => {
  const { heap, older, balance } = await openHeap();
  await town.does(town.kim, 'POST /counts', { place: town.place, lots: [{ lot: heap, quantity: kg(2000) }] });
  await older(900, 'yes');
  expect(await balance()).toMatchObject({ intake: '900', openingStock: '1100', lost: '0' });
});

test('a file is asked about once for its heap', async () => {
  const { heap, material, amount } = await openHeap('Newsprint');
  const csv =
    'Date,Ticket,Source,Material,Net kg\n2024-02-20,101,Kiln Road,Newsprint,900\n2024-03-03,102,Kiln Road,Newsprint,1100\n';
  const send = (inCount: string) => upload(csv, `&heap=${material}=${heap}&inCount=${inCount}`);
  expect(await send('ask')).toMatchObject({ details: { questions: [{ count: { loads: 2, isOpeningStock: true } }] } });
  await send(`${heap}=yes`);
  expect(await amount()).toBe('2000');
  const { text } = await (await browserOf(town.service, town.kim.id)).open(`/lots/${heap}/entries`);
  expect(text).toMatch(/Entered by Kim as 2,000.kg, and changed since/);
});

test.each([
  ['Total', [{ line: 2, stated: kg(35), added: kg(30), isOfColumns: true }]],
  ['Total (kg)', [{ line: 2, stated: kg(35), added: kg(30), isOfColumns: true }]],
  ['Total paid', []],
])('a sheet’s columns are checked against its column “%s”', async (total, wrongSums) => {
  const [tin, zinc] = ['Tin', 'Zinc'].map((name) => name + total.replaceAll(/\W|Total/g, ''));
  for (const name of [tin, zinc]) await town.material(name);
  const csv = `Date,Source,${tin} (kg),${zinc} (kg),Odds,${total}\n2024-02-20,Ott,10,20,5,35\n2024-02-21,Ott,1,2,,3\n`;
  const columns = '&column=3=perMaterial&column=4=perMaterial&column=5=-';
  expect(await upload(csv, columns)).toMatchObject({ wrongSums });
});
