// A load counts once: after a return, after a cancellation that a count has overtaken, and against a quota.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Dashboard } from '#chronicle/dashboards';
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { differingViews } from '../../support/rebuilt.ts';
import { SEED } from '../../support/seed.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { brl, cancel, faultInBooks, hiddenFields, OWN, sell } from './selling.ts';

let town: TownWithYard;
let dealer: string;
beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
  dealer = await town.party('external', 'Dealer');
});
afterAll(() => town.close());

function takeIn(material: string, amount: number) {
  const { kim, community, place } = town;
  const load = { material, quantity: kg(amount), provenance: 'Quay', confirmed: true };
  return town.makes(kim, 'POST /intakes', { ...load, owner: community, custodian: community, place });
}
const figuresOf = async (material: string) =>
  (await town.reads<Dashboard>(town.mara, `/dashboard?material=${material}&from=2147-01-01&to=2147-12-31`)).custody!;
const returns = (lot: string, more: object = {}) =>
  town.does(town.kim, `POST /lots/${lot}/handovers`, { to: town.community, passes: OWN, place: town.place, ...more });

describe('a return', () => {
  test('undoes its sale, so a tonne that is sold twice is one tonne diverted', async () => {
    const material = await town.material('Cans');
    await town.does(town.zara, `PUT /materials/${material}/carbon-factor`, {
      unit: 'KGM',
      amount: '9',
      source: 'A study',
    });
    const lot = await takeIn(material, 1000);
    const first = await sell(town, dealer, { lot, price: brl('7') });
    await town.passes({ days: 1 });
    await returns(lot);
    await sell(town, dealer, { lot, price: brl('6') });
    expect(await figuresOf(material)).toMatchObject({
      divertedAmount: '1000',
      passedOn: '1000',
      received: '0',
      co2e: { avoided: '9000' },
    });
    expect(await town.reads(town.mara, `/sales/totals?material=${material}`)).toMatchObject({
      total: [{ amount: '6000.00', currency: 'BRL' }],
    });
    expect((await town.reads<SaleShown>(town.mara, first)).lines).toMatchObject([
      { amount: '1000', value: { amount: '7000.00' }, kept: '0', valueKept: null },
    ]);
    const { text } = await (await browserOf(town.service, town.kim.id)).open(`/sales?material=${material}`);
    expect(text).toMatch(/Came back: 1,000\skg of cans(?!.*7,000)/);
    expect(await town.reads(town.mara, `/movements?measure=received&material=${material}`)).toMatchObject({ rows: [] });
  });

  test('from a heap that the buyer has merged undoes the newest sale first', async () => {
    const { kim, rana, meridian, community, does, makes } = town;
    const material = await town.material('Tin');
    const lots = [await takeIn(material, 100), await takeIn(material, 60)] as const;
    const sales = [await sell(town, meridian, { lot: lots[0] }), await sell(town, meridian, { lot: lots[1] })];
    for (const sale of sales) await does(rana, `POST ${sale}/acceptance`, {});
    await does(rana, `POST /lots/${lots[0]}/merges`, { lots: [lots[1]] });
    const { body } = await does(rana, `POST /lots/${lots[0]}/offers`, { to: community, passes: OWN, quantity: kg(80) });
    const { lot, transfer } = (body['events'] as { data: Record<string, string> }[]).at(-1)!.data;
    await makes(kim, `POST /lots/${lot}/offers/${transfer}/acceptance`, {});
    const lines = await Promise.all(sales.map(async (sale) => (await town.reads<SaleShown>(kim, sale)).lines[0]));
    expect(lines).toMatchObject([{ kept: '80' }, { kept: '0' }]);
    expect(await figuresOf(material)).toMatchObject({ passedOn: '80', received: '0', inStock: '80' });
  });
});

const cases = await fc.sample(fc.noBias(fc.tuple(fc.integer({ min: 1, max: 499 }), fc.integer({ min: 1, max: 600 }))), {
  seed: SEED,
  numRuns: 6,
});

