// Settling debts, over the API.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { brl, correct, sell } from '../trade/selling.ts';

type Somebody = TownWithYard['mara'];
type Shown = NextPayday & { readonly settlements: readonly Record<string, unknown>[] };

let town: TownWithYard;
let dealer: string;

beforeEach(async () => {
  town = await openTownWithYard({ timeZone: 'UTC' });
  dealer = await town.party('external', 'Dealer');
});
afterEach(() => town.close());

async function bring({ id: broughtBy }: Somebody): Promise<string> {
  const { community: owner, place } = town;
  const load = { material: await town.material(), quantity: kg(10), owner, custodian: owner, place, broughtBy };
  return town.makes(town.kim, 'POST /intakes', load);
}

/** Sells 10 kg that the member brought. Returns the lot, and a way to correct its price. */
async function earn(member: Somebody, amount: number, currency = 'BRL') {
  const lot = await bring(member);
  const priceOf = (total: number, code: string) => ({ ...brl(String(total / 10)), currency: code });
  const sale = await sell(town, dealer, { lot, price: priceOf(amount, currency) });
  return {
    lot,
    reprice: (total: number, code = currency) => correct(town, sale, { lot, price: priceOf(total, code) }),
  };
}

const record = async (choices = {}) => town.makes(town.kim, 'POST /paydays', { until: await town.head(), ...choices });
const read = (payday = 'next') => town.reads<Shown>(town.kim, `/paydays/${payday}`);
const payOf = async ({ id }: Somebody, payday?: string) =>
  (await read(payday)).statements.find(({ member }) => member === id)?.pay ?? [];
const money = (amount: number | string, currency = 'BRL') => ({ amount: String(amount), currency });
const terms = ({ id: member }: Somebody, way: string, amount: number | string, more = {}) => ({
  member,
  way,
  ...money(amount),
  reason: 'Agreed at the meeting',
  ...more,
});
const enter = async (body: object, by = town.kim) =>
  `/debt-settlements/${await town.makes(by, 'POST /debt-settlements', body)}`;
const refuses = (name: string, body: object, by = town.kim) => town.refuses(name, by, 'POST /debt-settlements', body);

async function settle(body: object): Promise<string> {
  const path = await enter(body);
  await town.does(town.lee, `POST ${path}/confirmation`);
  return path;
}

/** The member was paid 150 for what then fetched 50. No payday has seen the correction yet. */
async function overpay(member = town.mara) {
  const sale = await earn(member, 150);
  await record();
  await sale.reprice(50);
  return sale;
}

/** Mara was paid 100 for a load that is then moved to another entry. */
async function moveLoad() {
  const other = await town.member('Mara');
  const sale = await earn(town.mara, 100);
  await record();
  await town.does(town.kim, `PUT /lots/${sale.lot}/bringer`, { member: other.id });
  const against = (amount: number) => ({ against: { member: other.id, ...money(amount) } });
  return { ...sale, other, against };
}

test('a member who was entered twice is paid once, and owes nothing afterwards', async () => {
  const { other, against } = await moveLoad();
  await settle(terms(town.mara, 'set-against', 100, against(100)));
  const payday = await record();
  const { totals, statements, settlements } = await read(payday);
  expect(totals).toMatchObject([{ paid: '0.00', owed: '0.00', setAgainst: '100.00', takenForDebt: '100.00' }]);
  expect(await payOf(other, payday)).toMatchObject([{ takenForDebt: '100.00', paid: '0.00' }]);
  expect(JSON.stringify(statements.find(({ member }) => member === other.id))).not.toContain(town.mara.id);
  expect(settlements).toMatchObject([{ state: 'settled', payday, reason: 'Agreed at the meeting' }]);
  expect(await read()).toMatchObject({ totals: [], settlements: [] });
});

test('a settlement’s reason is erased with the debtor, and the rest of her debt can still be let go', async () => {
  await overpay();
  const path = await settle(terms(town.mara, 'let-go', 60));
  await town.does(await town.operator(), 'POST /erasures', { person: town.mara.id });
  expect(await town.reads(town.kim, path)).toMatchObject({ reason: null });
  const rest = await settle(terms(town.mara, 'let-go', 40));
  expect(await town.reads(town.kim, rest)).toMatchObject({ reason: 'Agreed at the meeting' });
});

