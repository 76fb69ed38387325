// The log's events as $all holds them, for links to point at. The latest are kept from the follower's subscription,
// so that a busy replica need not read every event from the cluster a second time.
import type { EventStoreDBClient } from '@eventstore/db-client';
import { isLater } from '../sqlite/following.ts';
import type { FollowedEvent } from '../sqlite/local-copy.ts';
import { readNamespaceEvents, readPage } from './reads.ts';
import { isForeign, toClusterPosition, toFollowedEvent, type StreamNaming } from './wire.ts';

/** At least this many of the latest targets are kept. */
const KEPT = 4_096;

export type Target = Pick<FollowedEvent, 'stream' | 'revision' | 'eventId' | 'recordedAt' | 'sourcePosition'>;

export class LinkTargets {
  private readonly client: EventStoreDBClient;
  private readonly naming: StreamNaming;
  /** Every event of ours that the subscription has delivered after `keptAfter`, a position in $all. */
  private kept: Target[] = [];
  private keptAfter = '';

  constructor(client: EventStoreDBClient, naming: StreamNaming) {
    this.client = client;
    this.naming = naming;
  }

  /** Call this when a subscription begins, after a position in $all or at its start. */
  resumeAfter(position = ''): void {
    const last = this.kept.findIndex(({ sourcePosition }) => sourcePosition === position);
    this.kept.length = last + 1;
    if (last < 0) this.keptAfter = position;
  }

  keep({ stream, revision, eventId, recordedAt, sourcePosition }: FollowedEvent): void {
    if (this.kept.push({ stream, revision, eventId, recordedAt, sourcePosition }) < 2 * KEPT) return;
    this.keptAfter = this.kept.splice(0, KEPT).at(-1)!.sourcePosition;
  }

  /** Yields our events after a position in $all, or from its start. @throws LogDiverged, or the client's errors */
  async *readAfter(position?: string): AsyncGenerator<Target> {
    const after = position ?? '';
    const kept = isLater(this.keptAfter, after) ? [] : this.kept.filter((one) => isLater(one.sourcePosition, after));
    const newest = kept.at(-1);
    if (newest && (await this.isInCluster(newest))) return yield* kept;
    for await (const [event, stream] of readNamespaceEvents(this.client, this.naming, position))
      if (!isForeign(event)) yield toFollowedEvent(event, stream, event.position);
  }

  /** A rollback takes the newest events first. One that is sent again afterwards has the same id, but a later time. */
  private async isInCluster({ stream, revision, eventId, recordedAt }: Target): Promise<boolean> {
    const options = { fromRevision: BigInt(revision), maxCount: 1 };
    const [found] = await readPage(this.client, this.naming.toClusterName(stream), options);
    return found?.id === eventId && toFollowedEvent(found, stream, toClusterPosition('0')).recordedAt === recordedAt;
  }
}
