// SIGKILL of the whole service while it takes in a register: what was begun goes on under its key, and ends whole.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { spawnTestService, type ServiceThere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import type { Townsperson } from '../support/person.ts';
import { call, done, showing } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

journey();

const PERSONS = 6_000;
const register = (name: string): string =>
  ['number,name', ...Array.from({ length: PERSONS }, (_, n) => `${name} ${n},${name} ${n}`)].join('\n');

let place: TemporaryDirectory;
let service: ServiceThere;
let town: TestTown;
let zara: Townsperson;
let oren: Townsperson;
let iva: Townsperson;

const head = async (): Promise<number> =>
  ((await call(service.url, 'GET', '/health/ready')).body['checks'] as { log: { position: number } }).log.position;
/** Kills the service when the log has grown by so many events, and starts it again. */
async function killedAfter(events: number, doing: () => Promise<unknown>): Promise<void> {
  const end = (await head()) + events;
  const answered = doing().catch(() => undefined);
  while ((await head()) < end) await sleep(5);
  await service.stop('SIGKILL');
  await answered;
  service = await spawnTestService({ data: place.path });
}
const brings = async (name = 'Person'): Promise<{ import: string; persons: number }> => {
  const headers = { authorization: `Bearer ${zara.token}`, 'idempotency-key': name, 'content-type': 'text/csv' };
  return (await (
    await fetch(`${service.url}/register/imports`, { method: 'POST', body: register(name), headers })
  ).json()) as { import: string; persons: number };
};
const numbered = async (n: number): Promise<number> =>
  (await call(service.url, 'GET', `/register/person?number=Person%20${n}`, { token: zara.token })).status;

beforeAll(async () => {
  place = temporaryDirectory();
  service = await spawnTestService({ data: place.path });
  town = await TestTown.found(service, { reading: { seconds: 0 } });
  ({ zara, oren, iva } = town);
});
afterAll(async () => {
  await service.close();
  place.remove();
});

test('a register is imported in full, no matter when the service is killed', async () => {
  await killedAfter(2, brings);
  expect(await numbered(0)).toBe(404);
  const brought = await brings();
  expect(brought.persons).toBe(PERSONS);
  expect(await brings()).toEqual(brought);
  const confirms = ({ token }: Townsperson) =>
    done(service.url, 'POST', `/register/imports/${brought.import}/confirmation`, { token, body: {} });
  await confirms(oren);
  await killedAfter(3, () => confirms(iva));
  while ((await numbered(PERSONS - 1)) === 404) await sleep(50);
  const proposal = await done(service.url, 'POST', '/proposals', {
    token: oren.token,
    body: { title: 'A ferry', prose: 'At night.', measure: { kind: 'resolution' } },
  });
  const path = `/proposals/${proposal.body['id'] as string}`;
  await done(service.url, 'POST', `${path}/submission`, { token: oren.token });
  await done(service.url, 'POST', `${path}/admission`, { token: zara.token });
  const frozen = await done(service.url, 'POST', `${path}/freeze`, { token: zara.token, body: {} });
  const rollSize = async (): Promise<unknown> =>
    (await done(service.url, 'GET', showing(path, [frozen]))).body['rollSize'];
  await until(async () => (await rollSize()) !== null, 'the roll');
  expect(await rollSize()).toBe(PERSONS + 3);
});

test('resuming an interrupted import asks about a namesake who was admitted meanwhile', async () => {
  await killedAfter(2, () => brings('Neighbour'));
  const { id: person } = await town.at(service.url).member('Neighbour 7');
  expect(await brings('Neighbour')).toMatchObject({
    name: 'InvalidRegister',
    details: { faults: [{ line: 9, fault: 'namesake', persons: [person] }] },
  });
});