test('a debt in the wrong currency is set against the pay in the right one', async () => {
  const { reprice } = await earn(town.mara, 380, 'EUR');
  await record();
  await reprice(380, 'BRL');
  await settle(terms(town.mara, 'set-against', 380, { currency: 'EUR', against: money(380) }));
  expect((await read(await record())).totals).toMatchObject([
    { currency: 'BRL', takenForDebt: '380.00', paid: '0.00', owed: '0.00' },
    { currency: 'EUR', setAgainst: '380.00', paid: '0.00', owed: '0.00' },
  ]);
  expect((await read()).totals).toEqual([]);
});

test('a settlement is enough for a payday, and falls if that is struck out', async () => {
  await overpay();
  await record();
  await town.does(town.mara, 'POST /membership/resignation');
  await town.refuses('NothingToPay', town.kim, 'POST /paydays', { until: await town.head() });
  const path = await settle(terms(town.mara, 'let-go', 60));
  const payday = await record();
  expect(await payOf(town.mara, payday)).toEqual([
    { currency: 'BRL', carried: '100.00', letGo: '60.00', paid: '0.00', owes: '40.00' },
  ]);
  await town.refuses('SettlementNotOpen', town.kim, `POST ${path}/withdrawal`);
  await town.does(town.kim, `POST /paydays/${payday}/cancellation`);
  expect(await town.reads(town.kim, path)).toMatchObject({ state: 'fallen' });
  expect(await payOf(town.mara)).toEqual([{ currency: 'BRL', carried: '100.00', paid: '0.00', owes: '100.00' }]);
  await town.refuses('SettlementNotOpen', town.lee, `POST ${path}/confirmation`);
});

test('what she has paid back is not taken off her new pay, and no more than the debt can be settled', async () => {
  await overpay();
  await earn(town.mara, 300);
  await refuses('MoreThanTheDebt', terms(town.mara, 'paid-back', '100.01'));
  const first = await enter(terms(town.mara, 'paid-back', 70));
  const { body } = await town.tries(town.kim, 'POST /debt-settlements', terms(town.mara, 'let-go', 31));
  expect(body).toMatchObject({ name: 'MoreThanTheDebt', details: { limit: '30.00' } });
  await town.does(town.lee, `POST ${first}/confirmation`);
  await settle(terms(town.mara, 'let-go', 30));
  await refuses('MoreThanTheDebt', terms(town.mara, 'let-go', '0.01'));
  expect(await payOf(town.mara, await record())).toMatchObject([{ paidBack: '70.00', letGo: '30.00', paid: '300.00' }]);
});

test('if the debt shrinks, what was paid back is still credited, but letting go pays nothing out', async () => {
  const { reprice } = await overpay();
  await settle(terms(town.mara, 'let-go', 40));
  await settle(terms(town.mara, 'paid-back', 60));
  await reprice(80);
  expect(await payOf(town.mara)).toMatchObject([{ paidBack: '60.00', letGo: '10.00', paid: '0.00' }]);
  await reprice(150);
  const payday = await record();
  expect(await payOf(town.mara, payday)).toEqual([{ currency: 'BRL', paidBack: '60.00', paid: '60.00' }]);
  expect((await read(payday)).settlements).toMatchObject([
    { amount: '40.00', counted: { amount: '0.00' } },
    { amount: '60.00', counted: { amount: '60.00' } },
  ]);
});

test('a debt is never moved onto somebody who has nothing to get', async () => {
  const { other, against, reprice } = await moveLoad();
  await refuses(
    'MoreThanThePay',
    terms(town.mara, 'set-against', 1, { against: { member: town.iva.id, ...money(1) } }),
  );
  await refuses('MoreThanThePay', terms(town.mara, 'set-against', 1, { against: money(1, 'USD') }));
  await settle(terms(town.mara, 'set-against', 100, against(100)));
  await reprice(70);
  expect(await payOf(town.mara)).toMatchObject([{ setAgainst: '70.00', owes: '30.00' }]);
  expect(await payOf(other)).toEqual([expect.objectContaining({ takenForDebt: '70.00', paid: '0.00' })]);
  expect((await read()).totals).toMatchObject([{ owed: '30.00' }]);
});

