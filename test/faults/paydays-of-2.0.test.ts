// After an upgrade, everything is paid exactly once. `town-with-paydays.ts` tells what 2.0 had paid.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Statement } from '#custody/paydays/payday.events.ts';
import { expectStatementsToFollow } from '../custody/paydays/adding-up.ts';
import { openUpgradedTown, sample, type Payday, type UpgradedTown } from './town-with-paydays.ts';

/** Cents for Mara, Noor and Pia. */
type Cents = readonly number[];

const MEMBERS = [sample.people.mara, sample.people.noor, sample.people.pia];

const BY_THIRD_PAYDAY = [9_01 + 66_68 + 75_00, 99_00 + 56_66 + 25_00, 8_99 + 236_66 - 200_00];
const BY_FOURTH_PAYDAY = add(BY_THIRD_PAYDAY, [3_00, 453_00, 3_00]);
/** Paper, cans and glass. */
const SOLD_SINCE = [40_00 + 10_00 + 42_00, 10_00 + 28_00, 10_00];
/** Less the tenth that their sale bore. */
const BOTTLES = [240_00 - 24_00, 0, 0];
const BY_FIRST_NEW_PAYDAY = add(BY_FOURTH_PAYDAY, SOLD_SINCE, BOTTLES);
const BRASS_CORRECTED = [0, -450_00 + 45_00, 0];

let town: UpgradedTown;
beforeEach(async () => void (town = await openUpgradedTown()));
afterEach(() => town.close());

function add(...all: Cents[]): Cents {
  return MEMBERS.map((_, n) => sum(all.map((one) => one[n]!)));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((a, b) => a + b, 0);
}

const cents = (amount = '0') => Math.round(Number(amount) * 100);
const listStatements = ({ statements }: Payday) => MEMBERS.map((id) => statements.find(({ member }) => member === id));
const listPay = (payday: Payday) => listStatements(payday).map((statement) => statement?.pay[0]);
const listCorrections = (payday: Payday) => listPay(payday).map((pay) => pay?.corrections ?? []);

const toGrams = (amount = '0') => Math.round(Number(amount) * 1000);

/** 2.0 rounded its figures to grams. This gives `waiting` the millionths of the next `waited`, if that rounds to it. */
function unround(last: Payday, next: Payday): Statement[] {
  return last.statements.map((statement) => {
    const later = next.statements.find(({ member }) => member === statement.member)?.goods;
    const goods = statement.goods.map((one) => {
      const waited = later?.find(({ material }) => material === one.material)?.waited;
      return waited && toGrams(waited) === toGrams(one.waiting) ? { ...one, waiting: waited } : one;
    });
    return { ...statement, goods };
  });
}

function expectKilogramsToFollow(last: Payday, next: Payday): void {
  expectStatementsToFollow(last.terms.edition ? last.statements : unround(last, next), next.statements);
}

async function expectNothingDue(): Promise<void> {
  const next = await town.preview();
  expect(listCorrections(next)).toEqual([[], [], []]);
  expect(next.totals.filter(({ income, paid }) => cents(income) !== 0 || cents(paid) !== 0)).toEqual([]);
  const figures = next.statements.flatMap(({ goods }) => goods.flatMap(Object.keys));
  const unmoved = ['material', 'unit', 'waited', 'waiting', 'unpricedBefore', 'unpriced'];
  expect(figures.filter((figure) => !unmoved.includes(figure))).toEqual([]);
  expectKilogramsToFollow((await town.readPaydays()).at(-1)!, next);
}

/** Checks what all paydays together gave each member, less her debt, and that nothing is left, even after a restart. */
async function expectPaidOnce(earned: Cents): Promise<void> {
  const paydays = await town.readPaydays();
  const paid = paydays.map((payday) => listPay(payday).map((pay) => cents(pay?.paid)));
  const debts = listPay(paydays.at(-1)!).map((pay) => -cents(pay?.owes));
  expect(add(...paid, debts)).toEqual(earned);
  const total = (figure: 'income' | 'shared' | 'costs' | 'forCommunity') =>
    sum(paydays.flatMap(({ totals }) => totals.map((one) => cents(one[figure]))));
  expect(total('income') + total('shared') - total('costs') - total('forCommunity')).toBe(sum(earned));
  for (const [n, payday] of paydays.entries())
    if (n > 0 && payday.terms.edition) expectKilogramsToFollow(paydays[n - 1]!, payday);
  await expectNothingDue();
  await town.restart();
  await expectNothingDue();
}

