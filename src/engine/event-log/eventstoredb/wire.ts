// How events look in the cluster: stream names under the namespace, event ids, and what travels in their metadata.
import { BACKWARDS, END, jsonEvent, START } from '@eventstore/db-client';
import type { EventData, JSONType, Position, RecordedEvent } from '@eventstore/db-client';
import { eventIdOf, isUuid, type Clock } from '#kernel';
import { LogDiverged, LogError } from '../errors.ts';
import type { EncodedAppend } from '../append-encoding.ts';
import type { EventMetadata, Guard } from '../event-log.ts';
import type { ChainedRow } from '../sqlite/chain.ts';
import type { FollowedEvent } from '../sqlite/local-copy.ts';

export { BACKWARDS, END, START };

/** Metadata of an event in the cluster: its cause, its place in its append, and on index 0 what the append rests on. */
interface WireMetadata extends EventMetadata {
  readonly command: string;
  readonly attempt: number;
  readonly index: number;
  readonly guards?: readonly Guard[];
  /** ms; of a log with a simulated clock, which the cluster's stamps know nothing of. */
  readonly simulatedAt?: number;
  readonly restored?: Restored;
}

/** What an event from a backup has in place of `command`. Versions that do not know it stop there, as they must. */
interface Restored {
  readonly command: string;
  /** ms; when the original log took it. */
  readonly recordedAt: number;
  readonly void: boolean;
}

const NAMESPACE = /^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$/;

/** Names of one log's streams in the cluster. No namespace is the prefix of another: it holds no dot, its streams do. */
export class Naming {
  readonly namespace: string;
  /** Of the product's streams. */
  readonly prefix: string;
  /** Of the streams that hold the metadata of the product's streams. */
  readonly metadataPrefix: string;
  /** A stream beside the product's, which gets its one event when a restore has been compared with its backup. */
  readonly restored: string;

  constructor(namespace: string) {
    if (!NAMESPACE.test(namespace))
      throw new LogError(`a namespace has 1 to 64 letters, digits, _ and -: ${namespace}`);
    this.namespace = namespace;
    this.prefix = `${namespace}.`;
    this.metadataPrefix = `$$${this.prefix}`;
    this.restored = `${namespace}-restored`;
  }

  wireOf(stream: string): string {
    return this.prefix + stream;
  }

  /** undefined for a stream of another application, or of the server's own. */
  streamOf(wire: string): string | undefined {
    return wire.startsWith(this.prefix) ? wire.slice(this.prefix.length) : undefined;
  }

  /** The product's stream (as the cluster names it) whose metadata a stream holds; undefined for any other. */
  describedBy(wire: string): string | undefined {
    return wire.startsWith(this.metadataPrefix) ? wire.slice('$$'.length) : undefined;
  }
}

/** An event as it goes to the cluster: texts of its JSON. */
export interface WireEvent {
  readonly id: string;
  readonly type: string;
  readonly data: string;
  readonly metadata: string;
}

/** The JSON text of an object, ready for more properties. */
const opened = (metadata: string): string => (metadata === '{}' ? '{' : `${metadata.slice(0, -1)},`);

/** The events of an append. Resending gives the same ids. */
export function wireEvents(
  { commandId, attempt, guards, touched, types, datas, metadatas }: EncodedAppend,
  clock: Clock,
): WireEvent[] {
  const simulated = clock.kind === 'simulated' ? `,"simulatedAt":${clock.now()}` : '';
  // Versions that know no touches would decide without them. They stop at an event that has no `command`, which is what they must do.
  const common = `"${touched.length > 0 ? 'touching' : 'command'}":"${commandId}","attempt":${attempt}${simulated}`;
  const guarded = guards.length > 0 ? `,"guards":${JSON.stringify(guards)}` : '';
  return datas.map((data, index) => ({
    id: eventIdOf(commandId, attempt, index),
    type: types[index]!,
    data,
    metadata: `${opened(metadatas[index]!)}${common},"index":${index}${index === 0 ? guarded : ''}}`,
  }));
}

/** A row of a backup as an event that every replica numbers to the very same row. */
export function restoredEvent(row: ChainedRow): WireEvent {
  const { commandId, attempt, index, recordedAt, type, data } = row;
  const restored: Restored = { command: commandId, recordedAt, void: row.void };
  const metadata = `${opened(row.metadata)}"restored":${JSON.stringify(restored)},"attempt":${attempt},"index":${index}}`;
  return { id: eventIdOf(commandId, attempt, index), type, data, metadata };
}

/** The same as the client's own append takes it, which makes the texts again. */
export const clientEvent = ({ id, type, data, metadata }: WireEvent): EventData =>
  jsonEvent({
    id,
    type,
    data: JSON.parse(data) as JSONType,
    metadata: JSON.parse(metadata) as Record<string, unknown>,
  });

/**
 * An event of the product's as the local copy takes it.
 * @throws LogDiverged for an event under the namespace that no append of this product wrote
 */
export function followedOf(event: RecordedEvent, stream: string, position: Position): FollowedEvent {
  const { command, attempt, index, guards = [], simulatedAt, restored, ...metadata } = metadataOf(event);
  return {
    stream,
    revision: Number(event.revision),
    type: event.type,
    data: event.data,
    metadata,
    commandId: command,
    attempt,
    index,
    // Numbering finds out whether it is the one that derives from the command.
    eventId: event.id,
    recordedAt: restored?.recordedAt ?? simulatedAt ?? event.created.getTime(),
    guards,
    sourcePosition: position.commit.toString(),
    ...(restored ? { wasVoid: restored.void } : {}),
  };
}

/** The one place where foreign metadata become typed. */
function metadataOf(event: RecordedEvent): WireMetadata {
  const metadata = event.metadata as (Partial<WireMetadata> & { readonly touching?: string }) | undefined;
  if (!event.isJson || metadata === undefined || metadata instanceof Uint8Array) throw foreign(event, 'it is not JSON');
  const { touching, ...rest } = metadata;
  const { actor, restored, command = touching ?? restored?.command, attempt, index, guards } = rest;
  const counted = Number.isSafeInteger(attempt) && Number.isSafeInteger(index);
  const whole =
    typeof actor === 'string' && isUuid(command) && counted && (guards === undefined || guards.every(isGuard));
  if (!whole || (restored !== undefined && !isRestored(restored)))
    throw foreign(event, 'its metadata are not those of an append');
  return { ...rest, command } as WireMetadata;
}

const isGuard = ({ stream, revision }: Guard): boolean =>
  typeof stream === 'string' && (revision === 'none' || Number.isSafeInteger(revision));

const isRestored = (restored: Restored | null): boolean =>
  Number.isSafeInteger(restored?.recordedAt) && typeof restored?.void === 'boolean';

const foreign = (event: RecordedEvent, why: string): LogDiverged =>
  new LogDiverged(`event ${event.revision} of stream ${event.streamId} was not written by this log: ${why}`);

export const positionOf = (digits: string): Position => ({ commit: BigInt(digits), prepare: BigInt(digits) });
