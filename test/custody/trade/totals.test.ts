// In a random history with mistakes, the tables of sales equal a plain list of the lines, at every moment.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Dashboard } from '#chronicle/dashboards';
import type { SaleLine } from '#custody';
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import type { MaterialTotal, SalesTotals } from '#custody/trade/totals.ts';
import { differingViews } from '../../support/rebuilt.ts';
import { SEED } from '../../support/seed.ts';
import { THOROUGH } from '../../support/thorough.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { cancel, correct, correctIntake, faultInBooks, OWN } from './selling.ts';

const PRICES = [
  undefined,
  { amount: '0', currency: 'BRL', per: 'KGM' },
  { amount: '2.355', currency: 'BRL', per: 'KGM' },
  { amount: '415', currency: 'BRL', per: 'TNE' },
  { amount: '19.9', currency: 'BRL', per: 'line' },
  { amount: '0.4', currency: 'EUR', per: 'KGM' },
] as const;

interface Line {
  readonly sale: string;
  readonly lot: string;
  readonly to: string;
  readonly material: string;
  readonly day: string;
  /** The heap that it was taken from, unless it is a whole lot. */
  readonly heap: string | undefined;
  price: (typeof PRICES)[number];
  sent: number;
  weighed?: number | undefined;
  returned: number;
  /** What had come back when the price was last set. */
  returnedWhenPriced?: number;
}

const TODAY = '2147-07-03';
/** Lisbon is an hour ahead of UTC in summer. */
const TIMES = [
  ['2147-05-31T22:30:00Z', '2147-05-31'],
  ['2147-05-31T23:30:00Z', '2147-06-01'],
  [undefined, TODAY],
] as const;
const SALES = ['sell', 'accept', 'member', 'decline', 'facility'] as const;
const KINDS = [...SALES, 'weigh', 'agree', 'price', 'intake', 'return', 'cancel', 'again', 'mend'] as const;

const steps = await fc.sample(
  fc.noBias(
    fc.record({
      kind: fc.constantFrom('sell', 'sell', 'weigh', 'intake', 'cancel', ...KINDS),
      pick: fc.nat(),
      amount: fc.integer({ min: 200, max: 399 }).map((quarters) => quarters / 4),
      prices: fc.array(fc.constantFrom(...PRICES), { minLength: 1, maxLength: 3 }),
      time: fc.constantFrom(...TIMES),
    }),
  ),
  { seed: SEED, numRuns: THOROUGH ? 480 : 160 },
);
type Step = (typeof steps)[number];

let town: TownWithYard;
let dealers = [''];
let materials = [''];
let lines: Line[] = [];
/** The lines of each cancelled sale that has not been entered again. */
const cancelled: Line[][] = [];
/** What each line was worth when it was sold, by sale and lot. */
const firstCents = new Map<string, number>();
const done = new Set<string>();
const moments: { position: number; known: Line[] }[] = [];

async function playSale({ kind, pick, amount, prices, time: [occurredAt, day] }: Step) {
  const { kim, mara, rana, community, place, does, makes } = town;
  const to = { sell: dealers[pick % 2], member: mara.id, facility: town.loom }[kind as string] ?? town.meridian;
  const asked: { lot: string }[] = [];
  for (const [n, price] of prices.entries()) {
    const load = {
      material: materials[(pick + n) % 2],
      quantity: n === 2 ? { amount: '0.1', unit: 'TNE' } : kg(100),
      provenance: 'Quay',
    };
    const lot = await makes(kim, 'POST /intakes', {
      ...load,
      owner: community,
      custodian: community,
      place,
      occurredAt: '2147-05-01T10:00:00Z',
      confirmed: true,
    });
    const line = { lot, price, ...(n === 1 && { quantity: kg(amount) }) };
    asked.push(line);
  }
  const sale = `/sales/${await makes(kim, 'POST /sales', { to, lines: asked, occurredAt })}`;
  const made = (await town.reads<{ lines: SaleLine[] }>(kim, sale)).lines;
  if (kind === 'decline') return does(rana, `POST ${sale}/refusal`);
  if (kind === 'facility') return does(kim, `POST ${sale}/acceptance`);
  // A buyer with an account weighs the first line, and leaves the others on offer. Her scale may agree with ours.
  const weighed = pick % 2 === 0 ? 100 : amount;
  if (kind === 'accept')
    await does(rana, `POST ${sale}/acceptance`, { lines: [{ lot: made[0]!.lot, arrived: kg(weighed) }] });
  if (kind === 'member') await does(mara, `POST ${sale}/acceptance`);
  const ofSale = {
    sale,
    to,
    day: kind === 'sell' ? day : TODAY,
    returned: 0,
    ...(kind === 'accept' && { weighed }),
  };
  return addLines(
    made.slice(0, kind === 'accept' ? 1 : 3).map(({ lot, material }, n) => ({
      ...ofSale,
      lot,
      material,
      price: prices[n],
      heap: n === 1 ? asked[n]!.lot : undefined,
      sent: n === 1 ? amount : 100,
    })),
  );
}