describe('a count stands when an earlier sale is cancelled', () => {
  async function counts(lot: string, amount: number) {
    await town.passes({ hours: 1 });
    const count = await town.makes(town.kim, 'POST /counts', {
      place: town.place,
      lots: [{ lot, quantity: kg(amount) }],
    });
    await town.tries(town.lee, `POST /counts/${count}/lots/${lot}/confirmation`);
    await town.passes({ hours: 1 });
  }

  async function entersAgain(sale: string) {
    const kim = await browserOf(town.service, town.kim.id);
    const fields = hiddenFields((await kim.open(sale)).html, '/sales/new');
    expect((await kim.send('/sales', { ...fields, to: dealer, 'idempotency-key': crypto.randomUUID() })).status).toBe(
      303,
    );
  }

  test.each([[200, 500], [200, 300], [200, 305], [200, 290], ...cases])(
    'of 500 kg, with %i sold and %i counted, and also when it is entered again',
    async (sold, counted) => {
      const material = await town.material('Lead');
      const lot = await takeIn(material, 500);
      await town.passes({ hours: 1 });
      const sale = await sell(town, dealer, { lot, quantity: kg(sold) });
      await counts(lot, counted);
      const before = await figuresOf(material);
      await cancel(town, sale);
      expect(await figuresOf(material)).toMatchObject({
        inStock: String(counted),
        passedOn: '0',
        found: String(Math.max(0, counted - 500)),
        lost: String(Math.max(0, 500 - counted)),
      });
      await entersAgain(sale);
      const { inStock, passedOn, found, lost } = before;
      expect(await figuresOf(material)).toMatchObject({ inStock, passedOn, found, lost });
    },
  );

  test('also after the counted heap has left, and for two sales', async () => {
    const material = await town.material('Zinc');
    const lot = await takeIn(material, 500);
    const sales = [
      await sell(town, dealer, { lot, quantity: kg(100) }),
      await sell(town, dealer, { lot, quantity: kg(100) }),
    ];
    await counts(lot, 450);
    await sell(town, dealer, { lot });
    for (const sale of sales) await cancel(town, sale);
    expect(await figuresOf(material)).toMatchObject({ inStock: '0', passedOn: '450', found: '0', lost: '50' });
  });

  test('also if a whole lot was sold, and the count found it in its neighbour', async () => {
    const material = await town.material('Brass');
    const [sold, neighbour] = [await takeIn(material, 200), await takeIn(material, 300)];
    const sale = await sell(town, dealer, { lot: sold });
    await counts(neighbour, 500);
    await cancel(town, sale);
    expect(await figuresOf(material)).toMatchObject({ inStock: '500', found: '0', lost: '0' });
  });

  test('also if that count is confirmed only after a part has gone back', async () => {
    const material = await town.material('Steel');
    const lot = await takeIn(material, 5000);
    const sale = await sell(town, dealer, { lot, quantity: kg(2000) });
    await town.passes({ hours: 1 });
    const count = await town.makes(town.kim, 'POST /counts', {
      place: town.place,
      lots: [{ lot, quantity: kg(5000) }],
    });
    await cancel(town, sale);
    await town.tries(town.lee, `POST /counts/${count}/lots/${lot}/confirmation`);
    expect(await figuresOf(material)).toMatchObject({ inStock: '5000', found: '0', lost: '0' });
  });

  test('and a whole lot cannot come back while its neighbour’s count waits for a second person', async () => {
    const material = await town.material('Iron');
    const [sold, lot] = [await takeIn(material, 2000), await takeIn(material, 3000)];
    const sale = await sell(town, dealer, { lot: sold });
    await town.passes({ hours: 1 });
    await town.does(town.kim, 'POST /counts', { place: town.place, lots: [{ lot, quantity: kg(5000) }] });
    await town.refuses('CountWaits', town.kim, `POST ${sale}/cancellation`, { reason: 'No truck' });
  });

  test('and it is refused while the same material is on the books as later opening stock', async () => {
    const { kim, community, place } = town;
    const material = await town.material('Nickel');
    const sale = await sell(town, dealer, { lot: await takeIn(material, 200) });
    await town.passes({ hours: 1 });
    const find = { material, quantity: kg(200), owner: community, custodian: community, place, isOpeningStock: true };
    await town.does(kim, 'POST /intakes', find);
    await town.refuses('FoundSinceSale', kim, `POST ${sale}/cancellation`, { reason: 'No truck' });
  });
});

