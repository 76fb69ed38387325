// The stream of links when something is in its way: missing rights, lost replies, rollbacks and other writers.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { verifyLinks, type EventStoreDbLog } from '#engine/event-log/eventstoredb';
import { LinkTargets } from '#engine/event-log/eventstoredb/link-targets.ts';
import { listDueLinks, toLinkEvent } from '#engine/event-log/eventstoredb/links.ts';
import { StreamNaming, toClientEvent } from '#engine/event-log/eventstoredb/wire.ts';
import { collect, linkedPositions, positionOfLink, positionsInEffect, readLinks } from '../../support/links.ts';
import { withShortWaits } from '../../support/patience.ts';
import { until } from '../../support/until.ts';
import { appendVoid } from '../../support/void-append.ts';
import { foreignEvent, NAMESPACE, notes, Place, request } from './eventstoredb-place.ts';

const LINKS = 'grove-events';

let place: Place;
let reports: (string | undefined)[];

beforeEach(async () => {
  place = await Place.make();
  reports = [];
});
afterEach(() => place.dispose());

const open = (replica = 'ada') => place.open(replica, { onLinking: (obstacle) => reports.push(obstacle) });
const linked = (log: EventStoreDbLog) => linkedPositions(place.other(), log);
const verify = (log: EventStoreDbLog) => verifyLinks(place.server.connectionString, log);
const recordsOf = (name: string) => place.server.store.records.filter(({ stream }) => stream === name);

test.each([LINKS, `$$${LINKS}`])(
  'a user who may not write %s is warned once, commands go on, and all is linked once it may',
  async (denied) => {
    place.server.fault({ deniesWrites: denied });
    const log = await open();
    await log.append(request({ events: notes(1_200) }));
    await until(() => reports.length > 0, 'the warning');
    await log.append(request());
    expect(log.status().state).toBe('ok');
    expect(await verify(log)).toEqual({ linked: 0, unlinked: 1_202 });

    place.server.fault({ deniesWrites: null });
    expect(await linked(log)).toEqual(positionsInEffect(log));
    await until(() => reports.length > 1, 'the all-clear');
    expect(reports).toEqual([expect.stringContaining(`may not write to ${denied}`), undefined]);
  },
);

test('a replica fills the stream for a long log that it has only just copied, while commands go on', async () => {
  place.server.fault({ deniesWrites: LINKS });
  const first = await open();
  for (let n = 0; n < 9; n++) await first.append(request({ events: notes(1_000) }));
  await first.shutdown();
  const log = await open('ben');
  await log.catchUp();
  place.server.fault({ deniesWrites: null });
  for (let n = 0; n < 20; n++) await log.append(request());
  await until(() => recordsOf(LINKS).length >= 9_021, 'the last link');
  expect(await verify(log)).toEqual({ linked: 9_021, unlinked: 0 });
});

test('a replica that stops links its last events first', async () => {
  const log = await open();
  await linked(log);
  await log.append(request());
  await log.shutdown();
  expect((await readLinks(place.other(), NAMESPACE)).map(positionOfLink)).toEqual([1, 2]);
});

test('a replica stops without waiting for slow links, and the next start goes on', async () => {
  const log = await open();
  await linked(log);
  place.server.fault({ hangAfterCommit: true });
  await log.append(request({ events: notes(700) }));
  await until(() => recordsOf(LINKS).length === 501, 'the first batch');
  await withShortWaits(() => log.shutdown());
  expect(recordsOf(LINKS)).toHaveLength(501);
  place.server.fault({ hangAfterCommit: false });
  const again = await open();
  expect(await linked(again)).toEqual(positionsInEffect(again));
});

test('links whose reply is lost are not written twice', async () => {
  const log = await open();
  await linked(log);
  const forget = place.server.store.onAppended(([record]) => {
    if (record?.stream !== LINKS) return;
    place.server.fault({ loseReplies: 1 });
    forget();
  });
  await log.append(request({ events: notes(700) }));
  // Clients in one process share a socket, so reading now could be cut off too.
  await until(() => recordsOf(LINKS).length >= 701, 'the second batch');
  expect(await linked(log)).toEqual(positionsInEffect(log));
  expect(place.server.faults.loseReplies).toBe(0);
});

