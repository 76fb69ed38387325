// Two years in a yard, with irregular paydays. The test keeps its own notes, and works out each member's due from them.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import type { PaydayTotal } from '#custody/paydays/payday.events.ts';
import { addDays } from '#kernel';
import { seeded } from '../../bench/history.ts';
import { SEED } from '../../support/seed.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { cancel, correct, correctIntake, OWN, sell } from '../trade/selling.ts';
import { expectStatementsToFollow } from './adding-up.ts';
import { duesByHand, type Note, type PaydayNote } from './dues-by-hand.ts';
import { settleDebts, type Credit } from './settling-debts.ts';

const CURRENCIES = ['BRL', 'USD'];
const random = seeded(SEED);
const between = (least: number, most: number) => least + Math.floor(random() * (most - least + 1));
const pick = <T>(some: readonly T[]): T | undefined => some[between(0, some.length - 1)];

interface Lot {
  readonly id: string;
  readonly goods: string;
  amount: number;
  /** Set while its intake can be corrected simply. */
  load?: Note | undefined;
}

interface Sale {
  readonly path: string;
  readonly lot: Lot;
  readonly note: Note;
  price?: { readonly amount: string; readonly currency: string; readonly per: string };
}

let town: TownWithYard;
let dealer: string;
let members: TownWithYard['mara'][];
const codes: Record<string, string> = {};
const notes: Note[] = [];
const stock: Lot[] = [];
const sales: Sale[] = [];
let lastCount = 0;
/** A returned sale has no money any more, but keeps its payday. */
const wasPriced = new Set<Note>();

beforeAll(async () => {
  town = await openTownWithYard({ timeZone: 'UTC' });
  dealer = await town.party('external', 'Dealer');
  members = [town.mara, town.lee, await town.member('Noor'), await town.member('Pia')];
  for (const name of ['mixed', 'cans', 'paper', 'oil']) codes[name] = await town.material(name);
  await town.does(town.zara, `PUT /facilities/${town.loom}`, { type: 'bioloom', state: 'in-use' });
});
afterAll(() => town.close());

const today = () => town.in({}).slice(0, 10);
const unitOf = (goods: string) => (goods === 'oil' ? 'LTR' : 'KGM');
const quantityOf = (goods: string, amount: number) => ({ amount: String(amount), unit: unitOf(goods) });
const drop = <T>(all: T[], one: T) => all.splice(all.indexOf(one), 1);

function note(kind: Note['kind'], goods: string, amount: number, more: Partial<Note> = {}): Note {
  notes.push({ time: Date.parse(town.in({})), kind, goods, amount, ...more });
  return notes.at(-1)!;
}

function takeIn(goods: string, amount: number, more: object): Promise<string> {
  const { community: owner, place } = town;
  const load = { material: codes[goods], quantity: quantityOf(goods, amount), provenance: 'Street', confirmed: true };
  return town.makes(town.kim, 'POST /intakes', { ...load, owner, custodian: owner, place, ...more });
}

async function bring(daysAgo = 0, member = pick([...members, undefined])?.id, goods = pick(Object.keys(codes))!) {
  const [amount, day] = [between(20, 200), addDays(today(), -daysAgo)];
  const occurredAt = `${day}T12:00:00Z`;
  const isLate = daysAgo > 0;
  const id = await takeIn(goods, amount, { broughtBy: member, ...(isLate && { occurredAt }) });
  stock.push({
    id,
    goods,
    amount,
    load: note('in', goods, amount, { member, ...(isLate && { time: Date.parse(occurredAt) }) }),
  });
}

function priceSale(sale: Pick<Sale, 'note' | 'price'>): void {
  const { note: own, price } = sale;
  if (price) wasPriced.add(own);
  own.money = price && { currency: price.currency, amount: Math.round(own.kept! * Number(price.amount) * 100) / 100 };
}

const makePrice = (goods: string) => ({
  amount: (between(30, 900) / 100).toFixed(2),
  currency: random() < 0.2 ? 'USD' : 'BRL',
  per: unitOf(goods),
});

/** Does it to a lot in stock, if there is one that fits. */
const onLot = (fits: (lot: Lot) => unknown, act: (lot: Lot) => Promise<unknown>) => async () => {
  const lot = pick(stock.filter(fits));
  return lot ? act(lot).then(() => true) : false;
};

const onSale = (fits: (sale: Sale) => unknown, act: (sale: Sale) => Promise<unknown>) => async () => {
  const sale = pick(sales.slice(-12).filter(fits));
  return sale ? act(sale).then(() => true) : false;
};

const isSorted = ({ goods }: Lot) => goods !== 'mixed';