function addLines(sold: readonly Line[]) {
  for (const line of sold) firstCents.set(line.sale + line.lot, centsOf(line));
  return lines.push(...sold);
}

async function cancelSale({ sale, to }: Line) {
  const own = lines.filter((line) => line.sale === sale);
  if (!dealers.includes(to) || own.some(({ returned }) => returned > 0)) return false;
  await cancel(town, sale);
  lines = lines.filter((line) => !own.includes(line));
  return cancelled.push(own);
}

/** To the other dealer, with the same lines, prices and day. */
async function enterAgain() {
  const own = cancelled.pop();
  if (!own) return false;
  const to = dealers.find((dealer) => dealer !== own[0]!.to)!;
  const [occurredAt] = TIMES.find(([, day]) => day === own[0]!.day)!;
  const id = await town.makes(town.kim, 'POST /sales', {
    to,
    lines: own.map(({ lot, heap, sent, price }) => (heap ? { lot: heap, quantity: kg(sent), price } : { lot, price })),
    occurredAt,
  });
  const sale = `/sales/${id}`;
  const made = (await town.reads<{ lines: SaleLine[] }>(town.kim, sale)).lines;
  return addLines(own.map((line, n) => ({ ...line, lot: made[n]!.lot, weighed: undefined, to, sale })));
}

/** Corrects the load of a sale that was cancelled. */
async function mendLoad(amount: number) {
  const line = cancelled.at(-1)?.[0];
  if (!line || line.sent === amount) return false;
  await correctIntake(town, line.lot, (line.sent = amount));
  return true;
}

const amountOf = ({ weighed, sent }: Line) => weighed ?? sent;
const keptOf = (line: Line) => amountOf(line) - line.returned;

/** Returns false if the step does not apply. */
async function play(step: Step) {
  const {
    kind,
    pick,
    amount,
    prices: [price],
  } = step;
  if (SALES.some((one) => one === kind)) return playSale(step);
  if (kind === 'again') return enterAgain();
  if (kind === 'mend') return mendLoad(amount);
  // Recent lines, so that several steps meet on one.
  const line = lines.at(-1 - (pick % 4));
  if (!line) return false;
  const { sale, lot } = line;
  if (kind === 'cancel') return cancelSale(line);
  if (kind === 'weigh' && amount !== amountOf(line))
    await correct(town, sale, { lot, arrived: kg((line.weighed = amount)) });
  else if (kind === 'agree' && line.weighed === undefined)
    await correct(town, sale, { lot, arrived: kg((line.weighed = line.sent)) });
  else if (kind === 'price' && price?.amount !== line.price?.amount) {
    await correct(town, sale, { lot, clearPrice: true, price: (line.price = price) });
    line.returnedWhenPriced = line.returned;
  } else if (kind === 'intake' && !line.heap && amount !== line.sent)
    await correctIntake(town, lot, (line.sent = amount));
  else if (kind === 'intake' && line.heap && line.sent > 52)
    await correct(town, sale, { lot, sent: kg((line.sent -= 2)) });
  else if (kind === 'return' && dealers.includes(line.to)) {
    await town.does(town.kim, `POST /lots/${lot}/handovers`, { to: town.community, passes: OWN, quantity: kg(2) });
    line.returned += 2;
  } else return false;
  return true;
}

beforeAll(async () => {
  town = await openTownWithYard({ begins: '2147-06-20T09:00:00.000Z' });
  dealers = [await town.party('external', 'North'), await town.party('external', 'South')];
  materials = [await town.material('PET'), await town.material('Cans')];
  const quotas = [...dealers, town.meridian].map((party) => ({ party, quantity: kg(100_000), window: { days: 300 } }));
  await town.enacts('cans', [
    { kind: 'untouchable', id: 'cans', materials: [materials[1]], parties: 'all-external', quotas },
  ]);
  await town.passes({ seconds: (Date.parse(`${TODAY}T09:00:00Z`) - Date.parse(town.in({}))) / 1000 });
  for (const [n, step] of steps.entries()) {
    if (await play(step)) done.add(step.kind);
    if (n % 40 === 39) moments.push({ position: await town.head(), known: structuredClone(lines) });
  }
});
afterAll(() => town.close());

const sum = (some: readonly Line[], of = amountOf) => some.reduce((total, line) => total + of(line), 0);

/** In whole numbers: thousandths of the currency, and grams. */
function centsOf(line: Line): number {
  const { amount = '0', per = 'line' } = line.price ?? {};
  const grams = { KGM: amountOf(line) * 1_000_000, TNE: amountOf(line) * 1000, line: 1_000_000 }[per];
  return Math.floor((Math.round(Number(amount) * 1000) * grams + 5_000_000) / 10_000_000);
}