test('the statements of 2.0 read as they did, also after a later payday has corrected them', async () => {
  const expectUnchanged = async () => {
    const paydays = (await town.readPaydays()).slice(0, sample.paydays.length);
    expect(paydays).toMatchObject([...sample.paydays]);
    expect(paydays.map(({ statements }) => statements)).toEqual(sample.paydays.map(({ statements }) => statements));
  };
  await expectUnchanged();
  await town.cancel('cans3');
  await town.pay();
  await expectUnchanged();
});

test('the next payday pays what is new, and what a sorting before its load owed, and corrects nothing else', async () => {
  const payday = await town.pay();
  expect(listPay(payday).map((pay) => cents(pay?.fetched))).toEqual(SOLD_SINCE);
  expect(listCorrections(payday)).toMatchObject([[{ material: 'bottles', costs: '24.00', amount: '216.00' }], [], []]);
  expect(payday.totals).toMatchObject([{ income: '140.00', costs: '0.00', forCommunity: '-216.00', owed: '187.00' }]);
  const corrected = payday.statements.flatMap(({ goods }) =>
    goods.filter((one) => one.corrected ?? one.back ?? one.soldEarlier ?? one.lost ?? one.used ?? one.paidAtOnce),
  );
  expect(corrected).toEqual([{ material: 'bottles', unit: 'KGM', made: '80', soldEarlier: '80' }]);
  await expectPaidOnce(BY_FIRST_NEW_PAYDAY);
});

test('what 2.0 left unsold or without a price is paid once it is sold or priced', async () => {
  await town.pay();
  await town.sell(sample.unsold.steel, '4.00');
  await town.reprice('unpriced', '1.50');
  expect(listCorrections(await town.pay())).toEqual([[], [], []]);
  await expectPaidOnce(add(BY_FIRST_NEW_PAYDAY, [0, 200_00, 60_00]));
});

test('a sale that 2.0 paid while its correction waited is not paid again, and then only its difference is', async () => {
  expect((await town.pay()).terms.postponed ?? []).toEqual([]);
  await town.confirm('brass', sample.correction);
  expect(listCorrections(await town.pay())).toMatchObject([
    [],
    [{ material: 'brass', before: { amount: '500.00' }, after: { amount: '50.00' }, amount: '-405.00' }],
    [],
  ]);
  await expectPaidOnce(add(BY_FIRST_NEW_PAYDAY, BRASS_CORRECTED));
});

test('a cancellation’s correction counts no later sale in which only a millionth has moved', async () => {
  await town.pay();
  await town.cancel('cans3');
  const corrections = listCorrections(await town.pay()).flat();
  expect(corrections.map(({ before }) => before?.amount)).toEqual(['3.34', '3.33', '3.33']);
});

const CHANGES = [
  { change: 'cancelling a sale of thirds', act: () => town.cancel('cans3'), difference: [-3_34, -3_33, -3_33] },
  {
    change: 'cancelling a sale of thirds that bore costs',
    act: () => town.cancel('cans2'),
    difference: [-6_67 + 67, -6_67 + 67, -6_66 + 67],
  },
  {
    change: 'a new price for a sale of thirds',
    act: () => town.reprice('cans4', '3.00'),
    difference: [10_00 - 33_34, 10_00 - 33_33, 10_00 - 33_33],
  },
];

test.each(
  CHANGES.flatMap((one) => [
    { ...one, when: 'before' },
    { ...one, when: 'after' },
  ]),
)('$change $when the first new payday takes back the cents that 2.0 paid', async ({ act, when, difference }) => {
  if (when === 'after') await town.pay();
  await act();
  const cans = listCorrections(await town.pay()).map((all) => all.filter(({ material }) => material === 'cans'));
  expect(cans.map((own) => sum(own.map(({ amount }) => cents(amount))))).toEqual(difference);
  await expectPaidOnce(add(BY_FIRST_NEW_PAYDAY, difference));
});

test('when the first new payday is struck out, the next pays the same', async () => {
  const { statements, totals } = await town.pay();
  await town.strikeOut();
  const again = await town.pay();
  expect([again.statements, again.totals]).toEqual([statements, totals]);
  await expectPaidOnce(BY_FIRST_NEW_PAYDAY);
});

test('when the last payday of 2.0 is struck out, its sales are paid anew, and the one in doubt once it is confirmed', async () => {
  await town.pay();
  await town.strikeOut();
  await town.strikeOut();
  expect(listCorrections(await town.pay())).toEqual([[], [], []]);
  // The cans are divided anew, in millionths, which gives the odd cent to Noor.
  const withoutBrass = add(BY_THIRD_PAYDAY, [240_00 + 3_33, 3_34, 3_33], SOLD_SINCE);
  await expectPaidOnce(withoutBrass);
  await town.confirm('brass', sample.correction);
  await town.pay();
  await expectPaidOnce(add(withoutBrass, [0, 50_00, 0]));
});
