// A backup's log moves between SQLite and a cluster, row for row, and only into a namespace that has no other history.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { openEventStoreDbLog, restoreToCluster } from '#engine/event-log/eventstoredb';
import { toFollowedEvent } from '#engine/event-log/eventstoredb/wire.ts';
import {
  MAX_APPEND_BYTES,
  backupLog,
  CommandAlreadyAppended,
  LogDiverged,
  NamespaceTaken,
  openSqliteLog,
  restoreLog,
  RestoreUnfinished,
  RevisionConflict,
  type EventLog,
} from '#event-log';
import { SimulatedClock, systemClock } from '#kernel';
import { linkedPositions } from '../../support/links.ts';
import { appendVoid } from '../../support/void-append.ts';
import { NAMESPACE, Place, foreignEvent, notes, request, settled } from './eventstoredb-place.ts';

let origin: Place;
let target: Place;
let log: EventLog;
const opened: EventLog[] = [];

beforeEach(async () => {
  [origin, target] = [await Place.make(), await Place.make()];
  log = await origin.open();
  for (let n = 0; n < 3; n++) await log.append(request({ events: notes(2) }));
});

afterEach(async () => {
  for (const one of opened.splice(0)) await one.shutdown();
  await Promise.all([origin.dispose(), target.dispose()]);
});

const backUp = async (of = log): Promise<string> =>
  (await backupLog(of.location.file, origin.copyOf(randomUUID()))).file;

const restore = (backup: string, to = target, options: Parameters<typeof restoreToCluster>[3] = {}) =>
  restoreToCluster(backup, to.copyOf('restored'), to.server.connectionString, options);

/** Stops as a crash would, once the cluster has this position. */
const restoreUpTo = (last: number, backup: string) =>
  expect(
    restore(backup, target, {
      onStep: (step) => (progress) => {
        if (step === 'writing' && progress.position >= last) throw new Error('stopped');
      },
    }),
  ).rejects.toThrow('stopped');

async function onSqlite(directory: string): Promise<EventLog> {
  const local = await openSqliteLog({ directory, namespace: NAMESPACE, clock: systemClock });
  opened.push(local);
  return local;
}

/** What a replica that has never seen the backup makes of the cluster. */
async function newReplica(): Promise<EventLog> {
  const replica = await target.open(randomUUID());
  await replica.catchUp();
  return replica;
}

test('void rows, touches and the largest append keep their chain, through SQLite and into another cluster', async () => {
  await log.append(request({ stream: 'heap' }));
  const touching = [{ type: 'test.split.v1', data: { text: 'Åse \ud800 "x"', 7: 1e21 }, touches: ['heap'] }];
  const touch = await log.append(request({ events: touching, guards: [{ stream: 'heap', revision: 0 }] }));
  await appendVoid(origin.server, log, request({ stream: 'heap', events: notes(2) }));
  const guards = [{ stream: 'heap', revision: 0, touchedAt: touch.lastPosition }];
  await log.append(request({ stream: 'heap', expected: 2, guards }));
  await log.append(request({ events: [{ type: 'test.long.v1', data: { text: 'x'.repeat(MAX_APPEND_BYTES - 400) } }] }));
  await log.append(request({ events: notes(1_100) }));
  expect(log.readStream('heap').map((event) => event.void)).toEqual([false, true, true, false]);

  await restoreLog(await backUp(), origin.copyOf('local'));
  const local = await onSqlite(origin.copyOf('local'));
  expect(local.head()).toEqual(log.head());
  await target.other().appendToStream('another-application', foreignEvent());
  await restore(await backUp(local));
  const replica = await newReplica();
  expect(replica.head()).toEqual(log.head());
  expect(replica.touchedAt('heap')).toBe(touch.lastPosition);
});

test('a command that was void on the cluster takes effect on SQLite with its next attempt, and only once', async () => {
  const command = request();
  await appendVoid(origin.server, log, command);
  await restoreLog(await backUp(), origin.copyOf('local'));
  const local = await onSqlite(origin.copyOf('local'));
  const again = { ...command, expected: 0 };
  expect(await settled(local.append(again))).toBeInstanceOf(RevisionConflict);
  const appended = await local.append({ ...again, attempt: 1 });
  expect(await local.append({ ...again, attempt: 1 })).toEqual(appended);
  expect(await settled(local.append({ ...again, expected: 1, attempt: 2 }))).toBeInstanceOf(CommandAlreadyAppended);
});

test('a restore adds no tracing ids to events that have none, and keeps those of the others', async () => {
  await restoreLog(await backUp(), origin.copyOf('local'));
  const local = await onSqlite(origin.copyOf('local'));
  await local.append(request());
  await restore(await backUp(local));
  const replica = await newReplica();
  expect(replica.readAll(6).map(({ metadata }) => '$correlationId' in metadata)).toEqual([true, false]);
  expect(replica.head()).toEqual(local.head());
});

