// A replica whose node has been deposed, or that cannot reach any node.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { collectEvents } from '#engine/event-log/eventstoredb/connection.ts';
import { Network, TestServer } from '../../support/eventstoredb-server/index.ts';
import { until } from '../../support/until.ts';
import { Place, request } from './eventstoredb-place.ts';

let network: Network;
let place: Place;
let successor: TestServer;

beforeEach(async () => {
  network = await Network.start();
  place = await Place.make({ network });
  successor = await TestServer.start({ store: place.server.store });
});
afterEach(async () => {
  network.heal();
  await place.dispose();
  await successor.stop();
  await network.close();
});

const openAtSuccessor = () => place.open('bo', { connectionString: successor.connectionString });

test('a deposed leader answers a read with an old end of the log, unless the read requires the leader', async () => {
  const client = place.other();
  const readEnd = (requiresLeader: boolean) =>
    collectEvents(client.readAll({ direction: 'backwards', fromPosition: 'end', maxCount: 1, requiresLeader }), 60_000);
  const before = await readEnd(true);
  place.server.depose(successor);
  await openAtSuccessor();
  expect(await readEnd(false)).toEqual(before);
  await expect(readEnd(true)).rejects.toThrow('Leader info not available');
});

test('a replica of a deposed leader is not ready, and catches up once it learns who leads now', async () => {
  const log = await place.open('ada', { maxLag: 1_000 });
  place.server.depose(successor);
  const { lastPosition } = await (await openAtSuccessor()).append(request());
  await until(() => log.status().state !== 'ok', 'the replica notices');
  await expect(log.catchUp()).rejects.toMatchObject({ name: 'LogUnavailable' });
  expect(log.head().position).toBeLessThan(lastPosition);

  place.server.fault({ namesLeader: true });
  await until(() => log.status().state === 'ok', 'the replica is ready again');
  expect(log.head().position).toBe(lastPosition);
});

test('a replica that is ahead of a deposed leader does not take that for another history', async () => {
  place.server.depose(successor);
  const ahead = await openAtSuccessor();
  await ahead.append(request());
  await ahead.shutdown();

  const log = await place.open('bo');
  await until(() => log.status().state !== 'catching-up', 'the replica has asked the deposed leader');
  expect(log.status().state).toBe('unavailable');
  await place.server.rejoin();
  await until(() => log.status().state === 'ok', 'the replica is ready again');
});

test('an append gives up while the client is still looking for a node, and takes effect once when it is resent', async () => {
  const connectionString = `${place.server.connectionString}&maxDiscoverAttempts=1000`;
  const log = await place.open('ada', { connectionString, maxLag: 3_600_000, patience: 3_000 });
  await until(() => log.status().state === 'ok');
  network.cutOff('with resets');
  await until(() => log.status().state === 'unavailable', 'the client has lost its node');
  network.cutOff('silently');
  const note = request();
  await expect(log.append(note)).rejects.toMatchObject({ name: 'LogUnavailable', outcome: 'unknown' });

  network.heal();
  await until(() => log.append(note).then(Boolean, () => false), 'the resend is acknowledged');
  expect(log.readStream(note.stream)).toMatchObject([{ void: false }]);
});
