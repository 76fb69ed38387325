// The community's material figures: what holds in a random history, and a few plain examples.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Dashboard, ShownAmounts } from '#chronicle/dashboards';
import { entryLinks } from '#web/pages/chronicle/dashboards/links.ts';
import type { SeriesRow } from '#chronicle/dashboards/series.queries.ts';
import type { HeldLot } from '#custody';
import {
  GAINS,
  ledgerView,
  LOSSES,
  MATERIAL_MEASURES,
  STOCK_CHANGES,
  sumMaterials,
  sumTradeByParty,
} from '#custody/ledger';
import type { MovementRow } from '#custody/ledger/movements.queries.ts';
import {
  addDays,
  ALL_TIME,
  dayOf,
  divideIntoSteps,
  FIRST_DAY,
  isInPeriod,
  LAST_DAY,
  STEPS,
  type Period,
  type Recorded,
} from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import type { Somebody } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { differingViews } from '../../support/rebuilt.ts';
import { SEED } from '../../support/seed.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { foldInto, randomActs } from '../random-acts.ts';
import {
  amountIn,
  countEffect,
  expectedFigures,
  listStockEffects,
  nameFigures,
  rowOfLot,
  sumByName,
  toBillionths,
  total,
  type Figures,
} from './figures-model.ts';
import { readStockChanges } from './stock-changes.ts';

const SALE = { passes: 'ownership-and-custody' };
const TRADE = ['passedOn', 'received', 'wentOut'] as const;

/** The dealer is an outsider without an account. The town is in Lisbon, and its clock starts on 1 March 2147. */
let town: TownWithYard & { readonly dealer: string };
beforeAll(async () => {
  const opened = await openTownWithYard();
  town = Object.assign(opened, { dealer: await opened.party('external', 'Dealer') });
  // The history lasts longer than a token from an invitation does.
  for (const person of [town.kim, town.lee, town.mara, town.rana])
    Object.assign(person, await town.service.service.issuer?.mint(person.id, randomUUID(), town.in({ days: 365 })));
});
afterAll(() => town.close());

function takeIn(material: string, quantity: object, occurredAt: string): Promise<string> {
  const { kim, community, place } = town;
  const load = { material, quantity, occurredAt, provenance: 'Quay', confirmed: true };
  return town.makes(kim, 'POST /intakes', { ...load, owner: community, custodian: community, place });
}

async function readLedger(asOf?: number) {
  const { views, log } = town.service.service.stores;
  const position = asOf ?? log.head().position;
  return (await views.read(ledgerView, { asOf: position, waitFor: position })).tables;
}

const without = (names: RegExp, figures: Figures): Figures =>
  Object.fromEntries(Object.entries(figures).filter(([name]) => !names.test(name)));

async function listAll(path: string, who: Somebody = town.mara): Promise<MovementRow[]> {
  const rows: MovementRow[] = [];
  for (let cursor = ''; ;) {
    const { body } = await town.does(who, `GET ${path}&limit=23${cursor}`);
    rows.push(...(body['rows'] as MovementRow[]));
    if (body['next'] === undefined) return rows;
    cursor = `&cursor=${body['next'] as string}`;
  }
}

const spans = await fc.sample(fc.tuple(fc.noBias(fc.nat(150)), fc.noBias(fc.nat(70))), { seed: SEED, numRuns: 40 });

