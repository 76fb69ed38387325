// The copy holds the cluster's history or says that it does not: deletions, truncations, restores, and the comparison on demand.
import { jsonEvent } from '@eventstore/db-client';
import { afterEach, describe, expect, it } from '@jest/globals';
import { compareWithCluster, restoreToCluster, type EventStoreDbLog } from '#engine/event-log/eventstoredb';
import { backupLog, LogUnavailable } from '#event-log';
import { foreignEvent, notes, Place, request, settled } from './eventstoredb-place.ts';
import { until } from '../../support/until.ts';

let place: Place;
afterEach(() => place.dispose());

async function expectDiverged(log: EventStoreDbLog, reason: RegExp): Promise<void> {
  await until(() => log.status().state === 'diverged', 'the log to notice');
  expect(log.status().reason).toMatch(reason);
  const outcome = await settled(log.append(request()));
  expect(outcome).toBeInstanceOf(LogUnavailable);
  expect(outcome).toMatchObject({ outcome: 'none' });
}

describe('streams of the log that somebody else changes in the cluster', () => {
  it('a deleted one is noticed', async () => {
    place = await Place.make();
    const log = await place.open();
    await log.append(request({ stream: 'lot-1', events: notes(2) }));
    await place.other().deleteStream('grove.lot-1');
    await expectDiverged(log, /grove\.lot-1 was deleted or may lose events.*\$tb/);
  });

  it('a tombstoned one is noticed, and nothing is acknowledged on it', async () => {
    place = await Place.make();
    const log = await place.open();
    await log.append(request({ stream: 'lot-1' }));
    await place.other().tombstoneStream('grove.lot-1');
    expect(await settled(log.append(request({ stream: 'lot-1', expected: 0 })))).toBeInstanceOf(LogUnavailable);
    await expectDiverged(log, /lot-1/);
  });

  it.each([{ maxCount: 10 }, { maxAge: 3_600 }, { truncateBefore: 1 }])(
    'one that may lose events by %j is noticed',
    async (retention) => {
      place = await Place.make();
      const log = await place.open();
      await log.append(request({ stream: 'lot-1', events: notes(2) }));
      await place.other().setStreamMetadata('grove.lot-1', retention);
      await expectDiverged(log, /grove\.lot-1/);
    },
  );

  it('a change made while this replica was down is noticed too', async () => {
    place = await Place.make();
    const before = await place.open();
    await before.append(request({ stream: 'lot-1', events: notes(2) }));
    await before.shutdown();
    await place.other().setStreamMetadata('grove.lot-1', { maxCount: 10 });
    await expectDiverged(await place.open(), /grove\.lot-1/);
  });

  it('a retention setting that was reverted in time does no harm', async () => {
    place = await Place.make();
    const before = await place.open();
    await before.append(request({ stream: 'lot-1', events: notes(2) }));
    await before.shutdown();
    const other = place.other();
    await other.setStreamMetadata('grove.lot-1', { maxCount: 10 });
    await other.setStreamMetadata('grove.lot-1', {});
    const log = await place.open();
    expect(await log.append(request({ stream: 'lot-1', expected: 1 }))).toMatchObject({ revision: 2 });
    expect(log.status().state).toBe('ok');
  });

  it('a copy taken later notices events that were scavenged', async () => {
    place = await Place.make();
    const before = await place.open();
    await before.append(request({ stream: 'lot-1', events: notes(5) }));
    await before.shutdown();
    const other = place.other();
    await other.setStreamMetadata('grove.lot-1', { maxCount: 2 });
    place.server.store.scavenge();
    await other.setStreamMetadata('grove.lot-1', {});
    const log = await place.open('ben');
    await expectDiverged(log, /lot-1 goes on with revision 3 where 0 was due/);
  });

  it('a copy taken later notices a stream of which only the tombstone is left', async () => {
    place = await Place.make();
    await (await place.open()).append(request({ stream: 'lot-1' }));
    await place.other().tombstoneStream('grove.lot-1');
    place.server.store.scavenge();
    await expectDiverged(await place.open('ben'), /lot-1 was tombstoned/);
  });

  it('after a loss, a backup of the stopped replica fills an empty cluster, and the town goes on', async () => {
    place = await Place.make();
    const log = await place.open();
    await log.append(request({ stream: 'lot-1', events: notes(5) }));
    await place.other().appendToStream('grove.lot-1', foreignEvent());
    await place.other().deleteStream('grove.lot-1');
    place.server.store.scavenge();
    await expectDiverged(log, /keep the local copy/);
    const { file } = await backupLog(log.location.file, place.copyOf('backup'));
    const empty = await Place.make();
    try {
      await empty.other().appendToStream('grove.lot-1', [foreignEvent(), foreignEvent()]);
      await restoreToCluster(file, empty.copyOf('restored'), empty.server.connectionString);
      const replica = await empty.open();
      await replica.catchUp();
      expect(replica.head()).toEqual(log.head());
      expect(await replica.append(request({ stream: 'lot-1', expected: 4 }))).toMatchObject({ revision: 5 });
    } finally {
      await empty.dispose();
    }
  });
});

