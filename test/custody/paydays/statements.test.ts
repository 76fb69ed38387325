// What statements say when the past changes, and what a payday leaves for later. Each test has its own material.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { brl, cancel, correct, correctIntake, OWN, sell } from '../trade/selling.ts';
import { expectStatementsToFollow } from './adding-up.ts';

let town: TownWithYard;
let dealer: string;
let inHall: object;
let last: NextPayday | undefined;

beforeAll(async () => {
  town = await openTownWithYard({ timeZone: 'UTC' });
  dealer = await town.party('external', 'Dealer');
  await town.does(town.zara, `PUT /facilities/${town.loom}`, { type: 'bioloom', state: 'in-use' });
  inHall = {
    custodian: town.loom,
    place: await town.makes(town.kim, 'POST /places', { name: 'Hall', party: town.loom }),
  };
  await town.passes({ days: 2 });
});
afterAll(() => town.close());

const daysAgo = (days: number) => new Date(Date.parse(town.in({})) - days * 86_400_000).toISOString();
const today = () => town.in({}).slice(0, 10);

function bring(material: string, amount: number, { id: broughtBy }: { id: string }, more = {}) {
  const { community: owner, place } = town;
  const load = { material, quantity: kg(amount), owner, custodian: owner, place, broughtBy, confirmed: true };
  return town.makes(town.kim, 'POST /intakes', { ...load, ...more });
}

const preview = () => town.reads<NextPayday>(town.kim, '/paydays/next');

/** Records a payday, and lets two days pass. */
async function pay(choices = {}): Promise<NextPayday> {
  const id = await town.makes(town.kim, 'POST /paydays', { until: await town.head(), method: 'sold', ...choices });
  const payday = await town.reads<NextPayday>(town.kim, `/paydays/${id}`);
  expectStatementsToFollow(last?.statements ?? [], payday.statements);
  await town.passes({ days: 2 });
  for (const one of [town.kim, town.lee, town.mara, town.zara, town.rana])
    Object.assign(one, { token: (await town.does(one, 'POST /tokens')).body['token'] });
  return (last = payday);
}

function partOf({ statements }: NextPayday, { id }: { id: string }, material: string) {
  const { goods = [], pay: sums = [] } = statements.find(({ member }) => member === id) ?? {};
  const { material: _material, unit: _unit, ...figures } = goods.find((one) => one.material === material) ?? {};
  const corrections = sums.flatMap((one) => one.corrections ?? []).filter((one) => one.material === material);
  return { ...figures, ...(corrections.length > 0 && { corrections }) };
}

const cause = 'not-stated';
const part = (quantity: string, amount: string) => ({ quantity, amount });

test('after a late load and a return, a statement has the figures and both entries, and guesses no cause', async () => {
  const { mara, lee, zara, kim, community: to, place } = town;
  const material = await town.material();
  const [first] = [await bring(material, 100, mara), await bring(material, 100, zara)];
  const second = await bring(material, 200, kim);
  const saleDay = today();
  for (const lot of [first, second]) await sell(town, dealer, { lot, price: brl('2') });
  await pay({ costs: [{ amount: '60', currency: 'BRL' }] });
  const occurredAt = daysAgo(3);
  await bring(material, 60, lee, { occurredAt });
  await town.does(kim, `POST /lots/${first}/handovers`, { to, passes: OWN, place, quantity: kg(50) });
  const payday = await pay();
  const about = { material, unit: 'KGM' };
  expect(partOf(payday, lee, material)).toEqual({
    brought: '60',
    late: '60',
    soldEarlier: '60',
    corrections: [
      { ...about, cause, before: part('0', '0.00'), after: part('60', '120.00'), costs: '12.00', amount: '108.00' },
    ],
  });
  expect(partOf(payday, mara, material)).toEqual({
    waited: '25',
    back: '27.5',
    waiting: '52.5',
    corrections: [
      { ...about, cause, before: part('75', '150.00'), after: part('47.5', '95.00'), costs: '-5.50', amount: '-49.50' },
    ],
  });
  expect(payday.changes).toEqual([
    { ...about, kind: 'late-load', days: [occurredAt.slice(0, 10)] },
    { ...about, kind: 'return', days: [saleDay] },
  ]);
});

test('thirds of a sale add up to it, and so does what still waits', async () => {
  const material = await town.material();
  const members = [town.mara, town.lee, town.zara];
  const lots = [];
  for (const member of members) lots.push(await bring(material, 100, member));
  await sell(town, dealer, { lot: lots[0], price: brl('1') });
  const payday = await pay();
  const parts = members.map((member) => partOf(payday, member, material));
  expect(parts.map(({ sold, waiting }: Record<string, unknown>) => `${sold} ${waiting}`).toSorted()).toEqual([
    '33.333333 66.666667',
    '33.333333 66.666667',
    '33.333334 66.666666',
  ]);
});

