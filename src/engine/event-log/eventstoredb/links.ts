// The stream NAMESPACE-events, which links every event that took effect: the format of a link, which links are due, and
// how to check the stream.
import type { EventStoreDBClient, RecordedEvent } from '@eventstore/db-client';
import { randomUUID } from 'node:crypto';
import { LogDiverged, LogUnavailable } from '../errors.ts';
import type { LogReader } from '../event-log.ts';
import { hasExpectedId, readCopiedEvents } from './history.ts';
import { LinkTargets } from './link-targets.ts';
import { readWholeStream } from './reads.ts';
import { LINK_TYPE, type StreamNaming, type WireEvent } from './wire.ts';

/** `position` and `commit` are the link's metadata. */
export interface Link {
  /** `REVISION@STREAM`, as the cluster counts and names them. */
  readonly target: string;
  /** The target's position in the log. */
  readonly position: number;
  /** The target's position in $all, as a decimal string. Linking resumes after it. */
  readonly commit: string;
}

type Copy = Pick<LogReader, 'head' | 'readAll'>;

/** The id is new each time, or the cluster would take the first links of a deleted stream for a resend. */
export const toLinkEvent = ({ target, position, commit }: Link): WireEvent => ({
  id: randomUUID(),
  type: LINK_TYPE,
  data: target,
  metadata: JSON.stringify({ position, commit }),
});

/** Returns undefined for an event that is not one of our links. */
export function parseLink({ type, data, metadata }: RecordedEvent): Link | undefined {
  if (type !== LINK_TYPE || !(data instanceof Uint8Array)) return undefined;
  const { position, commit } = (metadata ?? {}) as Partial<Record<keyof Link, unknown>>;
  if (typeof position !== 'number' || typeof commit !== 'string') return undefined;
  return { target: Buffer.from(data).toString(), position, commit };
}

/**
 * Yields the links that follow `last`, for the events up to position `upTo`. Targets come from $all, and the local copy
 * only says which are void: its revisions leave out foreign events, and it may hold events that the cluster has lost.
 * @throws LogDiverged, LogUnavailable, or the client's errors
 */
export async function* listDueLinks(
  targets: LinkTargets,
  naming: StreamNaming,
  copy: Copy,
  upTo: number,
  last?: Link,
): AsyncGenerator<Link> {
  const copiedEvents = readCopiedEvents(copy, last?.position ?? 0, upTo);
  let copied = copiedEvents.next().value;
  if (!copied) return;
  for await (const { stream, revision, eventId, recordedAt, sourcePosition } of targets.readAfter(last?.commit)) {
    const { position } = copied;
    const isSame = stream === copied.stream && hasExpectedId(eventId, copied) && recordedAt === copied.recordedAt;
    if (!isSame) throw new LogDiverged(`the cluster has another event than the local copy at position ${position}`);
    if (!copied.void) yield { target: `${revision}@${naming.toClusterName(stream)}`, position, commit: sourcePosition };
    copied = copiedEvents.next().value;
    if (!copied) return;
  }
  throw new LogUnavailable(`the cluster does not show the event at position ${copied.position}`, 'none');
}

export interface LinkCheck {
  /** How many links are right. */
  readonly linked: number;
  /** How many later events took effect and have no link yet. */
  readonly unlinked: number;
  /** Describes the first wrong link, if there is one. */
  readonly fault?: string;
}

/**
 * Compares the links with the events that took effect, as far as the local copy reaches. Takes as long as reading $all.
 * @throws the same errors as `listDueLinks`
 */
export async function checkLinks(client: EventStoreDBClient, naming: StreamNaming, copy: Copy): Promise<LinkCheck> {
  const upTo = copy.head().position;
  const stored = readWholeStream(client, naming.links);
  let linked = 0;
  let unlinked = 0;
  for await (const due of listDueLinks(new LinkTargets(client, naming), naming, copy, upTo)) {
    const { value: event } = await stored.next();
    if (!event) unlinked++;
    else if (isSameLink(parseLink(event), due)) linked++;
    else return { linked, unlinked, fault: `its event ${event.revision} should link position ${due.position}` };
  }
  const { value: next } = await stored.next();
  const isSurplus = next && (parseLink(next)?.position ?? 0) <= upTo;
  return { linked, unlinked, ...(isSurplus && { fault: `its event ${next.revision} is one too many` }) };
}

const isSameLink = (found: Link | undefined, due: Link): boolean =>
  found?.target === due.target && found.position === due.position && found.commit === due.commit;
