// Checks that the cluster and the local copy have the same history. The quick checks look at the last copied event and
// at retention settings. The full check compares every event.
import { StreamDeletedError, StreamNotFoundError } from '@eventstore/db-client';
import type { EventStoreDBClient, RecordedEvent } from '@eventstore/db-client';
import { eventIdOf } from '#kernel';
import { LogDiverged, RestoreUnfinished } from '../errors.ts';
import type { LogReader, StoredEvent } from '../event-log.ts';
import { TOMBSTONE } from '../sqlite/following.ts';
import type { LocalCopy } from '../sqlite/local-copy.ts';
import { collectEvents } from './connection.ts';
import { PAGE, READ_TIMEOUT, readMetadata, readNamespaceEvents, readPage } from './reads.ts';
import { isForeign, toFollowedEvent, toClusterPosition, type StreamNaming } from './wire.ts';

const RETENTION = ['$maxCount', '$maxAge', '$tb'] as const;

interface Difference {
  /** The position in the local copy. */
  readonly position: number;
  readonly stream: string;
  readonly what: string;
}

export interface Comparison {
  /** How many events matched. */
  readonly compared: number;
  /** How many later events the cluster has, if any. */
  readonly behind?: number;
  /** The first difference, if there is one. */
  readonly difference?: Difference;
}

/**
 * Checks that the local copy's last event is also in the cluster.
 * @throws LogDiverged if it is missing or different, or the client's errors
 */
export async function verifyLastCopied(
  client: EventStoreDBClient,
  naming: StreamNaming,
  copy: LocalCopy,
): Promise<void> {
  const head = copy.reader.head().position;
  const last = head > 0 ? copy.reader.readAll(head - 1, 1)[0] : undefined;
  if (!last) return;
  const stream = naming.toClusterName(last.stream);
  const divergedError = (what: string): LogDiverged =>
    new LogDiverged(
      `the cluster holds another history than the local copy: event ${last.revision} of stream ${stream} ${what}`,
    );
  const found = await readOwnEvent(client, stream, last.revision, copy.countSkipped(last.stream), divergedError);
  if (!found) throw divergedError('is missing');
  if (!hasExpectedId(found.id, last)) throw divergedError('is another one');
  const source = copy.sourcePosition();
  if (found.position !== undefined && found.position.commit.toString() !== source)
    throw divergedError('is at another position');
}

/** Void events always pass this check, because an event may be void precisely because its id is wrong. */
export const hasExpectedId = (id: string, copied: StoredEvent): boolean =>
  copied.void || id === eventIdOf(copied.commandId, copied.attempt, copied.index);

/** Reads our last event in a stream. Each of the stream's foreign events may have come before it or after it. */
async function readOwnEvent(
  client: EventStoreDBClient,
  stream: string,
  revision: number,
  skipped: number,
  gone: (what: string) => LogDiverged,
): Promise<RecordedEvent | undefined> {
  try {
    // A deposed leader lacks the latest events, which must not pass for another history.
    const options = { fromRevision: BigInt(revision), maxCount: skipped + 1, requiresLeader: true };
    const found = await collectEvents(client.readStream(stream, options), READ_TIMEOUT);
    return found.findLast(({ event }) => event && !isForeign(event) && event.revision <= revision + skipped)?.event;
  } catch (error) {
    // A rollback and a soft delete look alike.
    if (error instanceof StreamNotFoundError) return undefined;
    if (error instanceof StreamDeletedError) throw gone('is deleted');
    throw error;
  }
}

/**
 * Checks that the cluster is set to keep all of a stream's events. Only the latest settings count, because an earlier
 * one may have been undone. A stream without events of ours is not our concern.
 * @throws LogDiverged if the cluster hides or will remove some of the events, or the client's errors
 */
export async function assertNoRetention(
  client: EventStoreDBClient,
  naming: StreamNaming,
  copy: LocalCopy,
  name: string,
): Promise<void> {
  if (!copy.reader.streamHead(name)) return;
  const stream = naming.toClusterName(name);
  const { metadata } = await readMetadata(client, stream);
  const set = RETENTION.filter((key) => metadata[key] !== undefined && metadata[key] !== null);
  if (set.length > 0)
    throw new LogDiverged(`stream ${stream} was deleted or may lose events in the cluster: ${set.join(', ')} is set`);
}