test('a debt can be set against a share whose amount is typed only on the payday', async () => {
  const other = await town.member('Mara');
  const lot = await bring(town.mara);
  await record({ method: 'weight', share: money(100) });
  await town.does(town.kim, `PUT /lots/${lot}/bringer`, { member: other.id });
  await record();
  await bring(other);
  await settle(terms(town.mara, 'set-against', 100, { against: { member: other.id, ...money(100) } }));
  const payday = await record({ share: money(130) });
  expect((await read(payday)).totals).toMatchObject([{ takenForDebt: '100.00', paid: '30.00', owed: '0.00' }]);
});

test('a payday waits for the confirmation, and each step makes an earlier preview outdated', async () => {
  await overpay();
  const refusesPayday = (name: string, until: number) => town.refuses(name, town.kim, 'POST /paydays', { until });
  const before = await town.head();
  const path = await enter(terms(town.mara, 'paid-back', 100));
  const entered = await town.head();
  await refusesPayday('PaydayOutdated', before);
  await refusesPayday('SettlementWaits', entered);
  expect(await read()).toMatchObject({ totals: [{ owed: '100.00' }], settlements: [{ state: 'waiting' }] });
  await town.does(town.lee, `POST ${path}/confirmation`);
  const confirmed = await town.head();
  await refusesPayday('PaydayOutdated', entered);
  await town.does(town.kim, `POST ${path}/withdrawal`);
  await refusesPayday('PaydayOutdated', confirmed);
  await town.refuses('SettlementNotOpen', town.lee, `POST ${path}/confirmation`);
  expect(await read(await record())).toMatchObject({ totals: [{ owed: '100.00' }], settlements: [] });
});

test('another keeper or steward confirms it, and never the debtor', async () => {
  const { kim, lee, zara, mara } = town;
  await overpay(lee);
  await refuses('MayNotSettleDebt', terms(lee, 'let-go', 10), mara);
  const path = await enter(terms(lee, 'let-go', 10));
  for (const one of [kim, lee, mara]) await town.refuses('MayNotConfirmSettlement', one, `POST ${path}/confirmation`);
  for (const one of [lee, mara]) await town.refuses('MayNotWithdrawSettlement', one, `POST ${path}/withdrawal`);
  await town.does(zara, `POST ${path}/confirmation`);
  const own = await enter(terms(lee, 'let-go', 10), lee);
  await town.refuses('MayNotConfirmSettlement', lee, `POST ${own}/confirmation`);
  await town.does(kim, `POST ${own}/withdrawal`);
  expect((await read()).settlements).toMatchObject([{ state: 'confirmed', by: kim.id, confirmedBy: zara.id }]);
  await town.refuses('MembersOnly', town.rana, `GET ${path}`);
});

test('of two keepers who settle the same debt at once, one is refused', async () => {
  await overpay();
  const body = terms(town.mara, 'paid-back', 100);
  const answers = await Promise.all([town.kim, town.lee].map((one) => town.tries(one, 'POST /debt-settlements', body)));
  expect(answers.flatMap((one) => one.body['name'] ?? [])).toEqual(['MoreThanTheDebt']);
});

test('terms that make no sense are refused by name', async () => {
  const { against } = await moveLoad();
  const { mara, kim } = town;
  await refuses('NothingToSettle', terms(mara, 'let-go', 0));
  await refuses('NothingToSettle', terms(mara, 'set-against', 5, { against: money(0, 'USD') }));
  await refuses('AmountNotPayable', terms(mara, 'let-go', '1.005'));
  await refuses('OtherPayNeeded', terms(mara, 'set-against', 5));
  await refuses('OtherPayNeeded', terms(mara, 'set-against', 5, { against: money(5) }));
  await refuses('OtherPayNeeded', terms(mara, 'let-go', 5, against(5)));
  await refuses('AmountsDiffer', terms(mara, 'set-against', 5, against(6)));
  await refuses('MoreThanTheDebt', terms(mara, 'let-go', 5, { currency: 'USD' }));
  await refuses('MoreThanTheDebt', terms(mara, 'let-go', 5, { member: dealer }));
  for (const fault of [{ amount: '-5' }, { reason: ' ' }, { way: 'lost' }, { against: [] }])
    await refuses('MalformedRequest', terms(mara, 'let-go', 5, fault));
  await town.refuses('NoSuchSettlement', kim, `POST /debt-settlements/${dealer}/withdrawal`);
});
