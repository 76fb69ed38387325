// Finds where in $all a new local copy begins, so that it need not scan what other applications wrote before.
import { StreamDeletedError, type EventStoreDBClient, type Position } from '@eventstore/db-client';
import { LOG_OPENED_STREAM } from '../log-opened.ts';
import { readBackwards, readMetadata, readPage } from './reads.ts';
import { END, toClusterEvent, type StreamNaming } from './wire.ts';

/**
 * Returns a position just before the log's first event, which need not be written yet. Returns undefined if all of
 * $all must be scanned.
 * @throws LogDiverged, or the client's errors
 */
export async function findNamespaceStart(
  client: EventStoreDBClient,
  naming: StreamNaming,
): Promise<Position | undefined> {
  const stream = naming.toClusterName(LOG_OPENED_STREAM);
  // Read the end first: if the stream is still empty afterwards, its first event will come later.
  const [last] = await readBackwards(client, END, 1);
  try {
    const [first] = await readPage(client, stream, { maxCount: 1 });
    // A stream that was deleted looks empty too, but has metadata. The scan then reports the damage.
    if (!first) return (await readMetadata(client, stream)).revision === 'none' ? last?.position : undefined;
    const { position, revision } = first;
    if (!position || revision > 0n) return undefined;
    // A restore steps over earlier foreign events in our streams, so the copy must count them too.
    if ('wasVoid' in toClusterEvent(first, LOG_OPENED_STREAM, position)) return undefined;
    const earlier = await readBackwards(client, position, 2);
    return earlier.find((event) => event.position.commit < position.commit)?.position;
  } catch (error) {
    if (error instanceof StreamDeletedError) return undefined;
    throw error;
  }
}