describe('events that somebody else writes into the namespace', () => {
  const compare = (log: EventStoreDbLog) => compareWithCluster(place.server.connectionString, log);

  it('are skipped, reported once, and take no position on any replica or in a comparison', async () => {
    place = await Place.make();
    const skipped: string[] = [];
    const onSkipped = ({ stream }: { stream: string }) => void skipped.push(stream);
    const other = place.other();
    await other.appendToStream('grove.log-opened', foreignEvent());
    const before = await place.open('ada', { onSkipped });
    await before.append(request());
    const traced = jsonEvent({ type: 'Totals', data: {}, metadata: { $correlationId: 'report' } });
    await other.appendToStream('grove.report-totals', traced);
    await before.catchUp();
    await before.shutdown();
    const ada = await place.open('ada', { onSkipped });
    expect(await ada.append(request())).toMatchObject({ firstPosition: 3 });
    const ben = await place.open('ben');
    await ben.catchUp();
    expect([ben.head(), await compare(ada), skipped]).toEqual([
      ada.head(),
      { compared: 3 },
      ['log-opened', 'report-totals'],
    ]);
  });

  it('do not block one of our streams, or change its revisions', async () => {
    place = await Place.make();
    const before = await place.open();
    const other = place.other();
    await before.append(request({ stream: 'lot-1' }));
    place.server.fault({ muteSubscriptions: true });
    await other.appendToStream('grove.lot-1', [foreignEvent(), foreignEvent()]);
    place.server.fault({ muteSubscriptions: false });
    const sent = place.server.counts.batchAppend;
    const overtaken = before.append(request({ stream: 'lot-1', expected: 0 }));
    await until(() => place.server.counts.batchAppend > sent, 'the append to be refused');
    place.server.dropSubscriptions();
    expect(await overtaken).toMatchObject({ firstPosition: 3, revision: 1 });
    await other.appendToStream('grove.lot-1', foreignEvent());
    await before.catchUp();
    await before.shutdown();
    const ada = await place.open();
    const ben = await place.open('ben');
    expect(await settled(ada.append(request({ stream: 'lot-1', expected: 0 })))).toMatchObject({ actual: 1 });
    expect(await ada.append(request({ stream: 'lot-1', expected: 1 }))).toMatchObject({ revision: 2 });
    await ben.catchUp();
    expect([ben.head(), await compare(ada)]).toEqual([ada.head(), { compared: 4 }]);
  });

  it('may be trimmed and deleted, if their stream holds nothing of ours', async () => {
    place = await Place.make();
    const ada = await place.open();
    const other = place.other();
    await other.setStreamMetadata('grove.report-1', { maxCount: 1 });
    for (const n of [1, 2, 3]) await other.appendToStream(`grove.report-${n}`, [foreignEvent(), foreignEvent()]);
    await other.deleteStream('grove.report-2');
    await other.tombstoneStream('grove.report-3');
    await ada.catchUp();
    await ada.append(request());
    const ben = await place.open('ben');
    await ben.catchUp();
    expect([ben.head(), await compare(ada)]).toEqual([ada.head(), { compared: 2 }]);
  });

  it('stop the replica if they have some of our metadata, for they may be ours and damaged', async () => {
    place = await Place.make();
    const log = await place.open();
    await place
      .other()
      .appendToStream('grove.report-1', jsonEvent({ type: 'x', data: {}, metadata: { actor: 'ada' } }));
    await expectDiverged(log, /grove\.report-1 was not written by this log/);
  });
});

