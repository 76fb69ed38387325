// A dealer may take 100 kg in 7 days. A sale that exceeded that is judged again when its quota's figures are corrected.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { salesView } from '#custody';
import { ConfirmCorrection, CorrectEntry } from '#custody/corrections/correction.commands.ts';
import { ConfirmSaleCorrection, CorrectSale } from '#custody/trade/trade.commands.ts';
import { refusal, silkStays } from '../in-memory-town.ts';
import { kg, openYard, quota, type Yard } from './yard.ts';

let town: Yard;

beforeEach(async () => {
  town = await openYard();
  await town.enact('few', quota());
  await town.goTo(10);
});

const linesOf = (sale: string) => [...town.tables(salesView).line.scan({ sale })];
const rulesBrokenBy = (sale: string) => linesOf(sale).flatMap(({ broke }) => broke.map(({ kind }) => kind));
const breachOf = async (amount: number, on: number) => town.confirm(await town.report(amount, on));

async function correct(sale: string, figure: 'sent' | 'arrived', amount: number) {
  const lines = [{ lot: linesOf(sale)[0]!.lot, [figure]: kg(amount) }];
  const correction = await town.makes('kaito', CorrectSale, { sale, lines });
  await town.does('lena', ConfirmSaleCorrection, { sale, correction });
}

async function correctLoad(lot: string, amount: number) {
  const correction = await town.makes('kaito', CorrectEntry, { lot, quantity: kg(amount) });
  await town.does('lena', ConfirmCorrection, { correction });
}

test.each(['sent', 'arrived'] as const)('a sale is no breach once what %s is within the quota', async (figure) => {
  const report = await town.report(120, 8);
  const sale = await town.confirm(report);
  await correct(sale, figure, 101);
  expect([rulesBrokenBy(sale), town.events('BreachCorrected')]).toEqual([['untouchable'], []]);
  await correct(sale, figure, 100);
  expect([rulesBrokenBy(sale), town.breach(report)?.lines[0]?.broke]).toEqual([[], []]);
  expect(town.events('BreachCorrected')).toMatchObject([{ data: { sale, quantity: kg(100), broke: [] } }]);
});

test('it is counted with the sales of its own week, under the quota of its own day', async () => {
  await town.sell(30, 6);
  const sale = await breachOf(120, 8);
  await town.goTo(20);
  await town.sell(100, 20);
  await town.enact('few', quota(500));
  await correct(sale, 'sent', 90);
  expect(rulesBrokenBy(sale)).toEqual(['untouchable']);
  await town.enact('few', silkStays());
  await correct(sale, 'sent', 70);
  expect(rulesBrokenBy(sale)).toEqual([]);
});

test('a year later, the sales before it still count', async () => {
  await town.sell(30, 10);
  await town.goTo(14);
  const sale = await breachOf(120, 14);
  await town.goTo(400);
  await town.sell(10, 400);
  await correct(sale, 'sent', 90);
  expect(rulesBrokenBy(sale)).toEqual(['untouchable']);
  await correct(sale, 'sent', 70);
  expect(rulesBrokenBy(sale)).toEqual([]);
});

test('a sale that also broke a barrier stays a breach of that alone', async () => {
  await town.raiseBarrier(12);
  await town.goTo(11);
  const sale = await breachOf(120, 11);
  expect(rulesBrokenBy(sale)).toEqual(['untouchable', 'barrier']);
  await correct(sale, 'sent', 90);
  expect(rulesBrokenBy(sale)).toEqual(['barrier']);
});

test('a ban without a quota is broken by any amount', async () => {
  await town.enact('ban', silkStays());
  await town.goTo(11);
  const sale = await breachOf(120, 11);
  await correct(sale, 'sent', 1);
  expect(linesOf(sale)[0]?.broke).toMatchObject([{ protocol: 'ban' }]);
});

test('a later breach answers for its own excess', async () => {
  const [first, second] = [await breachOf(120, 8), await breachOf(50, 9)];
  await correct(first, 'sent', 90);
  expect([rulesBrokenBy(first), rulesBrokenBy(second)]).toEqual([[], ['untouchable']]);
  await correct(first, 'sent', 50);
  expect(rulesBrokenBy(second)).toEqual([]);
});

test('it is the later one by its day, also if it was entered first', async () => {
  const [later, earlier] = [await breachOf(120, 9), await breachOf(30, 7)];
  await correct(later, 'sent', 90);
  expect([rulesBrokenBy(earlier), rulesBrokenBy(later)]).toEqual([[], ['untouchable']]);
});

test('the lines of one sale count together, so the correction of one can clear both', async () => {
  const lines = [town.heap, await town.load(500)].map((lot) => ({ lot, quantity: kg(60) }));
  const sale = await town.confirm(await town.report(120, 10, { lines }));
  await correct(sale, 'sent', 50);
  expect(rulesBrokenBy(sale)).toEqual(['untouchable', 'untouchable']);
  await correct(sale, 'sent', 40);
  expect(rulesBrokenBy(sale)).toEqual([]);
});

test('cancelling a sale clears the one that it pushed over the quota, and judges no cancelled sale', async () => {
  const mistaken = await town.sell(80, 7);
  const [twice, real] = [await breachOf(60, 8), await breachOf(60, 8.1)];
  await town.cancel(twice);
  expect(rulesBrokenBy(real)).toEqual(['untouchable']);
  await town.cancel(mistaken);
  expect(town.events('BreachCorrected')).toMatchObject([{ data: { sale: real, broke: [] } }]);
});

describe('a load of 120 kg that was sold whole, and corrected to 90 kg', () => {
  let lot: string, sale: string;

  beforeEach(async () => {
    lot = await town.load(120);
    await town.goTo(11);
    sale = await town.confirm(await town.report(120, 11, { lines: [{ lot }] }));
    await correctLoad(lot, 90);
  });

  test('is a breach again if it is corrected upwards, but cannot exceed what was reported', async () => {
    expect(rulesBrokenBy(sale)).toEqual([]);
    await correctLoad(lot, 110);
    expect(rulesBrokenBy(sale)).toEqual(['untouchable']);
    expect((await refusal(correctLoad(lot, 121))).name).toBe('DeniedByProtocol');
  });

  test('is a breach again if it grows into what a lawful sale has used since', async () => {
    await town.sell(10, 11);
    await correctLoad(lot, 95);
    expect(rulesBrokenBy(sale)).toEqual(['untouchable']);
  });

  test('is a breach again even if the quota has ended since', async () => {
    await town.goTo(12);
    await town.repeal('few');
    await correct(sale, 'arrived', 130);
    expect(rulesBrokenBy(sale)).toEqual(['untouchable']);
  });

  test('is no breach in its case file', async () => {
    const file = await town.caseFile({ kind: 'handover', id: linesOf(sale)[0]!.key, lot });
    expect(file?.findings.handover).toMatchObject({ agrees: true });
    expect(file?.findings.handover).not.toHaveProperty('broke');
  });
});