test('a load that its holder later buys, stores with us and collects uses a quota once, even a full one', async () => {
  const { kim, mara } = town;
  const material = await town.material('Copper');
  const quotas = [{ party: dealer, quantity: kg(50), window: { days: 30 } }];
  await town.enacts('copper', [
    { kind: 'untouchable', id: 'c', materials: [material], parties: 'all-external', quotas },
  ]);
  const lot = await takeIn(material, 50);
  await town.does(kim, `POST /lots/${lot}/handovers`, { to: dealer, passes: 'custody' });
  await town.does(kim, `POST /lots/${lot}/handovers`, { to: dealer, passes: OWN });
  await returns(lot, { passes: 'custody' });
  await town.does(kim, `POST /lots/${lot}/handovers`, { to: dealer, passes: 'custody' });
  expect(await town.reads(mara, '/quotas')).toMatchObject({ rows: [{ taken: kg(50) }] });
  await town.refuses('DeniedByProtocol', kim, 'POST /sales', {
    to: dealer,
    lines: [{ lot: await takeIn(material, 1) }],
  });
});

test('and once if it is held by the party’s double, which is then joined to it', async () => {
  const { kim, mara } = town;
  const material = await town.material('Bronze');
  const [party, double] = [await town.party('external', 'Alder'), await town.party('external', 'Allder')];
  const quotas = [{ party, quantity: kg(80), window: { days: 30 } }];
  await town.enacts('bronze', [{ kind: 'untouchable', id: 'b', materials: [material], parties: [party], quotas }]);
  const lot = await takeIn(material, 50);
  await town.does(kim, `POST /lots/${lot}/handovers`, { to: double, passes: 'custody' });
  for (const steward of [town.zara, town.oren])
    await town.does(steward, `POST /parties/${double}/joining`, { into: party });
  await town.passes({});
  await town.does(kim, `POST /lots/${lot}/handovers`, { to: party, passes: OWN });
  const { rows } = await town.reads<{ rows: { party: string }[] }>(mara, '/quotas');
  expect(rows.filter((row) => row.party === party)).toMatchObject([{ taken: kg(50) }]);
});

test('a refusal that a dispute has overturned does not count towards shutting its party out', async () => {
  const { rana, meridian } = town;
  const [silk, pet] = [await town.material('Silk'), await town.material('PET')];
  const closes = { attempts: 2, within: { days: 7 }, lasting: { days: 7 } };
  await town.enacts('silk', [
    { kind: 'untouchable', id: 's', materials: [silk], parties: 'all-external' },
    { kind: 'barrier-response', id: 'enough', materials: [silk, pet], closes },
  ]);
  const [barred, free] = [await takeIn(silk, 5), await takeIn(pet, 5)];
  for (const _ of [1, 2]) {
    await town.refuses('DeniedByProtocol', rana, 'POST /requests', {
      lot: barred,
      party: meridian,
      purpose: 'To bale',
    });
    await town.passes({ minutes: 1 });
  }
  const offer = [town.kim, `POST /lots/${free}/offers`, { to: meridian, passes: 'custody' }] as const;
  await town.refuses('DeniedByProtocol', ...offer);
  const { rows } = await town.reads<{ rows: { key: string }[] }>(town.mara, `/siphon-attempts?party=${meridian}`);
  const id = await town.makes(rana, 'POST /cases', { refusal: rows[0]!.key, statement: 'I asked only once.' });
  await town.passes({});
  for (const judge of [town.zara, town.oren])
    await town.does(judge, `POST /cases/${id}/opinions`, { finding: 'upheld', reasons: 'A double tap.' });
  await town.does(...offer);
});

test('the books add up at every position, and rebuilt views equal the live ones', async () => {
  expect(faultInBooks(town)).toBeUndefined();
  expect(await differingViews(town.service.data)).toEqual([]);
});