const sellLot = onLot(isSorted, async (lot) => {
  const price = random() < 0.85 ? makePrice(lot.goods) : undefined;
  const path = await sell(town, dealer, { lot: lot.id, price });
  const sale = { path, lot, note: note('sale', lot.goods, lot.amount, { kept: lot.amount }), ...(price && { price }) };
  priceSale(sale);
  sales.push(sale);
  lot.load = undefined;
  drop(stock, lot);
});

const ACTS: Record<string, () => Promise<unknown>> = {
  lateLoad: () => bring(between(3, 25)),
  lateWeight: onLot(
    ({ load, goods }) => load && goods !== 'oil',
    (lot) => correctIntake(town, lot.id, (lot.amount = lot.load!.amount = lot.amount + between(1, 9))),
  ),
  async lateName() {
    const [lot, member] = [pick(stock.filter(({ load }) => load))!, pick(members)!.id];
    if (!lot || lot.load!.member === member) return false;
    lot.load!.member = member;
    return town.does(town.kim, `PUT /lots/${lot.id}/bringer`, { member });
  },
  latePrice: onSale(Boolean, async (sale) => {
    const price = makePrice(sale.lot.goods);
    if (price.amount === sale.price?.amount) return;
    await correct(town, sale.path, { lot: sale.lot.id, price });
    priceSale(Object.assign(sale, { price }));
  }),
  buyersScale: onSale(
    ({ lot }) => lot.amount > 10,
    async (sale) => {
      sale.lot.amount = sale.note.kept = sale.lot.amount - between(1, 3);
      await correct(town, sale.path, { lot: sale.lot.id, arrived: quantityOf(sale.lot.goods, sale.lot.amount) });
      priceSale(sale);
    },
  ),
  cancellation: onSale(
    ({ note: sold }) => sold.time > lastCount,
    async (sale) => {
      await cancel(town, sale.path);
      stock.push({ ...sale.lot, amount: sale.note.amount });
      drop(notes, sale.note);
      drop(sales, sale);
    },
  ),
  return: onSale(
    ({ lot }) => lot.amount > 10,
    async (sale) => {
      const { community: to, place } = town;
      await town.does(town.kim, `POST /lots/${sale.lot.id}/handovers`, { to, passes: OWN, place });
      Object.assign(sale.note, { amount: sale.note.amount - sale.lot.amount, kept: 0, money: undefined });
      stock.push(sale.lot);
      drop(sales, sale);
    },
  ),
  drying: onLot(
    ({ goods, amount }) => goods === 'paper' && amount > 10,
    async (lot) => {
      const { amount } = note('loss', lot.goods, between(1, 5));
      await town.does(town.kim, `POST /lots/${lot.id}/write-offs`, {
        cause: 'lost',
        quantity: kg(amount),
        reason: 'Dried',
      });
      Object.assign(lot, { amount: lot.amount - amount, load: undefined });
    },
  ),
  theft: onLot(
    ({ goods, amount }) => goods === 'cans' && amount > 10,
    async (lot) => {
      const { amount } = note('loss', lot.goods, between(1, 9));
      await town.does(town.kim, `POST /lots/${lot.id}/write-offs`, {
        cause: 'taken',
        quantity: kg(amount),
        reason: 'Gone',
      });
      Object.assign(lot, { amount: lot.amount - amount, load: undefined });
    },
  ),
  count: onLot(
    ({ goods, amount, load }) => load && goods === 'paper' && amount > 40,
    async (lot) => {
      const change = pick([-2, -1, 1])!;
      const { time } = note(change < 0 ? 'loss' : 'find', lot.goods, Math.abs(change));
      Object.assign(lot, { amount: lot.amount + change, load: undefined });
      const lots = [{ lot: lot.id, quantity: kg(lot.amount) }];
      const count = await town.makes(town.kim, 'POST /counts', { place: town.place, lots });
      await town.tries(town.lee, `POST /counts/${count}/lots/${lot.id}/confirmation`);
      lastCount = time;
    },
  ),
  async merge() {
    const goods = pick(['cans', 'paper']);
    const [heap, lot] = stock.filter((one) => one.goods === goods && one.load);
    if (!heap || !lot) return false;
    await town.does(town.kim, `POST /lots/${heap.id}/merges`, { lots: [lot.id] });
    Object.assign(heap, { amount: heap.amount + lot.amount, load: undefined });
    return drop(stock, lot);
  },
  gift: onLot(isSorted, async (lot) => {
    await sell(town, dealer, { lot: lot.id, price: { amount: '0', per: 'line' } });
    note('sale', lot.goods, lot.amount, { kept: 0 });
    drop(stock, lot);
  }),
  sorting: onLot(
    (lot) => !isSorted(lot),
    async (lot) => {
      const products = { cans: Math.floor(lot.amount / 5), paper: Math.floor(lot.amount / 2) };
      const offer = await town.makes(town.kim, `POST /lots/${lot.id}/offers`, { to: town.loom, passes: 'custody' });
      await town.does(town.kim, `POST /lots/${lot.id}/offers/${offer}/acceptance`);
      const run = await town.makes(town.kim, 'POST /runs', {
        facility: town.loom,
        inputs: [{ lot: lot.id }],
        outputs: [
          ...Object.entries(products).map(([goods, amount]) => ({ material: codes[goods], quantity: kg(amount) })),
          { material: codes['mixed'], quantity: kg(lot.amount - products.cans - products.paper), operation: 'D1' },
        ],
      });
      note('run', lot.goods, lot.amount, { products });
      drop(stock, lot);
      const { outputs } = await town.reads<{ outputs: { lot: string }[] }>(town.kim, `/runs/${run}`);
      for (const [n, [goods, amount]] of Object.entries(products).entries())
        stock.push({ id: outputs[n]!.lot, goods, amount });
    },
  ),
  /** She loses some of it, and then keeps the rest or gives it to the community. */
  async membersOwnLot() {
    const { mara } = town;
    const id = await takeIn('paper', 50, { broughtBy: mara.id, owner: mara.id });
    await town.does(town.kim, `POST /lots/${id}/write-offs`, { cause: 'lost', quantity: kg(20), reason: 'Rain' });
    if (random() < 0.4) return;
    await town.does(mara, `POST /lots/${id}/relinquishment`);
    note('in', 'paper', 30, { member: mara.id });
    stock.push({ id, goods: 'paper', amount: 30 });
  },
  async outsidersLot() {
    const id = await town.lot(codes['cans']!, 40, { owner: dealer, custodian: dealer });
    await town.does(town.kim, `POST /lots/${id}/handovers`, { to: town.community, passes: OWN, place: town.place });
    note('in', 'cans', 40);
    stock.push({ id, goods: 'cans', amount: 40 });
  },
};

