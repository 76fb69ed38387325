// The format of events in the cluster: stream names, event ids and metadata.
import { BACKWARDS, binaryEvent, END, jsonEvent, START } from '@eventstore/db-client';
import type { EventData, JSONType, Position, RecordedEvent } from '@eventstore/db-client';
import { eventIdOf, isUuid, type Clock } from '#kernel';
import { LogDiverged, LogError } from '../errors.ts';
import type { EncodedAppend } from '../append-encoding.ts';
import { linksStreamOf, type EventMetadata, type Guard, type StoredEvent } from '../event-log.ts';
import type { ChainedRow } from '../sqlite/chain.ts';
import type { ClusterEvent, FollowedEvent } from '../sqlite/local-copy.ts';

export { BACKWARDS, END, START };

/**
 * What a new event's metadata gains on a cluster. Every version of Biolithic hashes these properties into the chain, so
 * a restore must neither add nor drop them.
 */
interface TracedMetadata extends EventMetadata {
  /** The id of the command that began the chain of causes. */
  readonly $correlationId?: string;
  /** The id of the event that a process reacted to, or else of the command. */
  readonly $causationId?: string;
  /** How many events the append has. */
  readonly count?: number;
}

/** An event's metadata in the cluster. The first event of an append also carries the guards. */
interface WireMetadata extends TracedMetadata {
  readonly command: string;
  readonly attempt: number;
  readonly index: number;
  readonly guards?: readonly Guard[];
  /** The simulated time in ms, if the log has a simulated clock. The cluster's own timestamps use real time. */
  readonly simulatedAt?: number;
  readonly restored?: Restored;
}

/**
 * Metadata of an event that was restored from a backup. Such an event has no top-level `command`, so older versions of
 * Biolithic stop at it instead of misreading it.
 */
interface Restored {
  readonly command: string;
  /** When the original log accepted the event, in ms. */
  readonly recordedAt: number;
  readonly void: boolean;
}

const NAMESPACE = /^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$/;

/**
 * Adds the namespace prefix to stream names for the cluster, and strips it again. A namespace cannot contain a dot and
 * its prefix ends in one, so two namespaces never overlap.
 */
export class StreamNaming {
  readonly namespace: string;
  /** The prefix of our streams. */
  readonly prefix: string;
  /** The prefix of the metadata streams that the cluster keeps for our streams. */
  readonly metadataPrefix: string;
  /** A marker stream outside the prefix. It gets one event when a restore has been verified. */
  readonly restored: string;
  /** The stream that links every event that took effect. It is outside the prefix too, so no replica follows it. */
  readonly links: string;

  constructor(namespace: string) {
    if (!NAMESPACE.test(namespace))
      throw new LogError(`a namespace has 1 to 64 letters, digits, _ and -: ${namespace}`);
    this.namespace = namespace;
    this.prefix = `${namespace}.`;
    this.metadataPrefix = `$$${this.prefix}`;
    this.restored = `${namespace}-restored`;
    this.links = linksStreamOf(namespace);
  }

  toClusterName(stream: string): string {
    return this.prefix + stream;
  }

  /** Strips the prefix. Returns undefined for other applications' streams and the server's own. */
  fromClusterName(wire: string): string | undefined {
    return wire.startsWith(this.prefix) ? wire.slice(this.prefix.length) : undefined;
  }

  /** If this is the metadata stream of one of our streams, returns that stream's name without the prefix. */
  streamDescribedBy(wire: string): string | undefined {
    return wire.startsWith(this.metadataPrefix) ? wire.slice(this.metadataPrefix.length) : undefined;
  }
}

/** The type of a link. It is the only event whose data is not JSON. */
export const LINK_TYPE = '$>';

/** An event ready to send to the cluster, with its data and metadata as JSON text. */
export interface WireEvent {
  readonly id: string;
  readonly type: string;
  readonly data: string;
  readonly metadata: string;
}

/** Strips the closing brace from a JSON object, so that more properties can be appended. */
const reopenJsonObject = (metadata: string): string => (metadata === '{}' ? '{' : `${metadata.slice(0, -1)},`);

/** Adds `TracedMetadata` to each event. @param cause the event that the command follows from */
export function addTrace(append: EncodedAppend, cause: StoredEvent | undefined): EncodedAppend {
  const inherited: TracedMetadata | undefined = cause?.metadata;
  const trace = JSON.stringify({
    $correlationId: inherited?.$correlationId ?? (cause ?? append).commandId,
    $causationId: cause ? eventIdOf(cause.commandId, cause.attempt, cause.index) : append.commandId,
    count: append.types.length,
  });
  return { ...append, metadatas: append.metadatas.map((metadata) => reopenJsonObject(metadata) + trace.slice(1)) };
}

/** Whether more events of the same append follow. Events that older versions wrote do not say. */
export function isContinued(event: ClusterEvent): boolean {
  if ('foreign' in event) return false;
  const { count = 0 }: TracedMetadata = event.metadata;
  return event.index + 1 < count;
}

