// What somebody finds who opens the cluster: no void events from one replica, and links to all that took effect.
import { jsonEvent, type EventStoreDBClient, binaryEvent } from '@eventstore/db-client';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { verifyLinks } from '#engine/event-log/eventstoredb';
import { connect, disconnect } from '#engine/event-log/eventstoredb/connection.ts';
import { CommandAlreadyAppended, RevisionConflict, type EventLog } from '#event-log';
import { linkedPositions, positionOfLink, positionsInEffect, readLinks } from '../support/links.ts';
import { appendVoid } from '../support/void-append.ts';
import { everything, notes, request, settled } from './requests.ts';
import { until } from '../support/until.ts';

interface Cluster {
  readonly connectionString: string;
  open(): Promise<EventLog>;
  openReplica(): Promise<EventLog>;
  dispose(): Promise<void>;
}

export function describeLinks(name: string, make: () => Promise<Cluster>): void {
  describe(`a subscriber of ${name}`, () => {
    let cluster: Cluster;
    let log: EventLog;
    let client: EventStoreDBClient;

    beforeEach(async () => {
      cluster = await make();
      log = await cluster.open();
      client = connect(cluster.connectionString);
    });
    afterEach(async () => {
      await disconnect(client);
      await cluster.dispose();
    });

    const voidEvents = () => everything(log).filter((event) => event.void);

    test('finds no void event when appends of one replica race for what they guard and touch', async () => {
      await log.append(request({ stream: 'heap' }));
      const guards = [{ stream: 'heap', revision: 0 }];
      const touching = () => request({ guards, events: [{ type: 'test.split.v1', data: {}, touches: ['heap'] }] });
      const racing = [
        request({ guards }),
        touching(),
        touching(),
        request({ guards }),
        request({ stream: 'heap', expected: 0 }),
      ];
      const outcomes = await Promise.all(racing.map((one) => settled(log.append(one))));
      expect(outcomes.map((outcome) => outcome instanceof RevisionConflict)).toEqual([false, false, true, true, true]);
      expect(voidEvents()).toEqual([]);
    });

    test('finds no void event when one command id is sent to two streams at once', async () => {
      const commandId = randomUUID();
      const [, second] = await Promise.all(
        ['heap', 'bale'].map((stream) => settled(log.append(request({ stream, commandId })))),
      );
      expect(second).toBeInstanceOf(CommandAlreadyAppended);
      expect(voidEvents()).toEqual([]);
    });

    test('gets every event that took effect, with its position, past void and foreign events', async () => {
      const links = `${log.namespace}-events`;
      const subscription = client.subscribeToStream(links, { resolveLinkTos: true });
      await log.append(request({ stream: 'heap', events: notes(2) }));
      await appendVoid(cluster, log, request({ stream: 'heap' }));
      await client.appendToStream(`${log.namespace}.heap`, jsonEvent({ type: 'SomethingElse', data: {} }));
      await log.append(request({ stream: 'heap', expected: 2, events: [{ type: 'test.sold.v1', data: { kg: 5 } }] }));
      const seen = [];
      for await (const resolved of subscription)
        if (seen.push([positionOfLink(resolved), resolved.event?.revision, resolved.event?.type]) === 4) break;
      await subscription.unsubscribe();
      expect(seen).toEqual([
        [1, 0n, 'log.opened.v1'],
        [2, 0n, 'test.noted.v1'],
        [3, 1n, 'test.noted.v1'],
        [5, 4n, 'test.sold.v1'],
      ]);
      expect(await verifyLinks(cluster.connectionString, log)).toEqual({ linked: 4, unlinked: 0 });
    });

    test('gets each event once and in order while two replicas write and link', async () => {
      const other = await cluster.openReplica();
      const write = async (replica: EventLog) => {
        for (let n = 0; n < 30; n++) await replica.append(request({ events: notes(25) }));
      };
      await Promise.all([write(log), write(other)]);
      await log.catchUp();
      expect(await linkedPositions(client, log)).toEqual(positionsInEffect(log));
    });

    async function expectClosed(): Promise<void> {
      const { metadata } = await client.getStreamMetadata(`${log.namespace}-events`);
      expect(metadata?.acl).toMatchObject({ readRoles: expect.arrayContaining(['$admins']), deleteRoles: ['$admins'] });
    }

    test('finds the links closed to users whom nobody has named', async () => {
      await linkedPositions(client, log);
      await expectClosed();
    });

    test('gets all links again if one that was on its way reopened the deleted stream', async () => {
      await log.append(request({ events: notes(2) }));
      await linkedPositions(client, log);
      const stream = `${log.namespace}-events`;
      const { data, metadata } = (await readLinks(client, log.namespace)).at(-1)!.link!;
      await client.deleteStream(stream);
      const late = binaryEvent({ type: '$>', data, metadata });
      await client.appendToStream(stream, late);
      await log.append(request());
      await until(async () => (await readLinks(client, log.namespace)).length === 4, 'the links to be written again');
      expect(await linkedPositions(client, log)).toEqual([1, 2, 3, 4]);
    });

    test('gets all links again after an admin has deleted them', async () => {
      await log.append(request({ events: notes(2) }));
      await linkedPositions(client, log);
      await client.deleteStream(`${log.namespace}-events`);
      await log.append(request());
      expect(await linkedPositions(client, log)).toEqual([1, 2, 3, 4]);
      expect((await readLinks(client, log.namespace))[0]?.link?.revision).toBe(3n);
      await expectClosed();
    });
  });
}