async function renewKimsSeat(): Promise<void> {
  const terms = { scope: ['requests', 'transfers'], until: town.in({ days: 300 }) };
  const { body } = await town.zara.posts(`/parties/${town.loom}/invitations`, terms);
  await town.kim.accepts(body.invitation, body.code, 'Kim');
}

const cents = (amount: string | number) => Math.round(Number(amount) * 100);
const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

type Recorded = NextPayday & { readonly key: string; readonly credits: readonly Credit[] };
const standing: Recorded[] = [];
let debtsSettled = 0;
const readPayday = (key: string) => town.reads<Recorded>(town.kim, `/paydays/${key}`);
const incomeIn = (currency: string, some: readonly Note[]) =>
  sum(some.map(({ money }) => (money?.currency === currency ? cents(money.amount) : 0)));

/** Returns the notes that the payday covers for the first time. */
async function recordPayday(method: 'sold' | 'weight' | 'equally'): Promise<Note[]> {
  await bring(0, members[0]!.id, 'paper');
  const covered = notes.filter((one) => !one.payday && (one.kind === 'in' || wasPriced.has(one)));
  const costs = CURRENCIES.map((currency) => {
    const sold = incomeIn(currency, covered);
    const kept = random() < 0.5 ? 0 : Math.floor(sold * random() * 0.3);
    return { currency, amount: (kept / 100).toFixed(2), rate: kept / (sold || 1) };
  });
  const share = method === 'sold' ? undefined : { method, amount: between(100, 900) };
  const payday: PaydayNote = { share, rates: Object.fromEntries(costs.map(({ currency, rate }) => [currency, rate])) };
  for (const one of covered) one.payday = payday;
  // A settlement is checked by the last payday's method, and would shrink under another.
  const keepsMethod = method === 'sold' && standing.at(-1)?.terms.method === 'sold';
  const preview = `next?costs=${costs.map(({ currency, amount }) => `${currency}:${amount}`).join()}`;
  const settled = keepsMethod ? await settleDebts(town, await readPayday(preview), debtsSettled) : [];
  debtsSettled += settled.length;
  const key = await town.makes(town.kim, 'POST /paydays', {
    until: await town.head(),
    method,
    share: share && { amount: String(share.amount), currency: 'BRL' },
    costs: costs.map(({ currency, amount }) => ({ currency, amount })),
  });
  standing.push({ ...(await readPayday(key)), credits: settled.flat() });
  return covered;
}

/** In most rounds they are left to grow old, and are checked by the notes alone. */
async function expectCheckpointsToChangeNothing(round: number): Promise<void> {
  if (round % 3 !== 2) return;
  const withOld = await readPayday('next');
  await town.service.service.stores.views.rebuild(['paydays']);
  expect(await readPayday('next')).toEqual(withOld);
}