test('readers that an admin has named beforehand stay', async () => {
  await place.other().setStreamMetadata(LINKS, { acl: { readRoles: ['$admins', 'reports'] } });
  await linked(await open());
  expect(place.server.store.aclOf(LINKS)?.$r).toEqual(['$admins', 'reports']);
});

test('settings that name no readers are kept, but the stream is closed again', async () => {
  const log = await open();
  await linked(log);
  await place.other().setStreamMetadata(LINKS, { cacheControl: 10, acl: { writeRoles: ['linkers'] } });
  await log.append(request());
  expect(await linked(log)).toEqual([1, 2]);
  expect((await place.other().getStreamMetadata(LINKS)).metadata).toMatchObject({
    cacheControl: 10,
    acl: { readRoles: ['$admins'], writeRoles: ['linkers'] },
  });
});

test('a new replica gets past a run of links that takes the cluster many seconds to scan', async () => {
  const log = await open();
  await linked(log);
  await log.shutdown();
  const link = recordsOf(LINKS)[0]!;
  for (let n = 0; n < 800; n++) place.server.store.append(LINKS, 'any', [{ ...link, id: randomUUID() }]);
  const again = await open();
  await again.append(request());
  await again.shutdown();
  place.server.fault({ trickle: 10 });
  const before = place.server.counts.subscribe;
  const fresh = await place.openAtOnce('ben');
  await until(() => fresh.head().position === 2, 'the event behind the links');
  expect(place.server.counts.subscribe - before).toBe(1);
});

test('the check names a tombstone', async () => {
  const log = await open();
  await place.other().tombstoneStream(LINKS);
  expect(await verify(log)).toMatchObject({ fault: 'it is tombstoned' });
});

test('links that were all truncated are written again, once', async () => {
  const log = await open();
  await log.append(request());
  await linked(log);
  await place.other().setStreamMetadata(LINKS, { truncateBefore: 2 });
  await log.append(request());
  expect(await linked(log)).toEqual([1, 2, 3]);
  expect(place.server.store.aclOf(LINKS)?.$r).toEqual(['$admins']);
});

test('links that a rollback took are written again', async () => {
  const log = await open();
  await linked(log);
  await log.append(request());
  await linked(log);
  await log.shutdown();
  place.server.store.rollBackTo(recordsOf(LINKS)[1]!.position);
  expect(await linked(await open())).toEqual([1, 2]);
});

test('a copy that holds what the cluster has lost gives no link, even if the same command is sent again', async () => {
  const stale = await open();
  const lost = request({ stream: 'heap' });
  await stale.append(lost);
  await stale.shutdown();
  place.server.store.rollBackTo(recordsOf('grove.heap')[0]!.position);
  const diverged = await open();
  await until(() => diverged.status().state === 'diverged', 'the replica to notice');
  // The replica that wrote it still has the event from its subscription.
  const targets = new LinkTargets(place.other(), new StreamNaming(NAMESPACE));
  Object.assign(targets, { kept: stale['follower'].targets['kept'] });
  const due = () => collect(listDueLinks(targets, new StreamNaming(NAMESPACE), diverged, 2));
  await expect(due()).rejects.toThrow('does not show the event at position 2');

  const fresh = await open('ben');
  await appendVoid(place.server, fresh, lost);
  await expect(due()).rejects.toThrow('another event than the local copy at position 2');
  await fresh.append(request());
  expect(await linked(fresh)).toEqual([1, 3]);
});

test('an event of somebody else’s stops the linking with a warning, and the check names it', async () => {
  const log = await open();
  await linked(log);
  await place.other().appendToStream(LINKS, foreignEvent());
  await log.append(request());
  await until(() => reports.length > 0, 'the warning');
  expect(reports).toEqual([expect.stringContaining('somebody else wrote event 1 of grove-events')]);
  expect(await verify(log)).toMatchObject({ linked: 1, fault: 'its event 1 should link position 2' });
});

test('the check finds a link to a void event', async () => {
  const log = await open();
  await linked(log);
  await appendVoid(place.server, log, request({ stream: 'heap' }));
  const commit = String(recordsOf('grove.heap')[0]!.position);
  await place
    .other()
    .appendToStream(LINKS, toClientEvent(toLinkEvent({ target: '0@grove.heap', position: 2, commit })));
  expect(await verify(log)).toMatchObject({ linked: 1, fault: 'its event 1 is one too many' });
});
