// A keeper's late sale is judged on its own day.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { salesView } from '#custody';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { ConfirmSale, CorrectSale, Sell } from '#custody/trade/trade.commands.ts';
import { refusal, silkStays } from '../in-memory-town.ts';
import { day, DEALER, kg, openYard, quota, type Yard } from './yard.ts';

let town: Yard;
beforeEach(async () => {
  town = await openYard();
});

const passes = 'ownership-and-custody' as const;
const expectDenied = async (answer: Promise<unknown>) => expect((await refusal(answer)).name).toBe('DeniedByProtocol');

describe('under a quota of 100 kg in 7 days', () => {
  beforeEach(async () => {
    await town.goTo(5);
    await town.enact('few', quota());
    await town.goTo(30);
  });

  test('old slips leave this week’s quota alone, and fill their own weeks', async () => {
    for (const on of [10, 20, 30]) await town.sell(80, on);
    for (const on of [6, 16.9, 26]) await expectDenied(town.sell(21, on));
    // No window holds both of its neighbours.
    await town.sell(20, 15);
  });

  test('a sale exactly one window before or after another fits', async () => {
    for (const on of [17, 10, 24]) await town.sell(100, on);
    expect(town.events('BreachRecorded')).toEqual([]);
  });

  test('a sale from before the vote is no breach, and its report uses no quota', async () => {
    await expectDenied(town.sell(300, 4));
    await town.confirm(await town.report(300, 4));
    await town.sell(100, 6);
    expect(town.events('BreachRecorded')).toEqual([]);
  });

  test('a slip from before the vote limits only other slips from before it', async () => {
    await town.sell(90, 4);
    await expectDenied(town.sell(90, 3));
    await town.sell(100, 7);
    expect(town.events('BreachRecorded')).toEqual([]);
  });

  test('an amendment that keeps the quota hides no breach of it', async () => {
    await town.enact('few', quota());
    await town.goTo(31);
    await town.sell(80, 31);
    await town.confirm(await town.report(80, 29));
    expect(town.events('BreachRecorded')).toHaveLength(1);
  });

  test('a sale counts today if its window would reach back beyond 366 days', async () => {
    await town.goTo(400);
    await town.sell(100, 41);
    await town.sell(100, 20);
    await expectDenied(town.sell(1, 400));
  });

  test('a buyer with an account cannot date a load into an unused week', async () => {
    await town.appoint('dana', 'dealer');
    const lot = await town.load(80);
    await town.goTo(50);
    const transfer = await town.makes('kaito', OfferCustody, { lot, to: DEALER, passes, occurredAt: day(31) });
    await town.does('dana', AcceptOffer, { lot, transfer, occurredAt: day(31) });
    await expectDenied(town.sell(80, 10));
  });

  test('a higher weight must fit the sale’s own week', async () => {
    const sale = await town.sell(80, 10);
    await town.sell(100, 30);
    const { lot } = [...town.tables(salesView).line.scan({ sale })][0]!;
    const weigh = (amount: number) => town.does('kaito', CorrectSale, { sale, lines: [{ lot, arrived: kg(amount) }] });
    await expectDenied(weigh(101));
    await weigh(100);
  });

  test('once it has ended, slips beyond it are accepted and marked', async () => {
    await town.repeal('few');
    const sales = [await town.sell(80, 10), await town.sell(80, 11)];
    expect(sales.map((sale) => town.breach(sale)?.state)).toEqual([undefined, 'booked']);
  });

  test.each([false, true])(
    'once it has ended, a sale of 20 lines is accepted and judged (second person: %s)',
    async (waits) => {
      const lines = [];
      while (lines.length < 20) lines.push({ lot: await town.load(6) });
      await town.goTo(31);
      await town.repeal('few');
      if (waits) await town.enact('two', { kind: 'two-person', id: 'two', materials: 'all', second: 'keeper' });
      const sale = await town.makes('kaito', Sell, { to: DEALER, lines, occurredAt: day(30) });
      if (waits) await town.does('lena', ConfirmSale, { sale });
      expect([town.events('OfferAccepted').length, town.events('BreachRecorded').length]).toEqual([20, 4]);
    },
  );

  test('what was taken after it was raised makes no earlier slip a breach', async () => {
    await town.enact('few', quota(500));
    await town.goTo(31);
    await town.sell(400, 31);
    expect(town.breach(await town.sell(80, 29))).toBeUndefined();
  });
});

describe('after a ban from day 5 to day 10, and a barrier from day 12 to day 14', () => {
  beforeEach(async () => {
    await town.goTo(5);
    await town.enact('silk-stays', silkStays());
    await town.goTo(10);
    await town.repeal('silk-stays');
    await town.goTo(12);
    await town.raiseBarrier(14);
    await town.goTo(20);
  });

  test.each([
    [4.9, []],
    [5, [{ title: 'silk-stays' }]],
    [10, []],
    [13, [{ title: 'Blockade' }]],
    [14, []],
  ])('a sale of day %d is accepted, and broke %j', async (on, broke) => {
    expect(town.breach(await town.sell(10, on))?.lines[0]?.broke ?? []).toMatchObject(broke);
  });

  test('a single handover is marked too, unless only custody passed', async () => {
    const handover = { lot: town.heap, to: DEALER, quantity: kg(5), occurredAt: day(7) };
    await town.does('kaito', RecordHandover, { ...handover, passes: 'custody' });
    const sale = await town.makes('kaito', RecordHandover, { ...handover, passes });
    expect(town.events('BreachRecorded')).toMatchObject([{ data: { sale } }]);
    await town.cancel(sale);
    expect(town.breach(sale)?.state).toBe('cancelled');
  });

  test('a sale that waits for a second person is marked when it leaves', async () => {
    await town.raiseBarrier(21);
    const lines = [{ lot: town.heap }, { lot: await town.lot({ material: 'pet-flakes' }) }];
    await town.goTo(22);
    await town.enact('two', { kind: 'two-person', id: 'two', materials: ['biosilk'], second: 'keeper' });
    const sale = await town.makes('kaito', Sell, { to: DEALER, lines, occurredAt: day(20) });
    expect(town.events('BreachRecorded')).toEqual([]);
    await town.does('lena', ConfirmSale, { sale });
    expect(town.breach(sale)?.lines).toHaveLength(2);
  });
});