function expectBooksToAgree(everybody: readonly string[]): void {
  const { statements } = standing.at(-1)!;
  for (const currency of CURRENCIES) {
    const payOf = (member: string, { statements: all }: Recorded) =>
      all.find((one) => one.member === member)?.pay.find((one) => one.currency === currency);
    const credits = standing.flatMap((payday) => payday.credits).filter((one) => one.currency === currency);
    const earned = everybody.map(
      (member) =>
        sum(standing.map((payday) => cents(payOf(member, payday)?.paid ?? 0))) -
        sum(credits.map((one) => (one.member === member ? one.cents : 0))) -
        cents(payOf(member, standing.at(-1)!)?.owes ?? 0),
    );
    const { dues, waiting } = duesByHand(notes, currency);
    for (const [n, member] of everybody.entries()) {
      // Each sale, and each correction's costs, are rounded to whole cents.
      expect(Math.abs(earned[n]! - cents(dues.get(member) ?? 0))).toBeLessThan(25);
      const { goods = [] } = statements.find((one) => one.member === member) ?? {};
      for (const [name, code] of Object.entries(codes))
        expect(Number(goods.find(({ material }) => material === code)?.waiting ?? 0)).toBeCloseTo(
          waiting(name, member),
          2,
        );
    }
    const total = (figure: keyof PaydayTotal) =>
      sum(standing.map(({ totals }) => cents(totals.find((one) => one.currency === currency)?.[figure] ?? 0)));
    const shared = sum([...new Set(notes.map(({ payday }) => payday))].map((one) => cents(one?.share?.amount ?? 0)));
    expect([total('income'), total('shared')]).toEqual([incomeIn(currency, notes), currency === 'BRL' ? shared : 0]);
    expect(sum(earned) + total('costs') + total('forCommunity')).toBe(total('income') + total('shared'));
    const credited = (way: Credit['way']) => sum(credits.map((one) => (one.way === way ? one.cents : 0)));
    expect([total('paidBack'), total('letGo'), total('setAgainst') - total('takenForDebt')]).toEqual(
      (['paid-back', 'let-go', 'set-against'] as const).map(credited),
    );
  }
}

test('over two years, all income is paid, kept for costs or nobody’s, exactly once, however debts are settled', async () => {
  await town.passes({ days: 30 });
  const everybody = members.map(({ id }) => id);
  const leaver = members.at(-1)!;
  const played = new Set<string>();
  const end = addDays(today(), 730);
  let hasFallen = false;
  for (let round = 0; today() < end; round += 1) {
    if (round === 9) await town.does(members.pop()!, 'POST /membership/resignation');
    for (const one of [town.kim, town.zara, ...members])
      Object.assign(one, { token: (await town.does(one, 'POST /tokens')).body['token'] });
    if (round % 6 === 3) await renewKimsSeat();
    for (let days = between(2, 6); days > 0; days -= 1) {
      for (let loads = between(1, 3); loads > 0; loads -= 1) await bring();
      for (let lines = between(0, 3); lines > 0; lines -= 1) await sellLot();
      for (let acts = 3; acts > 0; acts -= 1) {
        const name = pick(Object.keys(ACTS))!;
        if ((await ACTS[name]!()) !== false) played.add(name);
      }
      if (days === 1) await expectCheckpointsToChangeNothing(round);
      await town.passes({ days: between(3, 9) });
    }
    await sell(town, dealer, { lot: await takeIn('oil', 1, {}), price: { amount: '1', currency: 'BRL', per: 'line' } });
    note('in', 'oil', 1);
    wasPriced.add(note('sale', 'oil', 1, { kept: 1, money: { amount: 1, currency: 'BRL' } }));
    const covered = await recordPayday(round % 7 === 4 ? 'weight' : round % 11 === 5 ? 'equally' : 'sold');
    expectBooksToAgree(everybody);
    expectStatementsToFollow(standing.at(-2)?.statements ?? [], standing.at(-1)!.statements);
    const isFirstToSettle: boolean = !hasFallen && standing.at(-1)!.credits.length > 0;
    hasFallen ||= isFirstToSettle;
    if (round % 8 !== 6 && !isFirstToSettle) continue;
    await town.does(town.lee, `POST /paydays/${standing.pop()!.key}/cancellation`);
    for (const one of covered) one.payday = undefined;
  }
  for (const { key, statements } of standing)
    expect((await readPayday(key)).statements).toMatchObject(
      statements.map(({ member, goods, pay }) => ({ member, goods, pay })),
    );
  expect([...played].toSorted()).toEqual(Object.keys(ACTS).toSorted());
  expect(new Set(standing.flatMap(({ changes = [] }) => changes.map(({ kind }) => kind))).size).toBeGreaterThan(5);
  expect(new Set(standing.flatMap(({ credits }) => credits.map(({ way }) => way))).size).toBe(4);
  expect(duesByHand(notes, 'BRL').dues.get(leaver.id)).toBeGreaterThan(0);
}, 400_000);
