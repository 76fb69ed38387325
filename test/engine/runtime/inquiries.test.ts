// Inquiries: answered from the log's file in threads of their own, a few at a time.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { LogUnavailable, openSqliteLog, type SqliteEventLog } from '#event-log';
import { derivedId, Rejection, systemClock } from '#kernel';
import { Inquiries } from '#runtime';
import { InquiryThreads } from '#engine/runtime/inquiries/threads.ts';
import { breaking, counting, hoarding, noted, refusing, waiting } from './inquiries-registry.ts';

const REGISTRY = new URL('./inquiries-registry.ts', import.meta.url).href;

let directory: string;
let log: SqliteEventLog;
let inquiries: Inquiries;

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'biolithic-inquiries-'));
  log = await openSqliteLog({ directory, namespace: 'village', clock: systemClock });
  inquiries = new Inquiries({ logFile: log.location.file, registryUrl: REGISTRY });
});
afterEach(async () => {
  await inquiries.close();
  await log.shutdown();
  rmSync(directory, { recursive: true, force: true });
});

let asker = 0;
/** Somebody else each time, as of now. */
const here = () => ({ by: `asker ${(asker += 1)}`, asOf: log.head().position });

const ROOT = '00000000-0000-5000-8000-000000000000';

async function notes(count: number): Promise<void> {
  for (let n = 0; n < count; n += 1) {
    await log.append({
      stream: `note-${n % 3}`,
      expected: n < 3 ? 'none' : Math.floor(n / 3) - 1,
      events: [noted(n)],
      guards: [],
      commandId: derivedId(ROOT, String(n)),
      attempt: 0,
      metadata: { actor: 'ada' },
    });
  }
}

test('an inquiry is answered from the log file, using only the requested types and streams', async () => {
  await notes(10);
  expect(await inquiries.answer(counting, { after: 0, upTo: log.head().position, stream: 'note-0' }, here())).toEqual({
    notes: 10,
    ofStream: 4,
    sum: 45,
  });
  expect(await inquiries.answer(counting, { after: 3, upTo: 6, stream: 'note-7' }, here())).toEqual({
    notes: 3,
    ofStream: 0,
    sum: 2 + 3 + 4,
  });
});

test('a refusal comes back by name, and a bug as an error that does not affect other inquiries', async () => {
  await expect(inquiries.answer(refusing, {}, here())).rejects.toMatchObject({
    name: 'NothingToTell',
    status: 409,
    details: { why: 'silence' },
  });
  await expect(inquiries.answer(breaking, {}, here())).rejects.toThrow('a bug');
  expect(await inquiries.answer(counting, { after: 0, upTo: 0, stream: 'x' }, here())).toEqual({
    notes: 0,
    ofStream: 0,
    sum: 0,
  });
});

test('two inquiries run at a time, some queue, and the rest are refused', async () => {
  const asked = Array.from({ length: 40 }, (_, n) =>
    inquiries.answer(waiting, { ms: 1, n }, here()).then(
      () => 'answered',
      (error: Error) => error.name,
    ),
  );
  const outcomes = await Promise.all(asked);
  expect(outcomes.filter((outcome) => outcome === 'answered')).toHaveLength(34);
  expect(outcomes.filter((outcome) => outcome === 'TooMuchContention')).toHaveLength(6);
});

test('concurrent identical inquiries are answered once, and nobody can have more than four at a time', async () => {
  const same = await Promise.all(Array.from({ length: 200 }, () => inquiries.answer(waiting, { ms: 1 }, here())));
  expect(new Set(same)).toEqual(new Set(['waited']));
  const asOf = log.head().position;
  const own = await Promise.all(
    Array.from({ length: 6 }, (_, n) =>
      inquiries.answer(waiting, { ms: 1, n }, { by: 'ada', asOf }).catch((error: Error) => error.name),
    ),
  );
  expect(own).toEqual(['waited', 'waited', 'waited', 'waited', 'TooMuchContention', 'TooMuchContention']);
  expect(await inquiries.answer(waiting, { ms: 1 }, { by: 'ada', asOf })).toBe('waited');
});

test('the service’s own inquiries use nobody’s allowance, skip the queue, and are not run twice', async () => {
  const order: string[] = [];
  const tells = (what: string) => (): void => void order.push(what);
  const asOf = log.head().position;
  const people = Array.from({ length: 6 }, (_, n) =>
    inquiries.answer(waiting, { ms: 60, n }, here()).then(tells('people’s')),
  );
  const own = Array.from({ length: 3 }, (_, n) =>
    inquiries.answerForService(waiting, { ms: 1, n: 100 + n }, asOf).then(tells('own')),
  );
  await Promise.all([...people, ...own]);
  // Two were at work by then, and a place that comes free goes to whoever is next.
  expect(order.slice(0, order.lastIndexOf('own')).filter((what) => what === 'people’s').length).toBeLessThanOrEqual(3);
  expect(inquiries.answerForService(waiting, { ms: 1, n: 100 }, asOf)).toEqual(
    inquiries.answerForService(waiting, { ms: 1, n: 100 }, asOf),
  );
  await expect(inquiries.answerForService(refusing, {}, asOf)).rejects.toMatchObject({ name: 'NothingToTell' });
});

test('an inquiry as of a position ignores later events', async () => {
  await notes(10);
  expect(await inquiries.answer(counting, { after: 0, upTo: 99, stream: 'note-0' }, { by: 'ada', asOf: 5 })).toEqual({
    notes: 4,
    ofStream: 2,
    sum: 6,
  });
});

test('an unreadable log is reported as such, and not as a bug', async () => {
  const elsewhere = new Inquiries({ logFile: join(directory, 'nothing.sqlite'), registryUrl: REGISTRY });
  await expect(elsewhere.answer(counting, { after: 0, upTo: 1, stream: 'x' }, here())).rejects.toBeInstanceOf(
    LogUnavailable,
  );
  await elsewhere.close();
});

test('a thread is reused for the next inquiry, unless it grew large or has been idle for a while', async () => {
  const threads = new InquiryThreads({ logFile: log.location.file, registryUrl: REGISTRY }, 1);
  const hoard = (numbers: number): Promise<unknown> =>
    threads.ask({ inquiry: hoarding.name, asked: { numbers }, asOf: 0 });
  const first = hoard(1);
  const [one, two] = await Promise.all([first, first.then(() => hoard(1))]);
  expect(two).toBe(one);
  const large = await hoard(30_000_000);
  expect(await hoard(1)).not.toBe(large);
  while (threads.size > 0) await new Promise((resolve) => setTimeout(resolve, 1));
  await threads.close();
});

test('an inquiry about an uploaded file has a thread of its own, and is refused if it outgrows it', async () => {
  const tooLarge = () => new Rejection('FileTooLarge', 413, 'too large', 'Send less.');
  const hoard = (numbers: number) =>
    inquiries.answer({ ...hoarding, confined: { heapMb: 64, tooLarge } }, { numbers }, here());
  expect(await hoard(1)).not.toBe(await hoard(1));
  await expect(hoard(30_000_000)).rejects.toMatchObject({ name: 'FileTooLarge' });
});

test('inquiries still running when the service stops are aborted with a named error', async () => {
  const asked = [10_001, 10_002, 10_003].map((ms) =>
    inquiries.answer(waiting, { ms }, here()).catch((error: Error) => error.name),
  );
  await new Promise((resolve) => setTimeout(resolve, 50));
  await inquiries.close();
  expect(await Promise.all(asked)).toEqual(['ShuttingDown', 'ShuttingDown', 'ShuttingDown']);
});
