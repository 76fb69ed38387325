// A cluster with several nodes while they elect a leader, and logs whose time is not the cluster's.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { setTimeout as sleep } from 'node:timers/promises';
import type { EventStoreDBClient } from '@eventstore/db-client';
import { collectEvents, connect, disconnect } from '#engine/event-log/eventstoredb/connection.ts';
import { SimulatedClock } from '#kernel';
import { Store, TestServer } from '../../support/eventstoredb-server/index.ts';
import { Place, request } from './eventstoredb-place.ts';

let nodes: TestServer[] = [];
let client: EventStoreDBClient;

beforeAll(async () => {
  const store = new Store();
  nodes = await Promise.all([1, 2, 3].map(() => TestServer.start({ store })));
  client = connect(`esdb://${nodes.map(({ port }) => `127.0.0.1:${port}`).join(',')}?tls=false`);
});
afterAll(async () => {
  await disconnect(client);
  for (const node of nodes) await node.stop();
});

/** 'read', or why not. */
const read = (): Promise<string> =>
  collectEvents(client.readAll({ maxCount: 1 }), 10_000).then(
    () => 'read',
    ({ message }: Error) => message,
  );

// A rejection that nobody handles fails the test, as it would end the service.
test('when no node can be found only the pending calls fail, and the same client continues with the next leader', async () => {
  expect(await read()).toBe('read');
  for (const node of nodes) node.fault({ leaderless: true });
  const failing: Promise<string>[] = [];
  for (let call = 0; call < 40; call += 1) {
    failing.push(read());
    await sleep(20);
  }
  expect(await Promise.all(failing)).toContain('Failed to discover after 10 attempts.');
  for (const node of nodes) node.fault({ leaderless: false });
  expect(await read()).toBe('read');
});

test('a log with a simulated clock uses that clock’s time, not the cluster’s timestamps', async () => {
  const place = await Place.make();
  const clock = new SimulatedClock(Date.parse('2147-03-01T12:00:00Z'));
  const log = await place.open('ada', { clock });
  clock.advanceTo('2147-09-24T11:00:00.000Z');
  expect(await log.append(request())).toMatchObject({ time: Date.parse('2147-09-24T11:00:00Z') });
  await place.dispose();
});
