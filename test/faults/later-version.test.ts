// A log that a later version has written to: this one refuses to start on it, or stops where it would misread it.
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { encodeAppend } from '#engine/event-log/append-encoding.ts';
import { EVENT_FORMAT, FORMAT_RAISED_TYPE, FORMAT_STREAM } from '#engine/event-log/event-format.ts';
import { addTrace, toClientEvent, toWireEvents } from '#engine/event-log/eventstoredb/wire.ts';
import { createOpeningAppend } from '#engine/event-log/log-opened.ts';
import { openSqliteLog, type AppendRequest } from '#event-log';
import { systemClock } from '#kernel';
import { biolithic } from '../cli/biolithic.ts';
import { foreignEvent, NAMESPACE, Place, request } from '../engine/event-log/eventstoredb-place.ts';
import { call } from '../support/requests.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

const LATER = { format: EVENT_FORMAT + 1, version: '9.1.0' };
const NAMES_THE_VERSION = /events of format \d+, which Biolithic \S+ does not understand; upgrade to 9\.1\.0 or later/;
const NAMES_THE_TYPE = /events of the type custody\.lot-teleported\.v1, .* upgrade to a later version/;

const raising = () => request({ stream: FORMAT_STREAM, events: [{ type: FORMAT_RAISED_TYPE, data: LATER }] });
const event = (type: string) => ({ type, data: {} });
const teleporting = () => request({ events: [event('community.signed-out.v1'), event('custody.lot-teleported.v1')] });
const FUTURES: [string, () => AppendRequest[], RegExp][] = [
  ['a higher format', () => [raising()], NAMES_THE_VERSION],
  ['a higher format with new types', () => [raising(), teleporting()], NAMES_THE_VERSION],
  ['an unknown type', () => [teleporting()], NAMES_THE_TYPE],
];

let files: TemporaryDirectory;
let service: ServiceHere | undefined;

beforeEach(() => {
  files = temporaryDirectory();
});
afterEach(async () => {
  await service?.close();
  files.remove();
});

test.each(FUTURES)('on SQLite, neither the service nor a command opens a log with %s', async (_, future, refusal) => {
  service = await startTestService({ data: files.path });
  await TestTown.found(service);
  await service.close();
  const later = await openSqliteLog({ directory: files.path, namespace: 'biolithic', clock: systemClock });
  for (const append of future()) await later.append(append);
  await later.shutdown();

  const exit = (code: number) => ({ code, stdout: '', stderr: expect.stringMatching(refusal) });
  expect(await biolithic('start', '--port', '0', '--data', files.path)).toEqual(exit(1));
  expect(await biolithic('rebuild', '--data', files.path)).toEqual(exit(3));
});

describe('on EventStoreDB', () => {
  let cluster: Place;

  beforeEach(async () => {
    cluster = await Place.make();
  });
  afterEach(async () => {
    await service?.close();
    await cluster.dispose();
  });

  function startReplica(name: string): Promise<ServiceHere> {
    const log = ['--event-log', cluster.server.connectionString, '--namespace', NAMESPACE];
    const argv = [...log, '--shared', '--secrets', join(files.path, 'secrets')];
    return startTestService({ data: join(files.path, name), argv });
  }

  async function write(appends: readonly AppendRequest[]): Promise<void> {
    const client = cluster.other();
    for (const append of appends) {
      const events = toWireEvents(addTrace(encodeAppend(append), undefined), systemClock).map(toClientEvent);
      await client.appendToStream(`${NAMESPACE}.${append.stream}`, events);
    }
  }

  test.each(FUTURES)('a replica that meets %s takes no commands, and none starts', async (_, future, refusal) => {
    service = await startReplica('first');
    const { url } = service;
    const { log } = service.service.stores;
    const { zara } = await TestTown.found(service);

    await write(future());
    await until(() => log.status().state === 'unavailable', 'the replica to notice');
    expect(await call(url, 'GET', '/health/ready')).toMatchObject({
      status: 503,
      body: { checks: { log: { reason: expect.stringMatching(refusal) } } },
    });
    const body = { kind: 'external', name: 'Meridian' };
    expect(await call(url, 'POST', '/parties', { token: zara.token, body })).toMatchObject({
      status: 503,
      body: { name: 'LogUnavailable' },
    });
    // It goes on showing the history up to there, and has copied no part of the rest.
    expect(await call(url, 'GET', '/members', { token: zara.token })).toMatchObject({ status: 200 });
    expect(log.readAll(0).filter(({ metadata }) => metadata.actor === 'ada')).toEqual([]);

    await service.close();
    await expect(startReplica('first')).rejects.toThrow(refusal);
    await expect(startReplica('new')).rejects.toThrow(refusal);
  });

  test('no replica starts on a log that a later version has opened', async () => {
    const opening = createOpeningAppend(NAMESPACE, 'system');
    await write([{ ...opening, events: opening.events.map(({ type }) => ({ type, data: LATER })) }]);
    await expect(startReplica('new')).rejects.toThrow(NAMES_THE_VERSION);
  });

  test('a foreign event is skipped, whatever its type and stream', async () => {
    service = await startReplica('first');
    const town = await TestTown.found(service);
    const lookalike = { ...foreignEvent(), type: FORMAT_RAISED_TYPE, data: LATER };
    await cluster.other().appendToStream(`${NAMESPACE}.${FORMAT_STREAM}`, [foreignEvent(), lookalike]);
    await town.party('external', 'Meridian');
    await service.close();
    service = await startReplica('new');
    await until(() => service?.service.stores.log.status().state === 'ok', 'the new replica to be ready');
  });

  test('replicas that write to an older log at once raise its format once, before their own events', async () => {
    const opening = createOpeningAppend(NAMESPACE, 'system');
    const data = { format: 1, namespace: NAMESPACE, clock: 'system' };
    await write([{ ...opening, events: opening.events.map(({ type }) => ({ type, data })) }]);
    const replicas = [await cluster.open('ada'), await cluster.open('bo')] as const;
    await Promise.all([...replicas, ...replicas].map((log) => log.append(request())));
    await replicas[0].catchUp();
    const types = replicas[0].readAll(1).map(({ type }) => type);
    expect(types).toEqual([FORMAT_RAISED_TYPE, ...Array.from({ length: 4 }, () => 'test.noted.v1')]);
  });
});