describe('a cluster that was rolled back', () => {
  it('to before the copy’s head is noticed, and not followed', async () => {
    place = await Place.make();
    const log = await place.open();
    await log.append(request({ stream: 'lot-1', events: notes(2) }));
    const { end } = place.server.store;
    await log.append(request({ stream: 'lot-2' }));
    await place.server.goAway();
    place.server.store.rollBackTo(end);
    await place.server.comeBack();
    await expectDiverged(log, /another history.*grove\.lot-2/);
    expect(log.readStream('lot-2')).toHaveLength(1);
  });

  it('and then written to by another replica is noticed', async () => {
    place = await Place.make();
    const log = await place.open();
    await log.append(request({ stream: 'lot-1', events: notes(2) }));
    const { end } = place.server.store;
    await log.append(request({ stream: 'lot-1', expected: 1, events: notes(3) }));
    await log.shutdown();
    place.server.store.rollBackTo(end);
    const ben = await place.open('ben');
    await ben.append(request({ stream: 'lot-1', expected: 1, events: notes(9) }));
    await expectDiverged(await place.open(), /another history.*grove\.lot-1 is another one/);
  });

  it('is noticed when a subscription past its new end delivers events at old positions', async () => {
    place = await Place.make({ version: '23.10' });
    const log = await place.open();
    await log.append(request({ stream: 'lot-1' }));
    const { end } = place.server.store;
    await log.append(request({ stream: 'lot-2', events: notes(30) }));
    // Nobody told this replica, whose subscription goes on.
    place.server.store.rollBackTo(end);
    await place.open('ben').then((ben) => ben.append(request({ stream: 'lot-3' })));
    place.server.dropSubscriptions();
    await expectDiverged(log, /another history/);
  });
});

describe('comparing the copy with the cluster', () => {
  async function withEvents(): Promise<EventStoreDbLog> {
    place = await Place.make({ version: '24.2' });
    const log = await place.open();
    for (let n = 0; n < 5; n++) await log.append(request({ stream: `lot-${n}`, events: notes(300) }));
    return log;
  }

  it('finds them equal, and reports its progress', async () => {
    const log = await withEvents();
    await place.other().appendToStream('orders-1', {
      id: crypto.randomUUID(),
      type: 'x',
      contentType: 'application/json',
      data: {},
      metadata: undefined,
    });
    const told: number[] = [];
    expect(
      await compareWithCluster(place.server.connectionString, log, (compared, total) => told.push(compared / total)),
    ).toEqual({ compared: 1_501 });
    expect(told.length).toBeGreaterThan(1);
    expect(told.at(-1)).toBe(1);
  });

  it('names the first event that differs', async () => {
    const log = await withEvents();
    const { records } = place.server.store;
    const index = records.findIndex((record) => record.stream === 'grove.lot-2' && record.revision === 7);
    const { wire: _, ...record } = records[index]!;
    records[index] = { ...record, data: Buffer.from('{"n":70}') };
    expect(await compareWithCluster(place.server.connectionString, log)).toEqual({
      compared: 608,
      difference: { position: 609, stream: 'lot-2', what: 'its data are others in the cluster' },
    });
  });

  it('names the first event that the cluster lacks', async () => {
    const log = await withEvents();
    const { records } = place.server.store;
    records.splice(records.findIndex((record) => record.stream === 'grove.lot-4' && record.revision === 290));
    const { compared, difference } = await compareWithCluster(place.server.connectionString, log);
    expect([compared, difference?.stream, difference?.what]).toEqual([1_491, 'lot-4', 'the cluster does not have it']);
  });
});
