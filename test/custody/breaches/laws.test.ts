// Whatever is entered, in whatever order, the record holds what happened. The test keeps its own diary of rules and sales.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { lotFold, lotStream, materialCustodyView, salesView } from '#custody';
import { DeclineBreachReport, ReportBreach, WithdrawBreachReport } from '#custody/breaches/breach.commands.ts';
import { CountPlace } from '#custody/counts/count.commands.ts';
import { checkCustody } from '#custody/ledger';
import { Sell } from '#custody/trade/trade.commands.ts';
import { defenceLogView, listDeniedOffers } from '#defence/defence-log';
import { Rejection } from '#kernel';
import { SEED } from '../../support/seed.ts';
import { silkStays } from '../in-memory-town.ts';
import { day, DEALER, kg, openYard, quota, type Yard } from './yard.ts';

const KINDS = [
  'sell',
  'sell',
  'sell',
  'sell',
  'confirm',
  'confirm',
  'withdraw',
  'decline',
  'cancel',
  'load',
  'count',
  'ban',
  'quota',
  'repeal',
  'barrier',
] as const;
const step = fc.record({
  kind: fc.constantFrom(...KINDS),
  amounts: fc.array(fc.integer({ min: 20, max: 90 }), { minLength: 1, maxLength: 2 }),
  daysLate: fc.constantFrom(0, 0, 1, 3, 8),
  pick: fc.nat(20),
});
type Step = typeof step extends fc.Arbitrary<infer S> ? S : never;

interface Truck {
  readonly on: number;
  readonly weight: number;
  readonly attempt?: string;
}

class Diary {
  /** Each step takes a day. The protocol's versions, by the day on which each began. */
  readonly versions = [{ from: 0, kind: 'repeal' }];
  readonly barrierDays = new Set<number>();
  readonly waiting = new Map<string, Truck>();
  readonly sold = new Map<string, Truck>();
  readonly refused: string[] = [];

  versionOn = (on: number) => this.versions.findLast(({ from }) => from <= on)!;
  isBanned = (on: number) => this.versionOn(on).kind === 'ban' || this.barrierDays.has(on);

  /** Whether these trucks put more than 100 kg into any 7 days that contain the day. */
  exceedsQuota(on: number, trucks: readonly Truck[]): boolean {
    const weightFrom = (first: number) =>
      trucks.filter((one) => one.on >= first && one.on < first + 7).reduce((sum, one) => sum + one.weight, 0);
    return this.versionOn(on).kind === 'quota' && [0, 1, 2, 3, 4, 5, 6].some((back) => weightFrom(on - back) > 100);
  }
}

const met = new Set<string>();
/** The last two mean that the whole lot is the dealer's by now. */
const LACKS_STOCK = ['NotEnoughInLot', 'NotInLotThen', 'LotIsEmpty', 'NotOurHandover', 'NotReportable'];