describe('in a random history', () => {
  const history: Recorded[] = [];
  const lots = new Map<string, HeldLot>();
  const effectsUpTo = (position = Infinity) =>
    listStockEffects(
      history.filter((event) => event.position <= position),
      [town.meridian, town.dealer],
      'Europe/Lisbon',
    );
  const periods: Period[] = [
    { from: '2147-01-01', to: '2147-12-31' },
    ...spans.map(([start, length]) => ({
      from: addDays('2147-02-01', start),
      to: addDays('2147-02-01', start + length),
    })),
  ];

  function follow(): void {
    const stored = town.service.service.stores.log.readAll(history.at(-1)?.position ?? 0);
    for (const event of stored.flatMap((one) => toRecordedEvent(catalogue, one) ?? [])) {
      history.push(event);
      foldInto(lots, event);
    }
  }

  /** Chance seldom corrects a disposal, or a load that has gone out and come back, or meets litres and pieces. */
  async function playRareActs(material: string, [a = 0, b = 0]: readonly number[]): Promise<void> {
    const { kim, lee, dealer, community, place } = town;
    const unit = ['KGM', 'LTR', 'TNE', 'H87', 'MTQ'][a % 5];
    const daysAgo = (days: number) => ({ occurredAt: town.in({ days: -days }) });
    const lot = await takeIn(material, { amount: '9', unit }, town.in({ days: -9 - (b % 100) }));
    await town.does(kim, `POST /lots/${lot}/handovers`, { ...SALE, to: dealer, ...daysAgo(8) });
    if (b % 2 === 0)
      await town.does(kim, `POST /lots/${lot}/handovers`, { ...SALE, to: community, place, ...daysAgo(2) });
    for (const amount of ['7', '8']) {
      const correction = await town.makes(kim, `POST /lots/${lot}/corrections`, { quantity: { amount, unit } });
      await town.does(lee, `POST /corrections/${correction}/confirmation`);
    }
    const heap = await takeIn(material, kg(50), town.in({ days: -3 }));
    const disposal = { cause: 'disposed', operation: ['R1', 'R10', 'D5', 'R2'][a % 4], quantity: kg(20) };
    const { position: entry } = (await town.does(kim, `POST /lots/${heap}/write-offs`, disposal)).body;
    await town.does(kim, `POST /lots/${heap}/corrections`, { entry, quantity: kg(12) });
  }

  beforeAll(async () => {
    const materials = [await town.material('Silk'), await town.material('Glass')];
    await town.lot(materials[0]!, 1000, { custodian: town.loom });
    const throws = await fc.sample(fc.array(fc.noBias(fc.nat()), { minLength: 42, maxLength: 42 }), {
      seed: SEED,
      numRuns: 600,
    });
    // From here on it is always half an hour from midnight in UTC. Lisbon's clocks go forward on 26 March.
    await town.passes({ minutes: 14 * 60 + 30 });
    for (const [turn, [first = 0, second = 0, ...dice]] of throws.entries()) {
      if (turn % 12 === 0) await town.passes({ hours: turn % 24 === 0 ? 1 : 23 + 24 * (second % 7) });
      if (turn % 60 === 0) await playRareActs(materials[second % 2]!, [turn / 60, second]);
      follow();
      const acts = Object.values(randomActs(town, materials, history, [...lots.values()], dice));
      const [who, request, body] = acts[first % acts.length]!;
      await town.tries(who, request, body);
    }
    // A period has figures only once it has begun.
    await town.passes({ days: 60 });
    follow();
  });

  test('there is something of every measure and unit, with returns and corrections that were passed on', () => {
    const effects = effectsUpTo();
    const kinds = effects.map(({ measure, isCorrection, change }) => `${measure} ${isCorrection} ${change > 0n}`);
    expect(kinds).toEqual(
      expect.arrayContaining([
        'received false true',
        'received true true',
        'passedOn true true',
        'passedOn true false',
        'recovered true true',
        'destroyed true true',
      ]),
    );
    // A few measures need a rare state.
    expect(new Set(effects.map(({ measure }) => measure)).size).toBeGreaterThanOrEqual(STOCK_CHANGES.length - 2);
    expect(new Set(effects.map(({ row }) => row.slice(-3))).size).toBe(3);
  });

  test('every period has the figures that the lots give, and they add up', async () => {
    const ledger = await readLedger();
    const effects = effectsUpTo();
    for (const period of [ALL_TIME, ...periods]) {
      const rows = sumMaterials(ledger, [period]).flat();
      expect(nameFigures(rows)).toEqual(expectedFigures(effects, period));
      for (const row of rows) {
        const sum = (names: readonly (typeof STOCK_CHANGES)[number][]) =>
          total(names.map((name) => toBillionths(row[name])));
        expect(toBillionths(row.stockAtStart) + sum(GAINS) - sum(LOSSES)).toBe(toBillionths(row.inStock));
      }
      const traded = TRADE.flatMap((measure) =>
        sumTradeByParty(ledger, measure, [period])
          .flat()
          .map((one) => [`${one.party} ${one.material} ${one.unit} ${measure}`, toBillionths(one.amount)] as const),
      );
      expect(sumByName(traded)).toEqual(
        sumByName(
          effects
            .filter(({ party, day }) => party && isInPeriod(day, period))
            .flatMap((one) =>
              countEffect(one).map(([name, amount]) => [`${one.party} ${one.row} ${name}`, amount] as const),
            ),
        ),
      );
    }
  });

  test('neither the stock nor what is diverted ever exceeds what came in, and no return undoes more than was sold', async () => {
    for (const { position } of history.filter((_, n) => n % 50 === 0))
      for (const row of sumMaterials(await readLedger(position), [ALL_TIME]).flat()) {
        const sum = (...names: (keyof typeof row)[]) => total(names.map((name) => toBillionths(row[name])));
        expect(sum('inStock')).toBeLessThanOrEqual(sum(...GAINS));
        expect(sum('passedOn')).toBeGreaterThanOrEqual(0n);
        expect(sum('received')).toBeGreaterThanOrEqual(0n);
        expect(sum('destroyed', 'lost', 'stolen')).toBeGreaterThanOrEqual(0n);
      }
  });

  test('the five outflows are all that came in and is no longer in stock, and the shares follow from them', async () => {
    const shares = new Set<boolean>();
    for (const { from, to } of periods) {
      const custody = (await town.reads<Dashboard>(town.mara, `/dashboard?from=${from}&to=${to}`)).custody!;
      for (const figures of [custody, ...custody.bySteps, ...custody.materials]) {
        const sum = (...names: (keyof ShownAmounts)[]) => total(names.map((name) => toBillionths(figures[name]!)));
        expect(sum('usedHere', 'passedOn', 'recovered', 'destroyed', 'lostOrStolen')).toBe(
          sum('stockAtStart', 'takenIn', 'received', 'found') - sum('inStock'),
        );
        if (!('keptHere' in figures)) continue;
        for (const [share, gone] of [
          [figures.keptHere, sum('passedOn', 'disposed', 'lost', 'stolen')],
          [figures.diverted, sum('destroyed', 'lost', 'stolen')],
        ] as const) {
          const incoming = sum('takenIn', 'received');
          const isShare = incoming > 0n && gone >= 0n && gone <= incoming;
          expect(share).toEqual(isShare ? expect.closeTo(1 - Number(gone) / Number(incoming), 3) : null);
          shares.add(isShare);
        }
      }
    }
    expect(shares.size).toBe(2);
  });

  test('CO₂e avoided is the factor times what came in and was not wasted, and the rest is named as missing', async () => {
    const material = [...lots.values()][0]!.material;
    await town.does(town.zara, `PUT /materials/${material}/carbon-factor`, {
      unit: 'KGM',
      amount: '3',
      source: 'A study',
    });
    for (const period of periods) {
      const figures = expectedFigures(effectsUpTo(), period);
      const countedIn = (row: string) => {
        const sum = (...names: string[]) => total(names.map((name) => figures[`${row} ${name}`] ?? 0n));
        const incoming = sum('takenIn', 'received');
        const wasted = sum('destroyed', 'lost', 'stolen');
        return incoming - (wasted > 0n ? wasted : 0n);
      };
      const rows = new Set(Object.keys(figures).map((name) => name.replace(/ \w+$/, '')));
      const { co2e } = (await town.reads<Dashboard>(town.mara, `/dashboard?from=${period.from}&to=${period.to}`))
        .custody!;
      expect(toBillionths(co2e!.avoided ?? '0')).toBe(3n * countedIn(`${material} KGM`));
      rows.delete(`${material} KGM`);
      expect(sumByName(co2e!.withoutFactor.map(({ unit, amount }) => [unit, toBillionths(amount)]))).toEqual(
        sumByName([...rows].filter((row) => countedIn(row) > 0n).map((row) => [row.slice(-3), countedIn(row)])),
      );
    }
  });

  test('the dashboard of one material has that material’s figures of the whole', async () => {
    const { from, to } = periods[0]!;
    const read = async (more = '') =>
      (await town.reads<Dashboard>(town.mara, `/dashboard?from=${from}&to=${to}${more}`)).custody!;
    const { materials } = await read();
    for (const [material, rows] of Map.groupBy(materials, (one) => one.material)) {
      const alone = await read(`&material=${material}`);
      expect(alone.materials).toEqual(rows);
      expect(MATERIAL_MEASURES.map((one) => alone[one])).toEqual(MATERIAL_MEASURES.map((one) => rows[0]![one]));
    }
  });

  test('the stock at the end is what lies in the lots that no outsider owns', async () => {
    const ours = [...lots.values()].filter(({ owner }) => owner !== town.meridian && owner !== town.dealer);
    const rows = sumMaterials(await readLedger(), [ALL_TIME]).flat();
    expect(
      sumByName(rows.map(({ material, unit, inStock }) => [`${material} ${unit}`, toBillionths(inStock)])),
    ).toEqual(sumByName(ours.map((lot) => [rowOfLot(lot), amountIn(lot)])));
  });

  test.each(STEPS)('each %s has its own figures, and together they add up to the period', async (step) => {
    const ledger = await readLedger();
    const effects = effectsUpTo();
    const withoutStock = (figures: ReturnType<typeof sumMaterials>) => without(/stock/i, nameFigures(figures.flat()));
    for (const period of periods.slice(0, 4)) {
      const steps = divideIntoSteps(period, step);
      const figures = sumMaterials(ledger, steps);
      expect(figures.map(nameFigures)).toEqual(steps.map((one) => expectedFigures(effects, one)));
      expect(withoutStock(figures)).toEqual(withoutStock(sumMaterials(ledger, [period])));
    }
  });

  test.each(['day', 'week', 'quarter'] as const)('`/series` has the figures of each %s', async (step) => {
    const effects = effectsUpTo();
    const today = dayOf(Date.parse(town.in({})), 'Europe/Lisbon');
    for (const period of periods.slice(0, 3)) {
      const steps = divideIntoSteps(period, step).filter(({ from }) => from <= today);
      const rows: (SeriesRow & { readonly measure: string })[] = [];
      for (const measure of MATERIAL_MEASURES) {
        const path = `/series?measure=${measure}&by=material&step=${step}&from=${period.from}&to=${period.to}`;
        for (const row of (await town.reads<{ rows: SeriesRow[] }>(town.mara, path)).rows)
          rows.push({ ...row, measure });
      }
      const sumOf = (some: typeof rows) =>
        sumByName(some.map((row) => [`${row.group} ${row.unit} ${row.measure}`, toBillionths(row.amount!)]));
      expect(steps.map(({ from }) => sumOf(rows.filter(({ start }) => start === from)))).toEqual(
        steps.map((one) => without(/stockAtStart/, expectedFigures(effects, one))),
      );
      expect(without(/stock/i, sumOf(rows))).toEqual(without(/stock/i, expectedFigures(effects, period)));
    }
  });

  test('`/dashboard` has the figures of each material, and their kilograms for the period and each step', async () => {
    const effects = effectsUpTo();
    const massesIn = (period: Period) =>
      sumByName(
        Object.entries(expectedFigures(effects, period))
          .filter(([name]) => name.includes(' KGM '))
          .map(([name, amount]) => [name.split(' ')[2]!, amount]),
      );
    const termsOf = (shown: object, prefix = '') =>
      ['stockAtStart', ...MATERIAL_MEASURES].map(
        (term) => [prefix + term, toBillionths((shown as Record<string, string>)[term]!)] as const,
      );
    const read = ({ from, to }: Period) => town.reads<Dashboard>(town.mara, `/dashboard?from=${from}&to=${to}`);
    for (const period of periods.slice(0, 6)) {
      const { custody, steps } = await read(period);
      expect(sumByName(custody!.materials.flatMap((one) => termsOf(one, `${one.material} ${one.unit} `)))).toEqual(
        expectedFigures(effects, period),
      );
      expect([custody!, ...custody!.bySteps].map((one) => sumByName(termsOf(one)))).toEqual(
        [period, ...steps].map(massesIn),
      );
    }
    const march = { from: '2147-03-01', to: '2147-03-31' };
    const { takenIn, ...before } = (await read({ from: '2147-04-01', to: '2147-04-30' })).custody!.before!;
    expect([before, toBillionths(takenIn)]).toEqual([march, massesIn(march)['takenIn'] ?? 0n]);
  });

  test('every figure is the sum of the entries that it links to, over all pages', async () => {
    const ledger = await readLedger();
    const sumOf = async (path: string) => total((await listAll(path)).map(({ counted }) => toBillionths(counted!)));
    for (const period of periods.slice(0, 3)) {
      const rows = sumMaterials(ledger, [period]).flat();
      for (const measure of MATERIAL_MEASURES) {
        const weighed = rows.filter(({ unit }) => unit === 'KGM').map((row) => toBillionths(row[measure]));
        expect(await sumOf(entryLinks.movements(period, measure, { unit: 'KGM' }))).toBe(total(weighed));
        for (const row of rows.filter((one) => one[measure] !== '0'))
          expect(await sumOf(entryLinks.movements(period, measure, row))).toBe(toBillionths(row[measure]));
      }
      for (const measure of TRADE)
        for (const one of sumTradeByParty(ledger, measure, [period]).flat())
          expect(await sumOf(`${entryLinks.movements(period, measure, one)}&party=${one.party}`)).toBe(
            toBillionths(one.amount),
          );
    }
  });

  test('between any two days, the stock before and the entries of "What changed?" make the stock after', async () => {
    const reader = await browserOf(town.service, town.mara.id);
    const effects = effectsUpTo();
    const materials = [undefined, ...new Set([...lots.values()].map((lot) => lot.material))];
    const lengths = [];
    for (const [turn, { from, to }] of periods.slice(0, 18).entries()) {
      const material = materials[turn % materials.length];
      const stockOn = (day: string) =>
        effects
          .filter((one) => one.day <= day && one.row.startsWith(material ?? ''))
          .map(({ row, change }) => [row.slice(-3), change] as const);
      const query = `from=${addDays(from, -1)}&to=${to}&material=${material ?? ''}`;
      const { days, before, entries, after } = await readStockChanges(reader, `/stock/changes?${query}`);
      expect([before, after].map(sumByName)).toEqual(days.map(stockOn).map(sumByName));
      expect(sumByName([...before, ...entries])).toEqual(sumByName(after));
      lengths.push(entries.length);
    }
    expect(Math.max(...lengths)).toBeGreaterThan(30);
  });

  test('a period lists exactly the entries of its days, the latest day first', async () => {
    const period = { from: '2147-03-20', to: '2147-04-20' };
    const all = (await listAll('/movements?after=0')).filter(({ day }) => isInPeriod(day!, period));
    expect(all.length).toBeGreaterThan(23);
    expect(await listAll(`/movements?from=${period.from}&to=${period.to}`)).toEqual(
      all.toSorted((a, b) => b.day!.localeCompare(a.day!)),
    );
  });

  test('an outsider finds no entry by its day or measure that is hidden from them otherwise', async () => {
    const visible = (await listAll('/movements?after=0', town.rana)).map(({ key }) => key);
    for (const query of ['from=2146-01-01', 'measure=inStock']) {
      const rows = await listAll(`/movements?${query}`, town.rana);
      expect(rows.length).toBeGreaterThan(0);
      expect(visible).toEqual(expect.arrayContaining(rows.map(({ key }) => key)));
    }
  });

  test('the figures as of an earlier moment know nothing of later corrections', async () => {
    const corrections = history.filter(({ type }) => type === 'CorrectionMade');
    expect(corrections.length).toBeGreaterThan(20);
    for (const { position } of corrections) {
      const figures = sumMaterials(await readLedger(position - 1), [periods[1]!]).flat();
      expect(nameFigures(figures)).toEqual(expectedFigures(effectsUpTo(position - 1), periods[1]!));
    }
  });

  test('the ledger rebuilt from the log equals the live one', async () => {
    expect(await differingViews(town.service.data, ['ledger'])).toEqual([]);
  });
});

