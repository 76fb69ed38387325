// What holds after any mix of late and timely sales, splits, merges, returns, cancellations and amendments.
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Balance, LotRow } from '#custody';
import { add, quantityOf, type Quantity } from '#kernel';
import { CHILD_ENV } from '../../support/child-env.ts';
import { SEED } from '../../support/seed.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { kg } from '../../support/town-builders.ts';
import { until } from '../../support/until.ts';
import { keepsAtHome, openDealingTown, type DealingTown, type NamedSpan } from './town.ts';

const STEPS = 240;
const STEPS_PER_AMENDMENT = 40;

let town: DealingTown;
let materials: string[];
let chains: { lot: LotRow; spans: NamedSpan[] }[];
const sales: string[] = [];
const done = new Set<string>();

const rowsOf = async <T>(path: string) => (await town.reads<{ rows: T[] }>(town.mara, path)).rows;

/** Each act returns its response. Many are refused, and that is part of the history. */
function listActs(lots: readonly LotRow[], dice: readonly number[]) {
  const { kim, lee, zara, community, dealer, loom, place, tries } = town;
  let thrown = 0;
  const pick = <T>(from: readonly T[]) => from[dice[thrown++]! % from.length]!;
  const ours = pick(lots.filter(({ custodian }) => custodian === community));
  const away = pick(lots.filter(({ custodian }) => custodian !== community)) ?? ours;
  const twin = pick(lots.filter((one) => one !== ours && one.material === ours.material)) ?? ours;
  const late = { occurredAt: town.in({ hours: -pick([1, 30, 100, 300]) }) };
  const when = pick([{}, late]);
  const sale = { to: dealer, lines: [{ lot: ours.key, ...pick([{}, { quantity: kg(3) }, { quantity: kg(12.5) }]) }] };
  const idOf = async (reply: ReturnType<typeof tries>) => (await reply).body['id'] as string;
  async function sell(body: object) {
    const reply = await tries(kim, 'POST /sales', body);
    if (reply.status === 200) sales.push(reply.body['id'] as string);
    return reply;
  }
  const load = { material: pick(materials), quantity: kg(pick([40, 300.25])), provenance: 'Quay', confirmed: true };
  const handOver = (lot: LotRow, to: string, passes: string) =>
    tries(kim, `POST /lots/${lot.key}/handovers`, { to, passes, ...(to === community && { place }), ...when });
  return {
    intake: () => tries(kim, 'POST /intakes', { ...load, owner: community, custodian: community, place, ...when }),
    sale: () => sell(sale),
    lateSale: () => sell({ ...sale, ...late }),
    async reportedSale() {
      const breach = await idOf(tries(kim, 'POST /breaches', { ...sale, ...late, explanation: 'Mislaid' }));
      return tries(zara, `POST /breaches/${breach}/confirmation`);
    },
    split: () => tries(kim, `POST /lots/${ours.key}/splits`, { parts: [kg(7)], ...when }),
    merge: () => tries(kim, `POST /lots/${ours.key}/merges`, { lots: [twin.key], ...when }),
    store: () => handOver(ours, pick([dealer, loom]), 'custody'),
    return: () => handOver(away, community, away.owner === community ? 'custody' : 'ownership-and-custody'),
    async cancellation() {
      const path = `/sales/${pick(sales.slice(-3))}`;
      const correction = await idOf(tries(kim, `POST ${path}/cancellation`, { reason: 'A slip' }));
      return tries(lee, `POST ${path}/corrections/${correction}/confirmation`);
    },
  };
}

beforeAll(async () => {
  town = await openDealingTown();
  materials = [await town.material('Lead'), await town.material('Zinc')];
  for (const material of materials) await town.lot(material, 5000);
  const throws = await fc.sample(fc.array(fc.noBias(fc.nat()), { minLength: 16, maxLength: 16 }), {
    seed: SEED,
    numRuns: STEPS,
  });
  for (const [step, [first = 0, hours = 0, ...dice]] of throws.entries()) {
    // Each version keeps the other material at home.
    if (step % STEPS_PER_AMENDMENT === 0)
      await town.adopts('metal-stays', keepsAtHome(materials[(step / STEPS_PER_AMENDMENT) % 2]!));
    await town.passes({ hours: hours % 9 });
    const acts = Object.entries(listActs(await rowsOf('/lots?limit=500'), dice));
    const [name, act] = acts[first % acts.length]!;
    const { status } = await act();
    done.add(status === 200 ? name : status < 500 ? 'refusal' : `${name} failed`);
  }
  const ids = town.service.service.stores.log
    .readAll(0)
    .filter(({ type }) => /^custody\.lot-(registered|split)\./.test(type))
    .map(({ data }) => (data as { part?: string }).part ?? (data as { lot: string }).lot);
  chains = [];
  for (const id of ids)
    chains.push({ lot: await town.reads<LotRow>(town.mara, `/lots/${id}`), spans: await town.chainOf(id) });
});
afterAll(() => town.close());

