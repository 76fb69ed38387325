// Which of a replica's appends wait for each other, and what becomes of one that waits in vain.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { encodeAppend } from '#engine/event-log/append-encoding.ts';
import { Turns } from '#engine/event-log/eventstoredb/turns.ts';
import { systemClock } from '#kernel';
import { until } from '../../support/until.ts';
import { Place, request, settled } from './eventstoredb-place.ts';

let place: Place;

beforeEach(async () => void (place = await Place.make()));
afterEach(() => place.dispose());

const stored = (prefix: string) =>
  place.server.store.records.filter(({ stream }) => stream.startsWith(`grove.${prefix}`));
const OPEN_VOTE = [{ stream: 'vote', revision: 0 }];

test('ballots go together, the close waits for them all, and a ballot behind it is refused unsent', async () => {
  const log = await place.open('ada', { patience: 60_000, maxLag: 60_000 });
  await log.append(request({ stream: 'vote' }));
  // No append ends while the replica hears nothing.
  place.server.fault({ muteSubscriptions: true });
  const ballots = [1, 2, 3].map((n) => log.append(request({ stream: `ballot-${n}`, guards: OPEN_VOTE })));
  const close = log.append(request({ stream: 'vote', expected: 0 }));
  const late = settled(log.append(request({ stream: 'ballot-late', guards: OPEN_VOTE })));
  const unrelated = log.append(request({ stream: 'heap' }));
  await until(() => stored('heap').length === 1, 'the last append to pass the waiting ones');
  expect([stored('ballot').length, stored('vote').length]).toEqual([3, 1]);

  place.server.fault({ muteSubscriptions: false });
  place.server.dropSubscriptions();
  await Promise.all([...ballots, close, unrelated]);
  expect(await late).toMatchObject({ name: 'RevisionConflict', kind: 'guard', stream: 'vote' });
  expect(stored('ballot')).toHaveLength(3);
});

test('an append behind one whose outcome stays unknown is not sent', async () => {
  const first = await place.open();
  await first.append(request({ stream: 'vote' }));
  await first.shutdown();
  const log = await place.open('ada', { patience: 2_000 });
  await until(() => log.status().state === 'ok');
  place.server.fault({ muteSubscriptions: true });
  const close = settled(log.append(request({ stream: 'vote', expected: 0 })));
  const ballot = settled(log.append(request({ stream: 'ballot', guards: OPEN_VOTE })));
  expect(await close).toMatchObject({ outcome: 'unknown' });
  expect(await ballot).toMatchObject({ outcome: 'none', message: expect.stringContaining('was not sent') });
  expect(stored('ballot')).toEqual([]);
});

test('an append whose patience ends while it waits is not sent, and holds up no later one', async () => {
  let now = 0;
  const turns = new Turns({ ...systemClock, monotonic: () => now });
  const sent: string[] = [];
  const take = (name: string, deadline: number) =>
    turns.take(encodeAppend(request({ stream: 'heap' })), deadline, async () => void sent.push(name));
  const taken = [take('first', 10), settled(take('second', 11)), take('third', 20)];
  now = 11;
  expect(await Promise.all(taken)).toEqual([undefined, expect.objectContaining({ outcome: 'none' }), undefined]);
  expect(sent).toEqual(['first', 'third']);
});