/** Converts an append to the cluster's format. A resend gets the same event ids. */
export function toWireEvents(
  { commandId, attempt, guards, touched, types, datas, metadatas }: EncodedAppend,
  clock: Clock,
): WireEvent[] {
  const simulated = clock.kind === 'simulated' ? `,"simulatedAt":${clock.now()}` : '';
  // Older versions of Biolithic would ignore `touches` and make wrong decisions. So an append with touches stores its
  // command id under `touching` instead of `command`, which makes those versions stop at it.
  const common = `"${touched.length > 0 ? 'touching' : 'command'}":"${commandId}","attempt":${attempt}${simulated}`;
  const guarded = guards.length > 0 ? `,"guards":${JSON.stringify(guards)}` : '';
  return datas.map((data, index) => ({
    id: eventIdOf(commandId, attempt, index),
    type: types[index]!,
    data,
    metadata: `${reopenJsonObject(metadatas[index]!)}${common},"index":${index}${index === 0 ? guarded : ''}}`,
  }));
}

/** Converts a backup's row to an event from which every replica rebuilds exactly that row. */
export function toRestoredEvent(row: ChainedRow): WireEvent {
  const { commandId, attempt, index, recordedAt, type, data } = row;
  const restored: Restored = { command: commandId, recordedAt, void: row.void };
  const metadata = `${reopenJsonObject(row.metadata)}"restored":${JSON.stringify(restored)},"attempt":${attempt},"index":${index}}`;
  return { id: eventIdOf(commandId, attempt, index), type, data, metadata };
}

/** Converts an event for the client's own append method, which serialises the JSON again. */
export function toClientEvent({ id, type, data, metadata: text }: WireEvent): EventData {
  const metadata = JSON.parse(text) as Record<string, unknown>;
  return type === LINK_TYPE
    ? binaryEvent({ id, type, data: Buffer.from(data), metadata })
    : jsonEvent({ id, type, data: JSON.parse(data) as JSONType, metadata });
}

const OUR_PROPERTIES = ['actor', 'attempt', 'index'];

/** Whether somebody else wrote the event. Its stream's name says nothing, since a later version may use any name. */
export const isForeign = ({ metadata }: RecordedEvent): boolean =>
  typeof metadata !== 'object' || metadata === null || !OUR_PROPERTIES.some((name) => name in metadata);

/**
 * Converts an event of our namespace to the form that the local copy takes.
 * @throws LogDiverged if it has only some of our metadata
 */
export const toClusterEvent = (event: RecordedEvent, stream: string, position: Position): ClusterEvent =>
  isForeign(event)
    ? { foreign: true, stream, type: event.type, sourcePosition: position.commit.toString() }
    : toFollowedEvent(event, stream, position);

/** @throws LogDiverged if the event is not one that Biolithic could have written */
export function toFollowedEvent(event: RecordedEvent, stream: string, position: Position): FollowedEvent {
  const { command, attempt, index, guards = [], simulatedAt, restored, ...metadata } = parseMetadata(event);
  return {
    stream,
    revision: Number(event.revision),
    type: event.type,
    data: event.data,
    metadata,
    commandId: command,
    attempt,
    index,
    // The local copy checks that this id is the one derived from the command.
    eventId: event.id,
    recordedAt: restored?.recordedAt ?? simulatedAt ?? event.created.getTime(),
    guards,
    sourcePosition: position.commit.toString(),
    ...(restored ? { wasVoid: restored.void } : {}),
  };
}

/** Validates an event's untrusted metadata and gives it a type. */
function parseMetadata(event: RecordedEvent): WireMetadata {
  const metadata = event.metadata as (Partial<WireMetadata> & { readonly touching?: string }) | undefined;
  if (!event.isJson || metadata === undefined || metadata instanceof Uint8Array)
    throw malformedEventError(event, 'it is not JSON');
  const { touching, ...rest } = metadata;
  const { actor, restored, command = touching ?? restored?.command, attempt, index, guards } = rest;
  const counted = Number.isSafeInteger(attempt) && Number.isSafeInteger(index);
  const guarded = guards === undefined || (Array.isArray(guards) && guards.every(isGuard));
  const whole = typeof actor === 'string' && isUuid(command) && counted && guarded;
  if (!whole || (restored !== undefined && !isRestored(restored)))
    throw malformedEventError(event, 'it has only some of our metadata');
  return { ...rest, command } as WireMetadata;
}

const isGuard = ({ stream, revision }: Guard): boolean =>
  typeof stream === 'string' && (revision === 'none' || Number.isSafeInteger(revision));

const isRestored = (restored: Restored | null): boolean =>
  Number.isSafeInteger(restored?.recordedAt) && typeof restored?.void === 'boolean';

const malformedEventError = (event: RecordedEvent, why: string): LogDiverged =>
  new LogDiverged(`event ${event.revision} of stream ${event.streamId} was not written by this log: ${why}`);

export const toClusterPosition = (digits: string): Position => ({ commit: BigInt(digits), prepare: BigInt(digits) });