test('the generated history has every kind of act and of judged sale, and no error', () => {
  expect([...done].toSorted()).toEqual([
    'cancellation',
    'intake',
    'lateSale',
    'merge',
    'refusal',
    'reportedSale',
    'return',
    'sale',
    'split',
    'store',
  ]);
  const findings = chains.flatMap(({ spans }) => spans.map(({ handover }) => handover?.finding));
  expect(findings).toEqual(expect.arrayContaining(['allowed', 'breach', 'before-the-rule']));
});

test('a chain begins with a load, and each span begins when the one before it ends, unless the lot was empty', () => {
  for (const { spans } of chains) {
    expect(['taken-in', 'refilled']).toContain(spans[0]?.how);
    const pairs = spans.slice(1).map((next, index) => ({ span: spans[index]!, next }));
    expect(pairs.filter(({ span, next }) => (span.emptied ? span.to! >= next.from : span.to !== next.from))).toEqual(
      [],
    );
    expect(spans.filter(({ from, to, enteredAt }) => (to !== null && to < from) || enteredAt < from)).toEqual([]);
  }
});

test('a chain ends at today’s holder and owner, and is open as long as something is left', () => {
  for (const { lot, spans } of chains) {
    const { custodian, owner, to, from } = spans.at(-1)!;
    expect([lot.key, custodian, owner, to === null]).toEqual([lot.key, lot.custodian, lot.owner, lot.amount !== '0']);
    // A heap is held from its earliest load.
    expect(lot.heldFrom <= from).toBe(true);
  }
});

test('a breach is of a version that was in force at its moment', () => {
  const breaches = chains.flatMap(({ spans }) => spans).filter(({ handover }) => handover?.finding === 'breach');
  for (const { handover } of breaches) expect(handover!.because).toEqual(handover!.inForce);
});

async function readBalances() {
  const balances = await rowsOf<Balance>('/balances');
  return Object.fromEntries(balances.map(({ material, quantity }) => [material, quantity.amount]));
}

test('the holdings add up to the balances, the dashboard’s stock and the lots that no outsider owns', async () => {
  const sum = (rows: readonly (Quantity & { material: string })[]) =>
    Object.fromEntries(
      [...Map.groupBy(rows, ({ material }) => material)].map(([material, some]) => [
        material,
        some.map(quantityOf).reduce(add).amount,
      ]),
    );
  const balances = await readBalances();
  const holdings = await rowsOf<Pick<Balance, 'material' | 'quantity'>>('/holdings?limit=500');
  expect(sum(holdings.map(({ material, quantity }) => ({ material, ...quantity })))).toEqual(balances);
  expect(sum(await rowsOf('/lots?ours=true&limit=500'))).toEqual(balances);
  expect(sum(chains.map(({ lot }) => lot).filter(({ owner }) => owner !== town.dealer))).toEqual(balances);
  const dashboard = await town.reads<{ custody: { materials: Record<string, string>[] } }>(town.mara, '/dashboard');
  expect(Object.fromEntries(dashboard.custody.materials.map((one) => [one['material'], one['inStock']]))).toEqual(
    balances,
  );
});

test('the example subscriber comes to the same balances', async () => {
  const balances = Object.entries(await readBalances()).map(([material, amount]) => [material, Number(amount)]);
  const place = temporaryDirectory();
  const file = join(place.path, 'stock.json');
  const program = fileURLToPath(new URL('../../../examples/stock.mjs', import.meta.url));
  const env = { ...CHILD_ENV, URL: town.url, TOKEN: town.mara.token };
  const child = spawn(process.execPath, [program], { cwd: place.path, env, stdio: 'ignore' });
  try {
    const last = await town.lot(town.glass, 1);
    const read = () => JSON.parse(readFileSync(file, 'utf8'));
    await until(() => existsSync(file) && last in read().lots, 'the subscriber to catch up');
    expect(read().kilograms).toEqual({ ...Object.fromEntries(balances), [town.glass]: 1 });
  } finally {
    child.kill('SIGKILL');
    place.remove();
  }
});
