// Starting and staying ready on a cluster where other applications have written much.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { compareWithCluster, restoreToCluster } from '#engine/event-log/eventstoredb';
import { backupLog, LogDiverged } from '#event-log';
import { until } from '../../support/until.ts';
import { notes, Place, request } from './eventstoredb-place.ts';

const IMPATIENT = { patience: 2_500 };

let place: Place;
beforeEach(async () => {
  place = await Place.make({ version: '24.2' });
});
afterEach(() => place.dispose());

function othersWrite(count: number, stream = 'orders'): void {
  const event = {
    type: 'Ordered',
    contentType: 'application/json',
    data: Buffer.from('{}'),
    metadata: Buffer.from(''),
  };
  for (let n = 0; n < count; n++) place.server.store.append(stream, 'any', [{ ...event, id: randomUUID() }]);
}

test('neither the first replica nor a later one scans what came before the log', async () => {
  // A scan would take over a quarter of an hour.
  othersWrite(50_000);
  place.server.fault({ trickle: 20 });
  const ada = await place.open('ada');
  await ada.append(request());
  const ben = await place.open('ben');
  await ben.catchUp();
  expect(ben.head()).toEqual(ada.head());
});

test('nor does a replica of a restored log', async () => {
  const log = await place.open();
  const { file } = await backupLog(log.location.file, place.copyOf('backup'));
  await log.shutdown();
  place.server.store.rollBackTo(0);
  othersWrite(3_000);
  await restoreToCluster(file, place.copyOf('restored'), place.server.connectionString);
  place.server.fault({ trickle: 300 });
  expect((await place.open('ben')).head().position).toBe(1);
});

test('a first start waits as long as its scan advances', async () => {
  othersWrite(1, 'grove.log-opened');
  othersWrite(600);
  place.server.fault({ trickle: 10 });
  expect((await place.open('ada', IMPATIENT)).head().position).toBe(1);
});

test('so does one that has yet to learn whether anything follows the opening', async () => {
  await (await place.open()).shutdown();
  othersWrite(800);
  place.server.fault({ trickle: 10 });
  const log = await place.open('ada', IMPATIENT);
  await expect(log.catchUp()).resolves.toBeUndefined();
});

test('a first start gives up when nothing advances', async () => {
  place.server.fault({ muteSubscriptions: true });
  await expect(place.open('ada', IMPATIENT)).rejects.toThrow('the log cannot be opened');
});

test('a log whose opening was deleted and scavenged is not taken for a new one', async () => {
  const log = await place.open();
  await log.append(request());
  await log.shutdown();
  othersWrite(1, 'grove.log-opened');
  place.server.store.delete('grove.log-opened', 'any');
  place.server.store.scavenge();
  await expect(place.open('ben')).rejects.toThrow(LogDiverged);
});

test('streams that somebody used before the log began work on every replica', async () => {
  for (const stream of ['grove.lot-1', 'grove.lot-2']) othersWrite(2, stream);
  const [ada, ben] = [await place.open('ada'), await place.open('ben')];
  othersWrite(1, 'grove.lot-2');
  for (const stream of ['lot-1', 'lot-2']) {
    await ada.append(request({ stream, events: notes(2) }));
    await ben.catchUp();
    await ben.append(request({ stream, expected: 1 }));
  }
  for (const log of [ada, ben, await place.open('cai')]) {
    await log.catchUp();
    expect(await compareWithCluster(place.server.connectionString, log)).toEqual({ compared: 7 });
  }
});

test('a replica is up to date although its last checkpoint lies some 90 events back', async () => {
  await (await place.open()).shutdown();
  const { store, counts, subscriptions } = place.server;
  const sinceOpening = store.records.length - 1 - store.records.indexOf(store.eventAt('grove.log-opened', 0)!);
  // Ten whole pages of 32 and most of another while catching up, then nearly a page more, live.
  othersWrite(10 * 32 + 30 - sinceOpening);
  await until(() => subscriptions.size === 0, 'the first subscription to end');
  const log = await place.open();
  await until(() => [...subscriptions][0]?.['live'] === true, 'the subscription to go live');
  const subscribed = counts.subscribe;
  othersWrite(29);
  await log.catchUp();
  expect(counts.subscribe).toBe(subscribed);
});