test('a log with a simulated clock is refused, and the namespace stays free', async () => {
  const clock = new SimulatedClock('2147-01-01T00:00:00.000Z');
  const trial = await openSqliteLog({ directory: origin.copyOf('trial'), namespace: NAMESPACE, clock });
  opened.push(trial);
  const { end } = target.server.store;
  await expect(restore(await backUp(trial))).rejects.toThrow(/has a simulated clock.*The cluster is unchanged/);
  expect(target.server.store.end).toBe(end);
  expect(await restore(await backUp())).toMatchObject({ written: 7 });
});

test('a restored log gets its links from the first replica that starts', async () => {
  await appendVoid(origin.server, log, request());
  await log.append(request());
  await restore(await backUp());
  const replica = await newReplica();
  expect(await linkedPositions(target.other(), replica)).toEqual([1, 2, 3, 4, 5, 6, 7, 9]);
});

test('lost replies and dropped connections write nothing twice', async () => {
  target.server.fault({ loseReplies: 2, dropBeforeCommit: 1 });
  await restore(await backUp());
  expect((await newReplica()).head()).toEqual(log.head());
});

test('no replica starts on a namespace that has every event but has not been compared yet', async () => {
  const backup = await backUp();
  await restoreUpTo(7, backup);
  expect(await settled(target.open())).toBeInstanceOf(RestoreUnfinished);
  expect(await restore(backup)).toMatchObject({ written: 0, held: 7 });
  await (await target.open()).append(request());
});

test('an abandoned restore can be finished from a later backup, but not from an earlier one', async () => {
  const earlier = await backUp();
  await log.append(request());
  await restoreUpTo(8, await backUp());
  await expect(restore(earlier)).rejects.toThrow('partly filled from a later backup');
  await log.append(request());
  expect(await restore(await backUp())).toMatchObject({ written: 1 });
  expect((await newReplica()).head()).toEqual(log.head());
});

test('a namespace with another history is refused, and nothing is written anywhere', async () => {
  await (await target.open()).shutdown();
  const records = target.server.store.records.length;
  const prepare = () => Promise.reject(new Error('prepared'));
  await expect(restore(await backUp(), target, { prepare })).rejects.toThrow('holds another history');
  expect(target.server.store.records).toHaveLength(records);
  expect(readdirSync(target.copyOf('restored'))).toEqual(['writer.lock', 'writer.pid']);
});

test('a service that opens the namespace first keeps it', async () => {
  const { connectionString } = target.server;
  const prepare = async (): Promise<void> => {
    const directory = target.copyOf('rival');
    opened.push(await openEventStoreDbLog({ connectionString, directory, namespace: NAMESPACE, clock: systemClock }));
  };
  await expect(restore(await backUp(), target, { prepare })).rejects.toThrow('opened by somebody else');
  expect((await newReplica()).head().position).toBe(1);
});

test('a cluster that has gone on since the backup keeps its later events', async () => {
  const backup = await backUp();
  await log.append(request());
  expect(await restore(backup, origin)).toMatchObject({ position: 7, written: 0, held: 8 });
  expect((await origin.open('restored')).head()).toEqual(log.head());
});

test('a namespace that the town has left behind is not continued, for its replicas may still write', async () => {
  await restoreLog(await backUp(), origin.copyOf('local'));
  const local = await onSqlite(origin.copyOf('local'));
  await local.append(request());
  expect(await settled(restore(await backUp(local), origin))).toBeInstanceOf(NamespaceTaken);
});

test('a result that differs from the backup is never released', async () => {
  const { records } = target.server.store;
  const onStep = (step: string, from: number) => {
    if (step === 'comparing' && from === 1) records.push({ ...records.pop()!, data: Buffer.from('{}') });
    return () => {};
  };
  expect(await settled(restore(await backUp(), target, { onStep }))).toBeInstanceOf(LogDiverged);
  expect(await settled(target.open())).toBeInstanceOf(RestoreUnfinished);
});

test('an event written by an early version of restore keeps its command, time and verdict', () => {
  const command = '6a7e73b0-f1af-5f62-92bd-0fa25ffdaf2f';
  const stored = `{"actor":"system","restored":{"command":"${command}","recordedAt":1000,"void":true},"attempt":1,"index":0}`;
  const event = { isJson: true, revision: 0n, created: new Date(), metadata: JSON.parse(stored) };
  const { commandId, recordedAt, wasVoid, metadata } = toFollowedEvent(event as never, 'notes', {
    commit: 1n,
    prepare: 1n,
  });
  expect([commandId, recordedAt, wasVoid, metadata]).toEqual([command, 1000, true, { actor: 'system' }]);
});