function centsKeptOf(line: Line): number {
  if (line.price?.per !== 'line') return centsOf({ ...line, weighed: keptOf(line) });
  return Math.round((centsOf(line) * keptOf(line)) / (amountOf(line) - (line.returnedWhenPriced ?? 0)));
}

const expected = (some: readonly Line[], keyOf: (line: Line) => string) =>
  [...Map.groupBy(some, keyOf)]
    .map(([key, all]) => {
      const values = [...Map.groupBy(all.filter(centsOf), ({ price }) => price?.currency)].map(([currency, priced]) =>
        [
          currency,
          (sum(priced, centsKeptOf) / 100).toFixed(2),
          Math.round((100 * sum(priced, centsKeptOf)) / sum(priced, keptOf)) / 10_000,
        ].join(),
      );
      const parts = [all, all.filter(({ price }) => price?.amount === '0'), all.filter(({ price }) => !price)];
      return [
        key,
        ...parts.map((part) => sum(part, keptOf)),
        sum(all, ({ returned }) => returned),
        ...values.toSorted(),
      ].join(' ');
    })
    .toSorted();

const shown = (rows: readonly (MaterialTotal & { to?: string })[]) =>
  rows
    .map(({ to = '', material, amount, given, withoutPrice, returned, values }) =>
      [
        to + material,
        amount,
        given,
        withoutPrice,
        returned,
        ...values.map((one) => [one.currency, one.amount, one.average].join()).toSorted(),
      ].join(' '),
    )
    .toSorted();

async function readLines(query: string, cursor = ''): Promise<string[]> {
  const { rows, next } = await town.reads<{ rows: SaleLine[]; next?: string }>(
    town.mara,
    `/sales?limit=17&${query}${cursor}`,
  );
  const own = rows.map(({ lot, day, sent, unit }) => `${lot} ${day} ${Number(unit === 'TNE' ? `${sent}e3` : sent)}`);
  return [...own, ...(next ? await readLines(query, `&cursor=${next}`) : [])];
}

test('the history has every kind of step', () => {
  expect([...done].toSorted()).toEqual(KINDS.toSorted());
});

test.each([
  ['2147-01-01', TODAY],
  ['2147-05-13', '2147-05-31'],
  ['2147-06-01', '2147-07-02'],
])('from %s to %s, each table is its lines, and they add up to what went to outsiders', async (from, to) => {
  for (const { position, known } of moments) {
    const query = `from=${from}&to=${to}&asOf=${position}`;
    const counted = known.filter(({ day }) => from <= day && day <= to);
    const { outside = [], member = [] } = Object.groupBy(counted, (line) =>
      line.to === town.mara.id ? 'member' : 'outside',
    );
    const totals = await town.reads<SalesTotals>(town.mara, `/sales/totals?${query}`);
    expect(shown(totals.byMaterial)).toEqual(expected(outside, ({ material }) => material));
    expect(shown(totals.byBuyer)).toEqual(expected(outside, (line) => line.to + line.material));
    expect(shown(totals.toMembers)).toEqual(expected(member, ({ material }) => material));
    expect((await readLines(query)).toSorted()).toEqual(
      counted.map(({ lot, day, sent }) => `${lot} ${day} ${sent}`).toSorted(),
    );
    const { custody, today } = await town.reads<Dashboard>(town.mara, `/dashboard?${query}`);
    if (from > today) continue;
    expect(custody).toMatchObject({
      passedOn: String(sum(outside, keptOf)),
      received: '0',
      lost: String(sum(counted, (line) => Math.max(0, line.sent - amountOf(line)))),
    });
  }
});

test('each quota counts what its party was sold since the vote, and nothing that was cancelled', async () => {
  const { rows } = await town.reads<{ rows: { party: string; taken: { amount: string } }[] }>(town.mara, '/quotas');
  expect(rows).toHaveLength(3);
  for (const { party, taken } of rows)
    expect(Number(taken.amount)).toBe(
      sum(lines.filter(({ to, material, day }) => to === party && material === materials[1] && day === TODAY)),
    );
});

test('each line’s history leads from its first value to its last, without a gap', async () => {
  const cents = (value: { amount: string } | null | undefined) => Math.round(100 * Number(value?.amount ?? 0));
  for (const line of lines) {
    const sale = await town.reads<SaleShown>(town.mara, line.sale);
    const { key } = sale.lines.find(({ lot }) => lot === line.lot)!;
    const changes = sale.changes.filter(({ transfer }) => transfer === key);
    expect([...changes.map(({ formerValue }) => cents(formerValue)), centsOf(line)]).toEqual([
      firstCents.get(line.sale + line.lot),
      ...changes.map(({ value }) => cents(value)),
    ]);
  }
});

test('the books add up at every position', () => {
  expect(faultInBooks(town)).toBeUndefined();
});

test('rebuilt views equal the live ones', async () => {
  expect(await differingViews(town.service.data)).toEqual([]);
});