/** @throws the client's errors */
export const hasEvents = async (client: EventStoreDBClient, stream: string): Promise<boolean> =>
  (await readPage(client, stream, { maxCount: 1 })).length > 0;

/** Whether a restore into the namespace has been verified against its backup. @throws the client's errors */
export const isRestoreFinished = (client: EventStoreDBClient, naming: StreamNaming): Promise<boolean> =>
  hasEvents(client, naming.restored);

/** Call this for a namespace whose first event was restored. @throws RestoreUnfinished, or the client's errors */
export async function assertRestoreFinished(client: EventStoreDBClient, naming: StreamNaming): Promise<void> {
  if (!(await isRestoreFinished(client, naming))) throw new RestoreUnfinished(`namespace ${naming.namespace}`);
}

/**
 * Compares a local copy with the cluster, event by event, and counts the events that it lacks. Takes as long as reading $all.
 * @param onProgress called periodically with the number of events compared and the total
 * @throws the client's errors
 */
export async function compareHistories(
  client: EventStoreDBClient,
  naming: StreamNaming,
  copy: Pick<LogReader, 'head' | 'readAll' | 'streamHead'>,
  onProgress: (compared: number, total: number) => void,
): Promise<Comparison> {
  const total = copy.head().position;
  const mine = readCopiedEvents(copy, 0, total);
  let expected = mine.next().value;
  let compared = 0;
  let behind = 0;
  const skipped = new Map<string, number>();
  for await (const [event, stream] of readNamespaceEvents(client, naming)) {
    const foreign = skipped.get(stream) ?? 0;
    if (isForeign(event) && (event.type !== TOMBSTONE || (foreign > 0 && !copy.streamHead(stream)))) {
      skipped.set(stream, foreign + 1);
      continue;
    }
    if (!expected) {
      behind++;
      continue;
    }
    const what = describeDifference(expected, event, stream, foreign);
    if (what !== undefined)
      return { compared, difference: { position: expected.position, stream: expected.stream, what } };
    compared++;
    if (compared % PAGE === 0) onProgress(compared, total);
    expected = mine.next().value;
  }
  onProgress(compared, total);
  if (!expected) return behind > 0 ? { compared, behind } : { compared };
  return {
    compared,
    difference: { position: expected.position, stream: expected.stream, what: 'the cluster does not have it' },
  };
}

/** Yields the copy's events after position `start`, up to position `total`. */
export function* readCopiedEvents(
  copy: Pick<LogReader, 'readAll'>,
  start: number,
  total: number,
): Generator<StoredEvent, undefined> {
  for (let after = start; after < total;) {
    const page = copy.readAll(after, PAGE);
    for (const event of page) if (event.position <= total) yield event;
    after = page.at(-1)?.position ?? total;
  }
  return undefined;
}

function describeDifference(
  copied: StoredEvent,
  event: RecordedEvent,
  stream: string,
  skipped: number,
): string | undefined {
  if (event.type === TOMBSTONE) return `stream ${stream} is tombstoned in the cluster`;
  const describeMismatch = (name: string, theirs: unknown): string => `${name} is ${String(theirs)} in the cluster`;
  if (stream !== copied.stream) return describeMismatch('stream', stream);
  if (Number(event.revision) !== copied.revision + skipped) return describeMismatch('revision', event.revision);
  if (!hasExpectedId(event.id, copied)) return describeMismatch('event id', event.id);
  const followed = toFollowedEvent(event, stream, toClusterPosition('0'));
  if (followed.type !== copied.type) return describeMismatch('type', followed.type);
  if (followed.recordedAt !== copied.recordedAt) return describeMismatch('recorded time', followed.recordedAt);
  if (JSON.stringify(followed.data) !== JSON.stringify(copied.data)) return 'its data are others in the cluster';
  if (JSON.stringify(followed.metadata) !== JSON.stringify(copied.metadata))
    return 'its metadata are others in the cluster';
  return undefined;
}
