// Reads streams and $all from the cluster, page by page. Links are never resolved.
import { StreamNotFoundError } from '@eventstore/db-client';
import type {
  AllStreamRecordedEvent,
  AllStreamResolvedEvent,
  EventStoreDBClient,
  ReadPosition,
  ReadStreamOptions,
  RecordedEvent,
} from '@eventstore/db-client';
import { collectEvents } from './connection.ts';
import { BACKWARDS, END, START, toClusterPosition, type StreamNaming } from './wire.ts';

/** The timeout for reading one page, in ms. */
export const READ_TIMEOUT = 10_000;
/** Events per page of a long read. */
export const PAGE = 1_000;

/** A stream that does not exist is empty. */
export async function readPage(
  client: EventStoreDBClient,
  stream: string,
  options: ReadStreamOptions,
): Promise<RecordedEvent[]> {
  try {
    const page = await collectEvents(client.readStream(stream, options), READ_TIMEOUT);
    return page.flatMap(({ event }) => event ?? []);
  } catch (error) {
    if (error instanceof StreamNotFoundError) return [];
    throw error;
  }
}

export async function readLastEvent(client: EventStoreDBClient, stream: string): Promise<RecordedEvent | undefined> {
  const [last] = await readPage(client, stream, { direction: BACKWARDS, fromRevision: END, maxCount: 1 });
  return last;
}

/** A stream's latest settings, and their revision in the metadata stream. */
export async function readMetadata(
  client: EventStoreDBClient,
  stream: string,
): Promise<{ readonly revision: number | 'none'; readonly metadata: Readonly<Record<string, unknown>> }> {
  const last = await readLastEvent(client, `$$${stream}`);
  return { revision: last ? Number(last.revision) : 'none', metadata: (last?.data ?? {}) as Record<string, unknown> };
}

export async function* readWholeStream(
  client: EventStoreDBClient,
  stream: string,
): AsyncGenerator<RecordedEvent, undefined> {
  let page = await readPage(client, stream, { maxCount: PAGE });
  for (let last = page.at(-1); last; last = page.at(-1)) {
    yield* page;
    page = await readPage(client, stream, { fromRevision: last.revision + 1n, maxCount: PAGE });
  }
  return undefined;
}

/**
 * Reads the events before a position in $all, the latest first. It asks only the leader, because a deposed one would
 * still answer, with an old end of the log.
 */
export async function readBackwards(
  client: EventStoreDBClient,
  fromPosition: ReadPosition,
  maxCount: number,
  timeout = READ_TIMEOUT,
): Promise<AllStreamRecordedEvent[]> {
  const options = { direction: BACKWARDS, fromPosition, maxCount, requiresLeader: true } as const;
  const page = await collectEvents(client.readAll(options), timeout);
  return page.flatMap(({ event }) => event ?? []);
}

/** Yields every event of our namespace in $all, in order, from the start or from after a position. */
export async function* readNamespaceEvents(
  client: EventStoreDBClient,
  naming: StreamNaming,
  after?: string,
): AsyncGenerator<[AllStreamRecordedEvent, string]> {
  for await (const page of readAllInPages(client, after)) {
    for (const { event } of page) {
      const stream = event && naming.fromClusterName(event.streamId);
      if (event && stream !== undefined) yield [event, stream];
    }
  }
}

/** Reads $all in pages, from its start or from after a position. */
export async function* readAllInPages(
  client: EventStoreDBClient,
  after?: string,
): AsyncGenerator<AllStreamResolvedEvent[]> {
  for (let from = after; ;) {
    const fromPosition = from === undefined ? START : toClusterPosition(from);
    const page: AllStreamResolvedEvent[] = await collectEvents(
      client.readAll({ fromPosition, maxCount: PAGE }),
      READ_TIMEOUT,
    );
    // A read includes its start position, so drop the event that ended the previous page.
    const fresh = from === undefined ? page : page.slice(1);
    const last = fresh.at(-1)?.event?.position?.commit;
    if (last === undefined) return;
    yield fresh;
    from = last.toString();
  }
}
