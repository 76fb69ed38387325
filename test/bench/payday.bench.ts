// What the next payday costs after one year and after ten, and how long other requests wait for a very large one.
import { json, text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import { partyStream } from '#community';
import { lotStream } from '#custody';
import type { Event } from '#kernel';
import { type Bench, type BenchOptions, type Emit, sized, stated } from './harness.ts';
import { AS_PAGE } from './heavy-town.ts';
import { type Chapter, COMMUNITY, idOf, material, memberOf } from './history.ts';
import { compareYears } from './payday-years.ts';
import { filledStore, Voters, PEAK_MEMORY, startProduct } from './product.ts';
import { Strain, send, type Sending, type Store } from './strain.ts';
import { watch } from './waiting.ts';

/** One load in so many is sold. Most of the rest still wait, which makes the queues long. */
const SOLD_ONE_IN = 7;
const DAY = 86_400_000;
const BEGIN = Date.parse('2025-01-01T12:00:00Z');
const DEALER = idOf('dealer', 0);

type Size = Readonly<Record<'members' | 'loads' | 'materials', number>>;

function* loadsOfYear({ members, loads, materials }: Size): Generator<Chapter> {
  const append = (stream: string, events: Event[], at = BEGIN) => ({
    stream,
    before: 0,
    actor: memberOf(0),
    events,
    at,
  });
  const dealer = { party: DEALER, kind: 'external', name: 'Dealer' };
  yield append(partyStream(DEALER), [{ type: 'PartyRegistered', data: dealer }]);
  for (let n = 0; n < loads; n += 1) {
    const lot = { lot: idOf('load', n), material: material(n % materials), owner: COMMUNITY };
    const quantity = { amount: String(10 + (n % 90)), unit: 'KGM' };
    const how = {
      method: 'weighed',
      custodian: COMMUNITY,
      location: 'Yard',
      provenance: 'Street',
      model: 'segregated',
    };
    const transfer = idOf('sale', n);
    const ends = { ...lot, transfer, from: COMMUNITY, to: DEALER, passes: 'ownership-and-custody' };
    const price = { amount: '0.75', currency: 'BRL', per: 'KGM' };
    const sale = [
      { type: 'CustodyOffered', data: ends },
      { type: 'PriceSet', data: { lot: lot.lot, material: lot.material, transfer, sale: transfer, to: DEALER, price } },
      { type: 'OfferAccepted', data: ends },
    ];
    const events = [
      { type: 'LotRegistered', data: { ...lot, quantity, ...how } },
      { type: 'LoadBrought', data: { lot: lot.lot, member: memberOf(Math.floor(n / materials) % members) } },
      ...(n % SOLD_ONE_IN === 0 ? sale : []),
    ];
    yield append(lotStream(lot.lot), events, BEGIN + Math.floor((n * 365) / loads) * DAY);
  }
}

export async function storeWithLoads(size: Size): Promise<Store> {
  const data = await filledStore(
    { members: size.members, open: 0, events: 0, foundedAt: BEGIN - DAY },
    loadsOfYear(size),
  );
  return { data, voters: await Voters.of(data, 3) };
}

const asJson = (path: string, body?: object): Sending => ({
  path,
  headers: { 'content-type': 'application/json' },
  ...(body && { body: [Buffer.from(JSON.stringify(body))] }),
});

async function ask<T>(port: number, voters: Voters, path: string, body?: object): Promise<T> {
  const response = await send(port, voters, asJson(path, body));
  if (response.statusCode !== 200) throw new Error(`${path} was answered ${await text(response)}`);
  return (await json(response)) as T;
}

/** Records what is due, and waits for all its statements. */
export async function recordPayday(port: number, voters: Voters) {
  const position = Number((await send(port, voters, asJson('/paydays'))).resume().headers['biolithic-position']);
  const { id } = await ask<{ id: string }>(port, voters, '/paydays', { until: position });
  for (; ; await sleep(500)) {
    const payday = await ask<NextPayday & { statementCount: number }>(
      port,
      voters,
      `/paydays/${id}?waitFor=${position + 1}`,
    );
    if (payday.statements.length >= payday.statementCount) return { ...payday, id };
  }
}

async function strainLargeTown({ quick }: BenchOptions, emit: Emit): Promise<void> {
  const store = await storeWithLoads({ members: 500, loads: sized(100_000, 500), materials: 10 });
  const strain = new Strain('payday', quick, emit);
  // The first start builds the views, whose memory is not the payday's.
  await (await startProduct(store.data)).stop();
  const service = await startProduct(store.data);
  const began = performance.now();
  const { answers: payday, peak, wait } = await watch(service, () => recordPayday(service.port, store.voters));
  emit(stated('payday/recording/took', 's', (performance.now() - began) / 1000, 1));
  emit(stated('payday/recording/peak', 'MB', peak, 1, PEAK_MEMORY), 'Peak memory while it is recorded');
  emit(
    stated('payday/recording/longest-wait', 'ms', wait, 1, ['at most', 500]),
    'The longest wait while it is recorded',
  );
  await service.stop();
  await strain.measure('next', store, { path: '/paydays/next', headers: AS_PAGE });
  await strain.measure('statements', store, { path: `/paydays/${payday.id}/statements`, headers: AS_PAGE });
  await strain.measure('workbook', store, { path: `/paydays/${payday.id}.xlsx`, headers: {} });
  strain.emitWorst();
}

export const bench: Bench = {
  name: 'payday',
  parts: ['years', 'large'],
  async run(options, emit) {
    if (options.parts.includes('years')) await compareYears(options, emit);
    if (options.parts.includes('large')) await strainLargeTown(options, emit);
  },
};
