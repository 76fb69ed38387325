// What the first touch does to formats: versions that know no touches must stop there, and not earlier.
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, expect, test } from '@jest/globals';
import { encodeAppend } from '#engine/event-log/append-encoding.ts';
import { toWireEvents } from '#engine/event-log/eventstoredb/wire.ts';
import { openSqliteLog, verifyLog, type AppendRequest } from '#event-log';
import { systemClock } from '#kernel';
import { movement, request } from '../../contract/requests.ts';
import { temporaryDirectory } from '../../support/temporary.ts';

const directory = temporaryDirectory();
afterAll(directory.remove);

const touch = () => movement({ stream: 'heap', revision: 'none' });

async function fileAfter(append: AppendRequest) {
  const log = await openSqliteLog({
    directory: join(directory.path, append.commandId),
    namespace: 'test',
    clock: systemClock,
  });
  await log.append(append);
  await log.shutdown();
  return log.location.file;
}

function inFile(file: string, sql: string) {
  const db = new DatabaseSync(file);
  const row = db.prepare(sql).get();
  db.close();
  return row;
}

test('a log file keeps format 1 until its first touch', async () => {
  expect(inFile(await fileAfter(request()), 'PRAGMA user_version')).toEqual({ user_version: 1 });
  expect(inFile(await fileAfter(touch()), 'PRAGMA user_version')).toEqual({ user_version: 2 });
});

test.each([
  ['missing', 'DELETE FROM touch'],
  ['surplus', 'INSERT INTO touch VALUES (1, 2)'],
])('verifying finds a %s touch', async (_, sql) => {
  const file = await fileAfter(touch());
  await verifyLog(file);
  inFile(file, sql);
  await expect(verifyLog(file)).rejects.toMatchObject({ why: 'damaged' });
});

test('on a cluster, the events of a touching append omit the command field that older replicas need to continue', () => {
  const hasCommand = (append: AppendRequest) =>
    toWireEvents(encodeAppend(append), systemClock).map(({ metadata }) => 'command' in JSON.parse(metadata));
  expect(hasCommand(request())).toEqual([true]);
  expect(hasCommand(touch())).toEqual([false, false]);
});
