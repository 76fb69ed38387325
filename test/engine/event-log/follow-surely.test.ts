// A subscription that fails is taken up again: no view, feed or deadline stops for one read that did not work.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { setTimeout as sleep } from 'node:timers/promises';
import { followWithRetry, openSqliteLog, type EventLog } from '#event-log';
import { systemClock } from '#kernel';
import { replaced } from '../../support/faulty-log.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../../support/temporary.ts';
import { request } from '../../contract/requests.ts';
import { until } from '../../support/until.ts';

let place: TemporaryDirectory;
let log: EventLog;
beforeEach(async () => {
  place = temporaryDirectory();
  log = await openSqliteLog({ directory: place.path, namespace: 'grove', clock: systemClock });
});
afterEach(async () => {
  await log.shutdown();
  place.remove();
});

test('a failing handler gets the same events again after a pause, and all later events once', async () => {
  const seen: number[] = [];
  const failures: string[] = [];
  const failed = Promise.withResolvers<void>();
  let fails = 2;
  const following = followWithRetry(
    log,
    0,
    (events) => {
      if (fails-- > 0) throw new Error('disk I/O error');
      seen.push(...events.map(({ position }) => position));
    },
    ({ message }) => {
      failures.push(message);
      failed.resolve();
    },
  );
  // Not in a hot loop.
  const failuresSoonAfter = failed.promise.then(() => sleep(200)).then(() => failures.length);
  await log.append(request());
  expect(await failuresSoonAfter).toBe(1);
  await log.append(request());
  await until(() => seen.length >= 3);
  await log.append(request());
  await until(() => seen.length >= 4);
  expect(seen).toEqual([1, 2, 3, 4]);
  expect(failures).toEqual(['disk I/O error', 'disk I/O error']);
  following.close();
  await log.append(request());
  await sleep(50);
  expect(seen).toHaveLength(4);
});

test('a subscription closed while waiting to retry is not resumed', async () => {
  let subscribed = 0;
  const counted = replaced(log, { subscribe: (after, handler) => ((subscribed += 1), log.subscribe(after, handler)) });
  const failure = Promise.withResolvers<Error>();
  const fail = () => {
    throw new Error('disk I/O error');
  };
  const following = followWithRetry(counted, 0, fail, failure.resolve);
  await failure.promise;
  following.close();
  await sleep(1_200);
  expect(subscribed).toBe(1);
});
