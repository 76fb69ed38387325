// Finds where in $all a new local copy begins, so that it need not scan what other applications wrote before.
import { StreamDeletedError, type EventStoreDBClient, type Position } from '@eventstore/db-client';
import { LOG_OPENED_STREAM } from '../log-opened.ts';
import type { LocalCopy } from '../sqlite/local-copy.ts';
import type { ForeignEvent } from '../sqlite/protocol.ts';
import { hasCode, PERMISSION_DENIED } from './client-errors.ts';
import { readBackwards, readMetadata, readPage, readWholeStream } from './reads.ts';
import { END, isForeign, type StreamNaming } from './wire.ts';

/**
 * Returns a position just before the log's first event, which need not be written yet. Returns undefined if all of
 * $all must be scanned.
 * @throws the client's errors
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
    const earlier = await readBackwards(client, position, 2);
    return earlier.find((event) => event.position.commit < position.commit)?.position;
  } catch (error) {
    if (error instanceof StreamDeletedError) return undefined;
    throw error;
  }
}

export const isNewToCopy = (copy: LocalCopy, stream: string): boolean =>
  !copy.reader.streamHead(stream) && copy.countSkipped(stream) === 0;

/**
 * Somebody may have written to one of our streams before the log began. The copy has not seen those events, but the
 * cluster's revisions count them. Call this when a stream is longer than the copy expects.
 * @throws LogUnavailable, or the client's errors
 */
export async function countEarlierEvents(
  client: EventStoreDBClient,
  naming: StreamNaming,
  copy: LocalCopy,
  stream: string,
): Promise<void> {
  const reached = copy.reachedPosition();
  if (!isNewToCopy(copy, stream)) return;
  let last: ForeignEvent | undefined;
  try {
    for await (const event of readWholeStream(client, naming.toClusterName(stream))) {
      const { type, position } = event;
      if (!isForeign(event) || !position || position.commit > reached) break;
      last = {
        foreign: true,
        stream,
        type,
        sourcePosition: String(position.commit),
        earlier: (last?.earlier ?? 0) + 1,
      };
    }
  } catch (error) {
    // The copy reports a tombstone, and a stream that we may not read is not ours.
    if (!(error instanceof StreamDeletedError || hasCode(error, PERMISSION_DENIED))) throw error;
  }
  if (last) await copy.follow([last]);
}
