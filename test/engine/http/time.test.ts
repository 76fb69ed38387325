// Time in requests: the past as people type it, answers that age, and files that take long. The town is in Lisbon, at +01:00 in July.
import type { Server } from 'node:http';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import request from 'supertest';
import { SteeredClock } from '../runtime/service.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { TestTown } from '../../support/town.ts';

let service: ServiceHere;
let town: TestTown;
let proposal: string;

beforeAll(async () => {
  const clock = new SteeredClock('2026-07-01T22:59:59.999Z');
  service = await startTestService({ clock });
  town = await TestTown.found(service);
  await town.party('carrier', 'Before midnight');
  clock.pass(1);
  await town.party('carrier', 'At midnight');
  proposal = await town.proposal('keep', [], '2026-07-09T12:00:00Z');
  await town.until(`/proposals/${proposal}`, town.zara.token, ({ state }) => state === 'voting');
});
afterAll(() => service?.close());

const read = (path: string) => request(service.url).get(path).set('Authorization', `Bearer ${town.zara.token}`);

test.each([
  ['2026-06-30', 0],
  ['2026-07-01', 1],
  ['2026-07-02', 2],
  ['2026-07-01T23:59:59.999+01:00', 1],
  ['2026-07-02T00:00:00+01:00', 2],
  ['2026-07-02T00:00:00%2B01:00', 2],
  ['2026-07-01T23:59+01:00', 0],
  ['2026-07-02T00:00+01:00', 2],
  ['2026-07-01T23:00Z', 2],
  ['2026-07-01T22:00-01:00', 2],
])('as of %s there are %i carriers', async (asOf, carriers) => {
  const { body } = await read(`/parties?asOf=${asOf}`);
  expect(body.rows.filter(({ kind }: { kind: string }) => kind === 'carrier')).toHaveLength(carriers);
});

test.each([
  ['2026-07-03', 'InstantInFuture'],
  ['2026-02-30', 'InvalidAsOf'],
  ['2026-13-01', 'InvalidAsOf'],
  ['2026-07-01+10:00', 'InvalidAsOf'],
  ['2026-07-01T10:00', 'InvalidAsOf'],
])('asOf=%s is refused as %s', async (asOf, name) => {
  expect((await read(`/parties?asOf=${asOf}`)).body.name).toBe(name);
});

test.each(['/quotas', '/shares', '/my-page', '/proposals/ID/preview'])(
  '%s keeps its ETag, but never answers 304',
  async (path) => {
    const { status, headers } = await read(path.replace('ID', proposal)).set('If-None-Match', '*');
    expect([status, headers['etag']]).toEqual([200, `"${headers['biolithic-position']}"`]);
  },
);

test('the largest evidence file has time to arrive at 256 kbit/s, while headers get a minute', () => {
  const { edge, config } = service.service;
  const { requestTimeout, headersTimeout } = edge.app.getHttpServer() as Server;
  expect(requestTimeout / 1000).toBeGreaterThan((config.evidenceLimit * 8) / 256_000);
  expect(headersTimeout).toBe(60_000);
});