async function sort(lot: string, occurredAt: string, outputs: Record<string, number>): Promise<string[]> {
  const run = await town.makes(town.kim, 'POST /runs', {
    facility: town.loom,
    occurredAt,
    inputs: [{ lot }],
    outputs: Object.entries(outputs).map(([material, amount]) => ({ material, quantity: kg(amount) })),
  });
  const made = await town.reads<{ outputs: { lot: string }[] }>(town.kim, `/runs/${run}`);
  return made.outputs.map((one) => one.lot);
}

test.each([
  ['another material', false],
  ['the same material', true],
])('a run that is dated before its load gives her the product, if that is %s', async (_, isSame) => {
  const mixed = await town.material();
  const product = isSame ? mixed : await town.material();
  await town.passes({ hours: (36 - new Date(town.in({})).getUTCHours()) % 24 });
  const lot = await bring(mixed, 100, town.mara, inHall);
  const [made] = await sort(lot, daysAgo(2 / 24), { [product]: 100 });
  await sell(town, dealer, { lot: made, price: brl('3') });
  const payday = await pay();
  expect(partOf(payday, town.mara, mixed)).toMatchObject({ brought: '100', used: '100' });
  expect(partOf(payday, town.mara, product)).toMatchObject({
    made: '100',
    sold: '100',
    fetched: [{ amount: '300.00' }],
  });
  expect(payday.totals).toMatchObject([{ forCommunity: '0.00' }]);
});

test('a run that is dated before the run that made its input waits for that product', async () => {
  const [mixed, sorted, baled] = [await town.material(), await town.material(), await town.material()];
  const lot = await bring(mixed, 100, town.mara, { ...inHall, occurredAt: daysAgo(5 / 24) });
  const [loose] = await sort(lot, town.in({}), { [sorted]: 100 });
  const [bale] = await sort(loose!, daysAgo(2 / 24), { [baled]: 100 });
  await sell(town, dealer, { lot: bale, price: brl('3') });
  expect(partOf(await pay(), town.mara, baled)).toMatchObject({ made: '100', fetched: [{ amount: '300.00' }] });
});

test('a late load is listed for what was made of its material, too', async () => {
  const [mixed, product] = [await town.material(), await town.material()];
  const lot = await bring(mixed, 100, town.mara, inHall);
  const [made] = await sort(lot, town.in({}), { [product]: 100 });
  await sell(town, dealer, { lot: made, price: brl('3') });
  await pay();
  await bring(mixed, 40, town.lee, { occurredAt: daysAgo(3) });
  const payday = await pay();
  expect(partOf(payday, town.mara, mixed)).toEqual({ used: '-40', waiting: '40' });
  expect(partOf(payday, town.mara, product)).toMatchObject({ made: '-40', back: '40' });
  expect(payday.changes).toMatchObject([{ material: mixed, kind: 'late-load', products: [product] }]);
});

test('a corrected load divides its payday’s amount again, however many days lie between its loads', async () => {
  const material = await town.material();
  await bring(material, 30, town.mara);
  await town.passes({ days: 9 });
  const lot = await bring(material, 10, town.lee);
  const { terms } = await pay({ method: 'weight', share: { amount: '100', currency: 'BRL' } });
  await preview();
  await correctIntake(town, lot, 20);
  const payday = await pay();
  expect(partOf(payday, town.lee, material)).toEqual({ corrected: '10', paidAtOnce: '10' });
  expect(payday.statements.find(({ member }) => member === town.mara.id)?.pay[0]?.corrections).toEqual([
    { cause, day: terms.day, unit: 'KGM', before: part('30', '75.00'), after: part('30', '60.00'), amount: '-15.00' },
  ]);
});

/** The first line's offer of a sale that the other side must accept. */
async function acceptSale(by: TownWithYard['kim'], sale: string, lot: string, terms = {}): Promise<void> {
  const { lines } = await town.reads<{ lines: { key: string }[] }>(town.kim, sale);
  await town.does(by, `POST /lots/${lot}/offers/${lines[0]!.key}/acceptance`, terms);
}

test('if a member gets a price for her own lot after all, the amount that it shared goes to all the others', async () => {
  const { mara, lee, zara, community, place } = town;
  const material = await town.material();
  await bring(material, 80, zara);
  await town.passes({ days: 5 });
  await bring(material, 10, lee);
  const lot = await bring(material, 10, mara, { owner: mara.id, custodian: mara.id });
  const sale = `/sales/${await town.makes(mara, 'POST /sales', { to: community, lines: [{ lot }] })}`;
  await acceptSale(town.kim, sale, lot, { place });
  await pay({ method: 'weight', share: { amount: '100', currency: 'BRL' } });
  const id = await town.makes(town.kim, `POST ${sale}/corrections`, { lines: [{ lot, price: brl('1') }] });
  await town.tries(lee, `POST ${sale}/corrections/${id}/confirmation`);
  const { statements, changes } = await pay();
  const amounts = [zara, lee, mara].map(
    (one) => statements.find(({ member }) => member === one.id)?.pay[0]?.corrections?.[0]?.amount,
  );
  expect(amounts).toEqual(['8.89', '1.11', '-10.00']);
  expect(changes).toMatchObject([{ material, kind: 'load-priced' }]);
});

