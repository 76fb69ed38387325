// What is bounded at the edge: requests per second, uploads in memory, and patience with readers that do not read.
import { EventEmitter } from 'node:events';
import type { ServerResponse } from 'node:http';
import { PassThrough } from 'node:stream';
import { mock } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { Feed } from '#engine/http/feed/feed.ts';
import { FeedReader } from '#engine/http/feed/feed-reader.ts';
import { FeedReaders } from '#engine/http/feed/feed-readers.ts';
import { RateLimit } from '#engine/http/auth/rate-limit.ts';
import { StreamCache } from '#engine/runtime/stream-cache.ts';
import { parseJsonBody } from '#http';
import { UploadGate } from '#engine/http/requests/upload-gate.ts';
import { UploadQueue } from '#engine/http/requests/upload-queue.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import { catalogue } from './toy-service.ts';

describe('a rate limit', () => {
  test('allows a burst of ten seconds’ worth, then refills over time', () => {
    const limit = new RateLimit(2);
    const taken = (now: number): number =>
      Array.from({ length: 100 }, () => limit.take('ada', now)).filter(Boolean).length;
    expect(taken(0)).toBe(20);
    expect(limit.hasRequestLeft('ada', 0)).toBe(false);
    expect(taken(1_000)).toBe(2);
    expect(taken(1_400)).toBe(0);
    expect(taken(1_500)).toBe(1);
    expect(taken(1_000_000)).toBe(20);
  });

  test('counts each client separately, and 0 means no limit', () => {
    const limit = new RateLimit(1);
    for (let n = 0; n < 10; n += 1) limit.take('ada', 0);
    expect([limit.take('ada', 0), limit.take('kim', 0)]).toEqual([false, true]);
    const none = new RateLimit(0);
    expect(Array.from({ length: 1_000 }, () => none.take('ada', 0)).every(Boolean)).toBe(true);
  });
});

test('an object with thousands of properties is refused before it is validated', () => {
  const wide = Object.fromEntries(Array.from({ length: 2_001 }, (_, n) => [`n${n}`, 0]));
  expect(() => parseJsonBody(Buffer.from(JSON.stringify(wide)))).toThrow(
    expect.objectContaining({ name: 'ListTooLong' }),
  );
});

describe('an upload', () => {
  const MIB = 1024 * 1024;
  let queue: UploadQueue;

  beforeEach(() => {
    mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
    queue = new UploadQueue();
  });
  afterEach(() => mock.timers.reset());

  /** Announces `mib` MiB and sends the first of them. A sender whose name starts with a digit is a visitor. */
  async function begin(sender: string, mib: number, kind = 'photos') {
    const payload = new PassThrough();
    const gate = new UploadGate(queue, { sender, isVisitor: /^\d/.test(sender), length: mib * MIB, kind }, payload);
    const upload = { gate, payload, read: 0 };
    gate.on('data', (chunk: Buffer) => (upload.read += chunk.length / MIB));
    payload.write(Buffer.alloc(Math.min(mib, 1) * MIB));
    await nextTurn();
    return upload;
  }

  test('is not read until there is room for it', async () => {
    const first = await begin('ada', 30);
    const second = await begin('kim', 30);
    const third = await begin('zoe', 30);
    expect([first.read, second.read, third.read]).toEqual([1, 1, 0]);
    first.gate.discardRest();
    await nextTurn();
    expect(third.read).toBe(1);
  });

  test.each([
    ['one person', 'ada', 'ada'],
    ['visitors', '192.0.2.1', '192.0.2.2'],
  ])('finds room however much %s may send', async (_, first, second) => {
    const uploads = [await begin(first, 500), await begin(second, 30), await begin('kim', 30)];
    expect(uploads.map(({ read }) => read)).toEqual([1, 0, 1]);
  });

  test('that is small, or goes straight to disk, needs no room', async () => {
    await begin('ada', 32);
    await begin('kim', 32);
    const small = await begin('zoe', 0.25);
    const evidence = await begin('zoe', 30);
    evidence.gate.release();
    await nextTurn();
    expect([small.read, evidence.read]).toEqual([0.25, 1]);
  });

  test('ends only when the one before it of its kind has been processed', async () => {
    const first = await begin('ada', 1);
    const second = await begin('kim', 1);
    const other = await begin('zoe', 1, 'tickets');
    expect([first.read, second.read, other.read]).toEqual([1, 0, 1]);
    first.gate.discardRest();
    await nextTurn();
    expect(second.read).toBe(1);
  });

  test('waits for its turn also if it announces no length', async () => {
    const first = await begin('ada', 1);
    const payload = new PassThrough();
    const gate = new UploadGate(queue, { sender: 'kim', isVisitor: false, length: undefined, kind: 'photos' }, payload);
    let read = '';
    gate.on('data', (chunk: Buffer) => (read += chunk.toString()));
    payload.end('the whole form');
    await nextTurn();
    expect(read).toBe('');
    first.gate.discardRest();
    await nextTurn();
    expect(read).toBe('the whole form');
  });

  test('that has waited for half a minute is told to try again', async () => {
    await begin('ada', 1);
    const { gate } = await begin('kim', 1);
    mock.timers.tick(30_000);
    await nextTurn();
    expect(gate.errored).toMatchObject({ name: 'TooManyUploads', status: 429 });
  });

  test('is refused at once if its sender has too many open', async () => {
    for (let n = 0; n < 32; n += 1) await begin('ada', 0.25);
    await expect(begin('ada', 0.25)).rejects.toMatchObject({ name: 'TooManyUploads' });
  });

  test('that stalls is ended only if another is waiting, and one that keeps going is not', async () => {
    const stalled = await begin('ada', 30);
    const steady = await begin('kim', 30);
    mock.timers.tick(15_000);
    expect(stalled.gate.errored).toBeNull();
    await begin('zoe', 30);
    steady.payload.write(Buffer.alloc(MIB / 4));
    await nextTurn();
    mock.timers.tick(15_000);
    expect([stalled.gate.errored?.name, steady.gate.errored]).toEqual(['TooSlow', null]);
  });
});

