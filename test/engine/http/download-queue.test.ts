// Whose turn it is among large downloads, and how many may be under way.
import { EventEmitter } from 'node:events';
import type { ServerResponse } from 'node:http';
import { mock } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { DownloadQueue, type Download } from '#http';
import type { Rejection } from '#kernel';

class Response extends EventEmitter {
  destroyed = false;
  stall = (): void => {};

  setTimeout(_: number, then: () => void): void {
    this.stall = then;
  }

  destroy(): void {
    this.destroyed = true;
    this.emit('close');
  }
}

let queue: DownloadQueue;

beforeEach(() => {
  mock.timers.enable({ apis: ['setTimeout'] });
  queue = new DownloadQueue(8);
});
afterEach(() => mock.timers.reset());

const make = <R>(reader: string, work: (download: Download) => Promise<R>, response = new Response()) =>
  queue.make(reader, response as unknown as ServerResponse, work);

/** Begins a large download, which is being made until `finish` or `fail` is called. */
async function begin(reader: string) {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const download = {
    state: 'waiting',
    response: new Response(),
    finish: () => turn(resolve()),
    fail: () => turn(reject(new Error('no'))),
  };
  async function work({ takeTurn }: Download): Promise<void> {
    await takeTurn();
    download.state = 'making';
    await promise;
  }
  make(reader, work, download.response).then(
    () => (download.state = 'made'),
    ({ name }: Rejection) => (download.state = name),
  );
  await turn();
  return download;
}

/** A large download that is made if it may be, and is never read. */
async function leaveUnread(reader: string) {
  const download = await begin(reader);
  await download.finish();
  return download;
}

const statesOf = (...downloads: readonly { state: string }[]) => downloads.map(({ state }) => state);

test('large downloads are made one at a time, and go on after a failure', async () => {
  const first = await begin('ada');
  const second = await begin('ben');
  const third = await begin('cy');
  expect(statesOf(first, second, third)).toEqual(['making', 'waiting', 'waiting']);
  await first.fail();
  expect(statesOf(first, second, third)).toEqual(['Error', 'making', 'waiting']);
  await second.finish();
  expect(statesOf(second, third)).toEqual(['made', 'making']);
});

test('a small one does not queue', async () => {
  await begin('ada');
  expect(await make('ada', ({ pause }) => pause().then(() => 'file'))).toBe('file');
});

test('one person’s many do not hold up another’s first', async () => {
  const first = await begin('ada');
  const second = await begin('ada');
  const other = await begin('ben');
  await first.finish();
  expect(statesOf(second, other)).toEqual(['waiting', 'making']);
});

test('one person’s many take no more steps than another’s one', async () => {
  const steps: string[] = [];
  const step = (reader: string) =>
    make(reader, async ({ pause }) => {
      for (let n = 0; n < 3; n += 1) await pause().then(() => steps.push(reader));
    });
  await Promise.all([...Array<string>(20).fill('ada'), 'ben'].map(step));
  expect(steps.lastIndexOf('ben')).toBeLessThan(6);
});

test('one that has waited for 30 seconds is refused, and takes no turn afterwards', async () => {
  const first = await begin('ada');
  const late = await begin('ben');
  mock.timers.tick(29_999);
  const next = await begin('cy');
  expect(late.state).toBe('waiting');
  mock.timers.tick(1);
  await first.finish();
  expect(statesOf(late, next)).toEqual(['TooManyDownloads', 'making']);
});

test('nobody may have more than sixteen waiting', async () => {
  for (let n = 0; n <= 16; n += 1) await begin('ada');
  expect(statesOf(await begin('ada'), await begin('ben'))).toEqual(['TooManyDownloads', 'waiting']);
});

test('one whose reader leaves while it waits is never made', async () => {
  const first = await begin('ada');
  const impatient = await begin('ben');
  const third = await begin('cy');
  impatient.response.destroy();
  await first.finish();
  expect(statesOf(impatient, third)).toEqual(['DownloadAbandoned', 'making']);
});

test('one whose reader leaves while it is made keeps the turn until its work has stopped', async () => {
  const first = await begin('ada');
  const second = await begin('ben');
  first.response.destroy();
  await turn();
  expect(second.state).toBe('waiting');
  await first.finish();
  expect(second.state).toBe('making');
});

test('one reader may hold a quarter of the places, until one of their downloads stalls', async () => {
  const slow = await leaveUnread('ada');
  await leaveUnread('ada');
  const third = await leaveUnread('ada');
  const other = await leaveUnread('ben');
  expect(statesOf(third, other)).toEqual(['waiting', 'made']);
  slow.response.stall();
  await turn();
  expect(third.state).toBe('made');
});

test('only so many may be on their way in all', async () => {
  const all = [];
  for (let n = 0; n <= 8; n += 1) all.push(await leaveUnread(`reader ${n}`));
  expect(statesOf(...all).indexOf('waiting')).toBe(8);
});
