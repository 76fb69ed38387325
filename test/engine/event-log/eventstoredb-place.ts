// What tests of the log on EventStoreDB share: a server, replicas with copies of their own, and another application's client.
import { EventStoreDBClient, jsonEvent } from '@eventstore/db-client';
import { randomUUID } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { openEventStoreDbLog, type EventStoreDbLog, type EventStoreDbOptions } from '#engine/event-log/eventstoredb';
import { disconnect } from '#engine/event-log/eventstoredb/connection.ts';
import type { AppendRequest, NewEvent } from '#event-log';
import { systemClock } from '#kernel';
import { TestServer, type TestServerOptions } from '../../support/eventstoredb-server/index.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { until } from '../../support/until.ts';

export const NAMESPACE = 'grove';

export class Place {
  readonly server: TestServer;
  private readonly directory = temporaryDirectory();
  private readonly logs: EventStoreDbLog[] = [];
  private readonly clients: EventStoreDBClient[] = [];

  private constructor(server: TestServer) {
    this.server = server;
  }

  static async make(options?: TestServerOptions): Promise<Place> {
    return new Place(await TestServer.start(options));
  }

  /** Opens a replica's log; the same name is the same copy. */
  async open(replica = 'ada', options: Partial<EventStoreDbOptions> = {}): Promise<EventStoreDbLog> {
    const isNew = !existsSync(this.copyOf(replica));
    const log = await this.openAtOnce(replica, options);
    // Otherwise the test's next fault could hit the clock check. An existing copy may open while the cluster is down, so don't wait for those.
    if (isNew) await until(() => log['clusterClock'].hasCompared, 'the first look at the cluster’s clock');
    return log;
  }

  async openAtOnce(replica: string, options: Partial<EventStoreDbOptions> = {}): Promise<EventStoreDbLog> {
    const directory = this.copyOf(replica);
    const { connectionString } = this.server;
    const log = await openEventStoreDbLog({
      connectionString,
      directory,
      namespace: NAMESPACE,
      clock: systemClock,
      patience: 10_000,
      ...options,
    });
    this.logs.push(log);
    return log;
  }

  copyOf(replica: string): string {
    return join(this.directory.path, replica);
  }

  deleteCopy(replica: string): void {
    rmSync(this.copyOf(replica), { recursive: true });
  }

  /** Of another application, or of somebody at the cluster's console. */
  other(): EventStoreDBClient {
    const client = EventStoreDBClient.connectionString(this.server.connectionString);
    this.clients.push(client);
    return client;
  }

  async dispose(): Promise<void> {
    await Promise.all(this.logs.map((log) => log.shutdown()));
    await Promise.all(this.clients.map(disconnect));
    await this.server.stop();
    this.directory.remove();
  }
}

export const notes = (count: number): NewEvent[] =>
  Array.from({ length: count }, (_, n) => ({ type: 'test.noted.v1', data: { n } }));

export const request = (over: Partial<AppendRequest> = {}): AppendRequest => ({
  stream: `note-${randomUUID()}`,
  expected: 'none',
  events: notes(1),
  guards: [],
  commandId: randomUUID(),
  attempt: 0,
  metadata: { actor: 'ada' },
  ...over,
});

export const foreignEvent = () => jsonEvent({ type: 'SomethingElse', data: { of: 'another application' } });

export const settled = async <T>(promise: Promise<T>): Promise<T | Error> => promise.catch((error: Error) => error);
