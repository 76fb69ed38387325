// One reader of the feed: what goes wrong with it is its own end, never the service's.
import { EventEmitter } from 'node:events';
import type { ServerResponse } from 'node:http';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import { Feed } from '#engine/http/feed/feed.ts';
import { FeedReader, type FeedAccess } from '#engine/http/feed/feed-reader.ts';
import { StreamCache } from '#engine/runtime/stream-cache.ts';
import { commandIdOfRequest } from '#kernel';
import { MemoryLog } from '../../support/memory-log.ts';
import { until } from '../../support/until.ts';
import { catalogue } from '../runtime/village.ts';

class Socket extends EventEmitter {
  text = '';
  ended = false;
  readonly destroyed = false;
  write(text: string): boolean {
    this.text += text;
    return true;
  }
  end(text = ''): void {
    this.text += text;
    this.ended = true;
  }
}

let commands = 0;
/** Appends an event; when this returns, the feed's readers have dealt with it. */
async function happens({ log, feed }: Reading, stream: string, text: string): Promise<void> {
  const event = catalogue.encode({ type: 'NotePinned', data: { board: 'b', text, number: 1 } });
  const commandId = commandIdOfRequest('zara', `pin-${commands++}`);
  await log.append({
    stream,
    expected: log.streamHead(stream)?.revision ?? 'none',
    events: [event],
    guards: [],
    commandId,
    attempt: 0,
    metadata: { actor: 'zara' },
  });
  await until(() => feed.position === log.head().position);
  await turn();
}

interface Reading {
  readonly log: MemoryLog;
  readonly feed: Feed;
  readonly socket: Socket;
  readonly reader: FeedReader;
}

const SEES: FeedAccess = {
  viewer: { linked: true, member: true, roles: [], parties: [] },
  maySee: () => true,
  isOnRecord: () => true,
  isOver: () => false,
};

function reading(sight: () => FeedAccess): Reading {
  const log = new MemoryLog();
  const feed = new Feed(log, catalogue, new StreamCache(log, catalogue, 1024), () => undefined);
  const socket = new Socket();
  const reader = new FeedReader(feed, socket as object as ServerResponse, {
    after: log.head().position,
    types: undefined,
    sight,
    isEntitled: () => true,
    onEnd: () => undefined,
  });
  return { log, feed, socket, reader };
}

test('the feed ends with a reason when the reader’s standing cannot be read', async () => {
  let unreadable = false;
  const all = reading(() => {
    if (unreadable) throw new Error('disk I/O error');
    return SEES;
  });
  const { feed, socket } = all;
  await happens(all, 'board-b', 'one');
  expect(socket.text).toContain('"text":"one"');
  unreadable = true;
  await happens(all, 'member-zara', 'two');
  expect(socket).toMatchObject({ ended: true });
  expect(socket.text).toMatch(/: log unavailable\n\n$/);
  feed.close();
});

test('a reader whose term ends sees nothing more from that moment, although no event marks it', async () => {
  let appointed = true;
  const all = reading(() => {
    const stillThen = appointed;
    return { ...SEES, maySee: () => stillThen, isOver: () => stillThen && !appointed };
  });
  const { feed, socket } = all;
  await happens(all, 'board-b', 'one');
  appointed = false;
  await happens(all, 'board-b', 'two');
  expect(socket.text).toContain('"text":"one"');
  expect(socket.text).not.toContain('"text":"two"');
  feed.close();
});

test('a reader whose wider access is not yet recorded is shown nothing new, and is told where to resume', async () => {
  let isOnRecord = true;
  const all = reading(() => ({ ...SEES, isOnRecord: () => isOnRecord }));
  const { feed, log, socket } = all;
  await happens(all, 'board-b', 'one');
  const { position } = log.head();
  isOnRecord = false;
  await happens(all, 'board-b', 'two');
  expect(socket).toMatchObject({ ended: true });
  expect(socket.text).not.toContain('"text":"two"');
  expect(socket.text.endsWith(`id: ${position}\n: to be put on record\n\n`)).toBe(true);
  feed.close();
});

test('only a few megabytes of events are kept in memory, and a reader who falls behind reads the log', async () => {
  const all = reading(() => SEES);
  const { feed, socket } = all;
  const large = 'x'.repeat(300_000);
  for (let n = 0; n < 40; n += 1) await happens(all, 'board-b', `${n} ${large}`);
  expect(socket.text.match(/^data: /gm)).toHaveLength(40);
  // From the beginning, and from the middle of what is remembered: the same events.
  for (const after of [1, 20, 35]) {
    const seen: number[] = [];
    for (let cursor = after; ;) {
      const { entries, upTo } = feed.readBatchAfter(cursor);
      if (upTo === cursor) break;
      seen.push(...entries.map(({ position }) => position));
      cursor = upTo;
    }
    expect(seen).toEqual(Array.from({ length: 41 - after }, (_, n) => after + 1 + n));
  }
  feed.close();
});

test('a reader gets a position to resume from before anything has happened', () => {
  const { log, feed, socket } = reading(() => SEES);
  expect(socket.text).toBe(`retry: 1000\nid: ${log.head().position}\n\n`);
  feed.close();
});

test('readers that are catching up take turns: one reads the log in each turn of the event loop', async () => {
  const all = reading(() => SEES);
  await happens(all, 'board-b', 'one');
  const options = { after: 0, types: undefined, sight: () => SEES, isEntitled: () => true, onEnd: () => undefined };
  const sockets = Array.from({ length: 60 }, () => new Socket());
  const readers = sockets.map((socket) => new FeedReader(all.feed, socket as object as ServerResponse, options));
  const countServed = () => sockets.filter(({ text }) => text.includes('"text":"one"')).length;
  while (countServed() < readers.length) {
    const before = countServed();
    await turn();
    expect(countServed() - before).toBeLessThanOrEqual(1);
  }
  all.feed.close();
});