describe('for example', () => {
  /** The material's figures that are not zero. */
  async function figuresOf(material: string, from: string, to = from) {
    const [row = {}] = sumMaterials(await readLedger(), [{ from, to }])
      .flat()
      .filter((one) => one.material === material);
    return Object.fromEntries(
      Object.entries(row).filter(([name, value]) => value !== '0' && name !== 'material' && name !== 'unit'),
    );
  }

  /** 100 kg came in January and were sold in February. Today it turns out that they were 90 kg. */
  async function correctSoldLoad(name: string) {
    const material = await town.material(name);
    const lot = await takeIn(material, kg(100), '2146-01-10T12:00:00Z');
    await town.does(town.kim, `POST /lots/${lot}/handovers`, {
      ...SALE,
      to: town.dealer,
      occurredAt: '2146-02-10T12:00:00Z',
    });
    const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { quantity: kg(90) });
    await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
    return material;
  }

  test('a load that came half an hour after midnight in summer counts on the town’s day', async () => {
    const material = await town.material('Cork');
    await takeIn(material, kg(5), '2146-06-30T23:30:00Z');
    expect(await figuresOf(material, '2146-06-30')).toEqual({});
    expect(await figuresOf(material, '2146-07-01')).toEqual({ takenIn: '5', inStock: '5' });
  });

  test('a correction counts on the day of the load, and again on the day of its sale', async () => {
    const material = await correctSoldLoad('Slate');
    expect(await figuresOf(material, '2146-01-10')).toEqual({ takenIn: '90', inStock: '90' });
    expect(await figuresOf(material, '2146-02-10')).toEqual({ stockAtStart: '90', passedOn: '90', wentOut: '90' });
    expect(await figuresOf(material, '2146-02-11', LAST_DAY)).toEqual({});
  });

  test('what an outsider owns counts only once it becomes ours, as a return', async () => {
    const { kim, dealer, community, place } = town;
    const material = await town.material('Loam');
    const lot = await town.lot(material, 40, { owner: dealer, custodian: dealer });
    expect(await figuresOf(material, FIRST_DAY, LAST_DAY)).toEqual({});
    await town.does(kim, `POST /lots/${lot}/handovers`, { ...SALE, to: community, place });
    expect(await figuresOf(material, FIRST_DAY, LAST_DAY)).toEqual({ received: '40', wentOut: '-40', inStock: '40' });
  });

  test('the page of a figure says what it lists and the sum, and its download keeps the filters', async () => {
    const material = await correctSoldLoad('Flint');
    const mara = await browserOf(town.service, town.mara.id);
    const path = entryLinks.movements({ from: '2146-02-01', to: '2146-02-28' }, 'passedOn', { material });
    const { text, html } = await mara.open(path);
    expect(text).toMatch(/Passed on to outsiders \(Flint\) in February 2146: 90\skg/);
    expect(text).toMatch(/Changes what went to Dealer on 10 February 2146 −10\skg.*Went to Dealer.*\+100\skg/);
    const [, download = ''] = /href="(\/movements\.xlsx[^"]+)"/.exec(html) ?? [];
    const filtersOf = (address: string) => Object.fromEntries(new URLSearchParams(address.split('?')[1]));
    expect(filtersOf(download.replaceAll('&amp;', '&'))).toEqual(filtersOf(path));
    expect((await mara.open('/movements?measure=sold')).status).toBe(400);
  });

  test('the file of a figure has the counted amount first, and the list of the stock names each change', async () => {
    const material = await correctSoldLoad('Chert');
    const mara = await browserOf(town.service, town.mara.id);
    const lines = (await mara.open(`/movements.csv?measure=passedOn&material=${material}`)).html.trim().split('\r\n');
    expect(lines.map((line) => line.split(',')[0])).toEqual(['Counted (kg)', '-10', '100']);
    const rows = await listAll(`/movements?measure=inStock&material=${material}`);
    expect(rows.map(({ measure, counted }) => `${measure} ${counted}`)).toEqual([
      'passedOn 10',
      'passedOn -100',
      'takenIn -10',
      'takenIn 100',
    ]);
  });

  test('the Materials page gives the same stock as the figures, and /flows leads to the dashboard', async () => {
    const material = await town.material('Chalk');
    for (const owner of [town.community, town.mara.id, town.dealer]) await town.lot(material, 30, { owner });
    const mara = await browserOf(town.service, town.mara.id);
    expect((await mara.open(`/lots?material=${material}`)).text).toMatch(/We have 60\skg/);
    expect(await figuresOf(material, LAST_DAY)).toMatchObject({ inStock: '60' });
    expect((await mara.open('/flows')).location).toBe('/dashboard');
  });

  test('a cursor from elsewhere and a day that does not exist are refused', async () => {
    await town.refuses('InvalidCursor', town.mara, 'GET /movements?measure=lost&cursor=abc');
    await town.refuses('InvalidDay', town.mara, 'GET /movements?from=2147-02-30');
  });
});