/** A client whose window is full from the first byte. */
class StuckResponse extends EventEmitter {
  destroyed = false;
  written = 0;
  write(text: string): boolean {
    this.written += text.length;
    return false;
  }
  end(): void {
    this.destroy();
  }
  destroy(): void {
    this.destroyed = true;
  }
}

describe('a reader that does not read', () => {
  beforeEach(() => {
    mock.timers.enable({ apis: ['setTimeout'] });
  });
  afterEach(() => {
    mock.timers.reset();
  });

  test('is sent nothing more, and is disconnected after half a minute', async () => {
    const log = new MemoryLog();
    const feed = new Feed(log, catalogue, new StreamCache(log, catalogue, 1024), () => {});
    const stuck = new StuckResponse();
    let ended = false;
    const reader = new FeedReader(feed, stuck as unknown as ServerResponse, {
      after: 0,
      types: undefined,
      sight: () => ({
        viewer: { linked: true, member: true, roles: [], parties: [] },
        maySee: () => true,
        isOnRecord: () => true,
        isOver: () => false,
      }),
      isEntitled: () => true,
      onEnd: () => {
        ended = true;
      },
    });
    const sent = stuck.written;
    for (let beats = 0; beats < 10; beats += 1) reader.heartbeat();
    expect(stuck.written).toBe(sent);
    mock.timers.tick(29_000);
    expect(stuck.destroyed).toBe(false);
    mock.timers.tick(2_000);
    expect([stuck.destroyed, ended]).toEqual([true, true]);
    feed.close();
  });

  test('gets more time whenever it reads something', async () => {
    const log = new MemoryLog();
    const feed = new Feed(log, catalogue, new StreamCache(log, catalogue, 1024), () => {});
    const stuck = new StuckResponse();
    const reader = new FeedReader(feed, stuck as unknown as ServerResponse, {
      after: 0,
      types: undefined,
      sight: () => ({
        viewer: { linked: true, member: true, roles: [], parties: [] },
        maySee: () => true,
        isOnRecord: () => true,
        isOver: () => false,
      }),
      isEntitled: () => true,
      onEnd: () => {},
    });
    mock.timers.tick(29_000);
    stuck.emit('drain');
    mock.timers.tick(29_000);
    expect(stuck.destroyed).toBe(false);
    reader.end();
    feed.close();
  });
});

describe('readers of the feed', () => {
  const open = (readers: FeedReaders, person: string | undefined, address: string): (() => void) => {
    let end = (): void => undefined;
    readers.assertBelowConnectionLimits(person, address);
    readers.add(person, address, (onEnd) => {
      end = onEnd;
      return { tellStaleness() {}, heartbeat: () => undefined, end: onEnd } as object as FeedReader;
    });
    return () => end();
  };
  const refusal = expect.objectContaining({ name: 'TooManyListeners', status: 503 });

  test('are limited per person and per address, and those without a token leave room for the others', () => {
    const readers = new FeedReaders({ staleSince: () => undefined });
    const ends = Array.from({ length: 32 }, () => open(readers, 'ada', '192.0.2.1'));
    expect(() => open(readers, 'ada', '192.0.2.9')).toThrow(refusal);
    ends[0]?.();
    open(readers, 'ada', '192.0.2.9');
    let anonymous = 0;
    for (let address = 0; address < 20; address += 1) {
      for (let n = 0; n < 64; n += 1) {
        try {
          open(readers, undefined, `198.51.100.${address}`);
          anonymous += 1;
        } catch (error) {
          expect(error).toEqual(refusal);
        }
      }
      expect(() => open(readers, undefined, `198.51.100.${address}`)).toThrow(refusal);
    }
    expect(anonymous).toBe(512);
    open(readers, 'kim', '198.51.100.0');
    expect(readers.count).toBe(32 + 512 + 1);
    readers.close();
    expect(readers.count).toBe(0);
  });
});