test('a sale that its buyer accepts after the payday is not said to be entered late', async () => {
  const material = await town.material();
  const lot = await bring(material, 10, town.mara);
  const offer = await sell(town, town.meridian, { lot, price: brl('1') });
  await town.passes({ hours: 1 });
  await sell(town, dealer, { lot: await bring(material, 10, town.lee), price: brl('1') });
  await pay();
  await acceptSale(town.rana, offer, lot);
  expect((await pay()).changes).toMatchObject([{ material, kind: 'sale-accepted' }]);
});

test('a heap’s sale is left while the correction of one of its loads waits', async () => {
  const material = await town.material();
  const heap = await bring(material, 50, town.lee);
  const lot = await bring(material, 100, town.mara, { into: heap });
  await sell(town, dealer, { lot: heap, quantity: kg(30), price: brl('1') });
  const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { quantity: kg(10) });
  expect(await preview()).toMatchObject({ terms: { postponed: [expect.any(String)] } });
  expect(partOf(await preview(), town.mara, material)).not.toHaveProperty('fetched');
  await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
  expect(partOf(await pay(), town.mara, material)).toMatchObject({ fetched: [{ amount: '5.00' }] });
});

async function sellInDoubt(propose: (sale: string, lot: string) => Promise<string>) {
  const [material, other] = [await town.material(), await town.material()];
  const lot = await bring(material, 10, town.mara);
  const sale = await sell(town, dealer, { lot, price: brl('50') });
  await sell(town, dealer, { lot: await bring(other, 1, town.lee), price: brl('1') });
  const correction = await propose(sale, lot);
  const payday = await pay();
  expect(payday.terms.postponed).toEqual([sale.split('/').at(-1)]);
  expect(payday.totals).toMatchObject([{ sales: '1.00' }]);
  expect(partOf(payday, town.mara, material)).toEqual({ brought: '10', unpriced: '10' });
  await town.passes({ days: 5 });
  expect((await preview()).terms.postponed).toEqual(payday.terms.postponed);
  return { material, correction, sale };
}

const proposePrice = async (sale: string, lot: string) =>
  `${sale}/corrections/${await town.makes(town.kim, `POST ${sale}/corrections`, { lines: [{ lot, price: brl('5') }] })}`;

const proposeWeight = async (_: string, lot: string) =>
  `/corrections/${await town.makes(town.kim, `POST /lots/${lot}/corrections`, { quantity: kg(8) })}`;

test.each([
  ['price is confirmed', proposePrice, 'confirmation', '50.00'],
  ['price is declined', proposePrice, 'refusal', '500.00'],
  ['load’s weight is confirmed', proposeWeight, 'confirmation', '400.00'],
])('a sale whose correction waits is paid as a new one, once its %s', async (_, propose, answer, amount) => {
  const { material, correction } = await sellInDoubt(propose);
  await town.does(town.lee, `POST ${correction}/${answer}`);
  const payday = await pay({ costs: [{ amount: '10', currency: 'BRL' }] });
  expect(payday.terms.postponed).toBeUndefined();
  expect(payday.totals).toMatchObject([{ sales: amount, income: amount, costs: '10.00' }]);
  expect(partOf(payday, town.mara, material)).toMatchObject({ unpricedBefore: '10', fetched: [{ amount }] });
});

test('a preview is outdated once a correction of its sale is proposed, and stays so', async () => {
  const lot = await bring(await town.material(), 10, town.mara);
  const sale = await sell(town, dealer, { lot, price: brl('50') });
  const { terms } = await preview();
  const correction = await proposePrice(sale, lot);
  await town.refuses('PaydayOutdated', town.kim, 'POST /paydays', { until: terms.until });
  await town.does(town.lee, `POST ${correction}/confirmation`);
  await town.refuses('PaydayOutdated', town.kim, 'POST /paydays', { until: terms.until });
  expect(await pay()).toMatchObject({ totals: [{ sales: '50.00' }] });
});

test('a sale that is paid stays paid while its correction waits, and only the difference follows', async () => {
  const material = await town.material();
  const lot = await bring(material, 10, town.mara);
  const sale = await sell(town, dealer, { lot, price: brl('50') });
  const day = today();
  await pay();
  const correction = await proposePrice(sale, lot);
  expect(await preview()).not.toHaveProperty('terms.postponed');
  expect(partOf(await preview(), town.mara, material)).toEqual({});
  await town.does(town.lee, `POST ${correction}/confirmation`);
  expect(await pay()).toMatchObject({ totals: [{ income: '-450.00' }], changes: [{ kind: 'new-price', days: [day] }] });
  await correct(town, sale, { lot, arrived: kg(9) });
  expect(await pay()).toMatchObject({ totals: [{ income: '-5.00' }], changes: [{ kind: 'sale-corrected' }] });
  await cancel(town, sale);
  const payday = await pay();
  expect(payday).toMatchObject({ totals: [{ income: '-45.00' }], changes: [{ kind: 'sale-cancelled' }] });
  expect(partOf(payday, town.mara, material)).toMatchObject({ back: '9', lost: '-1', waiting: '10' });
});