async function play(town: Yard, steps: readonly Step[]): Promise<Diary> {
  const diary = new Diary();
  const lots = [town.heap, await town.load(1000)];

  function book(sale: string, truck: Truck) {
    const { on } = truck;
    const all = [...diary.sold.set(sale, truck).values()];
    const isMarked = [...town.tables(salesView).line.scan({ sale })].some(({ broke }) => broke.length > 0);
    // Sales under the same version certainly count against its quota. Those under an earlier one may.
    const underSameVersion = all.filter((one) => diary.versionOn(one.on) === diary.versionOn(on));
    if (diary.isBanned(on) || diary.exceedsQuota(on, underSameVersion)) expect(isMarked).toBe(true);
    if (!diary.isBanned(on) && !diary.exceedsQuota(on, all)) expect(isMarked).toBe(false);
    met.add(
      `${truck.attempt ? 'reported' : 'sold'} ${isMarked ? (diary.isBanned(on) ? 'against a ban' : 'beyond a quota') : 'lawfully'}`,
    );
  }

  async function sell({ amounts, daysLate, pick }: Step, today: number) {
    const truck = { on: Math.max(0, today - daysLate), weight: amounts.reduce((a, b) => a + b) };
    const lines = amounts.map((amount, index) => ({ lot: lots[(pick + index) % lots.length]!, quantity: kg(amount) }));
    const terms = { to: DEALER, lines, occurredAt: day(truck.on) };
    const answer = await town.makes('kaito', Sell, terms).catch((error: Rejection) => error);
    if (typeof answer === 'string') {
      expect(diary.isBanned(today)).toBe(false);
      return book(answer, truck);
    }
    const attempt = answer.details['attempt'];
    if (typeof attempt !== 'string') throw answer;
    diary.refused.push(attempt);
    // Some loads really stay. A load that is reported twice has its own test.
    const isTwin = [...diary.waiting.values(), ...diary.sold.values()].some(
      ({ on, weight }) => on === truck.on && weight === truck.weight,
    );
    if (pick % 4 === 3 || isTwin) return;
    diary.waiting.set(await town.makes('kaito', ReportBreach, { ...terms, attempts: [attempt] }), {
      ...truck,
      attempt,
    });
  }

  async function answerReport({ kind, pick }: Step) {
    const [breach, truck] = [...diary.waiting][pick % diary.waiting.size] ?? [];
    if (!breach || !truck) return;
    if (kind === 'confirm') book(await town.confirm(breach), truck);
    else if (kind === 'withdraw') await town.does('kaito', WithdrawBreachReport, { breach });
    else await town.does('zara', DeclineBreachReport, { breach, reason: 'No' });
    diary.waiting.delete(breach);
  }

  async function take(one: Step, today: number): Promise<unknown> {
    const { kind, pick } = one;
    switch (kind) {
      case 'sell':
        return sell(one, today);
      case 'load':
        return lots.push(await town.load(150));
      case 'count': {
        const held = Number(town.tables(materialCustodyView).lot.require(town.heap).amount);
        return town.does('kaito', CountPlace, {
          place: town.place,
          lots: [{ lot: town.heap, quantity: kg(Math.max(0, held + 10 - 3 * pick)) }],
        });
      }
      case 'cancel': {
        const sale = [...diary.sold.keys()][pick % diary.sold.size];
        return sale && diary.sold.delete(sale) && met.add('cancelled') && town.cancel(sale);
      }
      case 'barrier':
        diary.barrierDays.add(today).add(today + 1);
        return town.raiseBarrier(today + 2);
      case 'ban':
      case 'quota':
      case 'repeal':
        if (diary.versionOn(today).kind !== kind) diary.versions.push({ from: today, kind });
        return kind === 'repeal' ? town.repeal('silk') : town.enact('silk', kind === 'ban' ? silkStays() : quota());
      default:
        return answerReport(one);
    }
  }

  for (const [index, one] of steps.entries()) {
    await town.goTo(index + 1);
    await take(one, index + 1).catch((error) => {
      if (!(error instanceof Rejection && LACKS_STOCK.includes(error.name))) throw error;
    });
  }
  return diary;
}

test('the books add up, every forbidden sale is marked, no report counts as a refusal, and every refusal checks out', async () => {
  const law = fc.property(fc.array(step, { minLength: 30, maxLength: 45 }), async (steps) => {
    const town = await openYard();
    const { sold, waiting, refused } = await play(town, steps);

    expect(
      checkCustody(town.events(), (lot) => town.executor.folds.load(lotFold, lotStream(lot)).state).fault,
    ).toBeUndefined();
    const theirs = [...town.tables(materialCustodyView).lot.scan()].filter(({ owner }) => owner === DEALER);
    expect(theirs.reduce((sum, { amount }) => sum + Number(amount), 0)).toBe(
      [...sold.values()].reduce((sum, { weight }) => sum + weight, 0),
    );

    const reported = [...sold.values(), ...waiting.values()].map(({ attempt }) => attempt);
    const refusals = refused.filter((attempt) => !reported.includes(attempt));
    expect(town.countRefusals()).toBe(refusals.length);
    for (const filter of [{}, { party: DEALER }]) {
      const { rows } = listDeniedOffers(town.tables(defenceLogView), town.viewer('mara'), filter);
      expect(rows.map(({ key }) => key)).toEqual(refusals.toReversed());
    }
    for (const id of refused) {
      const found = (await town.caseFile({ kind: 'refusal', id }))?.findings.refusal;
      expect([found?.isChecked, found?.report !== undefined]).toEqual([true, reported.includes(id)]);
    }
  });
  await fc.assert(law, { seed: SEED, numRuns: 20, endOnFailure: true });
  const outcomes = [
    'reported against a ban',
    'reported beyond a quota',
    'reported lawfully',
    'sold against a ban',
    'sold lawfully',
    'cancelled',
  ];
  expect([...met]).toEqual(expect.arrayContaining(outcomes));
});
