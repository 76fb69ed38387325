// The interface of the event log: one ordered log with optimistic concurrency, local reads and live subscriptions. With
// SQLite, the local file is the log. With EventStoreDB, the cluster is the log and the local file is a copy of it.
import type { LogUnavailable } from './errors.ts';

/** The most bytes of JSON, events and metadata together, in one append. Both adapters use the same limit. */
export const MAX_APPEND_BYTES = 900 * 1024;

/** Longest stream name in UTF-8 bytes. */
export const MAX_STREAM_NAME_BYTES = 512;

export interface NewEvent {
  /** The wire name: the versioned name under which the event type is stored. */
  readonly type: string;
  /** Plain JSON. */
  readonly data: unknown;
  /**
   * Other streams whose state this event also changes: their folds see it too. The append must have a guard for each of
   * them.
   */
  readonly touches?: readonly string[];
}

/**
 * A check that a stream has not changed since the decision read it. The append takes effect only if the stream's last
 * non-void revision and its `touchedAt` still match.
 */
export interface Guard {
  readonly stream: string;
  readonly revision: number | 'none';
  /**
   * The position of the last event in another stream that touched this stream, if any. It is checked separately from
   * `revision`, because a cluster counts only a stream's own events in its revision.
   */
  readonly touchedAt?: number;
}

/** Metadata shared by all events of one append. It holds only opaque ids and keyed hashes. */
export interface EventMetadata {
  readonly actor: string;
  readonly onBehalfOf?: string;
  /** A keyed hash of the command's name and body. It distinguishes a resend from a reuse of the idempotency key. */
  readonly body?: string;
  /** The rejection, as RejectionJson, if these events record a refusal. */
  readonly refusal?: unknown;
  /** The streams that the event touches. The log adds them here so that the hash chain covers them. */
  readonly touches?: readonly string[];
}

export interface AppendRequest {
  readonly stream: string;
  /** The revision of the stream's last event, even a void one, or 'none' for a new stream. There is no 'any'. */
  readonly expected: number | 'none';
  /** Must not be empty. */
  readonly events: readonly NewEvent[];
  /**
   * Conditions on the streams that the decision read. The append's own stream needs a guard too, if another stream's
   * event has ever touched it.
   */
  readonly guards: readonly Guard[];
  /** UUID. Event ids derive from it: `eventIdOf(commandId, attempt, index)`. */
  readonly commandId: string;
  /** How many earlier attempts of this command are in the log as void events. 0 for the first attempt. */
  readonly attempt: number;
  readonly metadata: EventMetadata;
  /** The position of the event that this command follows from, if a process sent it. */
  readonly causedAt?: number | undefined;
}

export interface Appended {
  readonly firstPosition: number;
  readonly lastPosition: number;
  /** Revision of the append's last event. */
  readonly revision: number;
  /** The log time of the append's last event, in ms. */
  readonly time: number;
}

/** An event as it is stored in the log. */
export interface StoredEvent {
  /** 1, 2, 3, … without gaps, and the same on every replica. */
  readonly position: number;
  readonly stream: string;
  /** The event's number within its stream, from 0 and without gaps. */
  readonly revision: number;
  /** The wire name: the versioned name under which the event type is stored. */
  readonly type: string;
  readonly data: unknown;
  readonly metadata: EventMetadata;
  readonly commandId: string;
  readonly attempt: number;
  /** Index within its append. */
  readonly index: number;
  /** When the log accepted the event, in ms. */
  readonly recordedAt: number;
  /** Log time, in ms: the running maximum of `recordedAt`, so it never goes backwards. */
  readonly time: number;
  /**
   * A void event keeps its position but has no effect, because one of its guards failed or its event id is a duplicate.
   */
  readonly void: boolean;
}

/** A position together with its chain hash, which ties it to one history. Used by views, followers and cursors. */
export interface Checkpoint {
  /** 0 = before the first event. */
  readonly position: number;
  /** Chain hash at that position, lower-case hexadecimal. */
  readonly chain: string;
}

export interface Head extends Checkpoint {
  /** The log time of the last event, in ms. 0 for an empty log. */
  readonly time: number;
}

/** A stored event without its stream, command and metadata. */
export type StoredFact = Pick<StoredEvent, 'position' | 'revision' | 'type' | 'data' | 'time'>;

/** All the events that one command wrote, in log order. Each attempt is one append. */
export interface CommandTrace {
  readonly events: readonly StoredEvent[];
}

export interface ReadStreamOptions {
  /** First revision to read; default 0. */
  readonly from?: number;
  /** At most this many; default and maximum 4096. */
  readonly limit?: number;
  /** Only events at or before this position. */
  readonly upTo?: number;
  /**
   * Also read the events after this position that touch the stream, merged in log order. They keep their own stream and
   * revision.
   */
  readonly touchedAfter?: number;
}

export interface Subscription {
  /** Position of the last event delivered. */
  readonly position: number;
  /** Resolves with the error if the handler throws, so that a subscription never ends silently. */
  readonly failed: Promise<Error>;
  close(): void;
}

export interface LogStatus {
  /** 'catching-up': the local copy is behind; 'unavailable': nothing can be appended now. */
  readonly state: 'ok' | 'catching-up' | 'unavailable' | 'diverged';
  readonly reason?: string;
  /** How far the local copy may be behind the cluster, in ms. Always 0 with SQLite. */
  readonly lag: number;
}

export type OutcomeListener = (failure?: LogUnavailable) => void;

/** The log file's path, for workers that open their own reader. */
export interface LogLocation {
  readonly file: string;
}

/**
 * Reads are synchronous, because the local log file answers in microseconds. No statement stays open between calls.
 * Reads see every append that this process has had acknowledged.
 */
export interface LogReader {
  head(): Head;
  /**
   * The revision and position of the stream's last event, or undefined if the stream does not exist. `inEffect` is the
   * revision of its last non-void event.
   */
  streamHead(stream: string): { revision: number; position: number; inEffect: number | 'none' } | undefined;
  /** The position of the last non-void event that touches the stream, or 0 if there is none. */
  touchedAt(stream: string): number;
  /** Returns events in revision order, including void ones. Returns [] past the end or for an unknown stream. */
  readStream(stream: string, options?: ReadStreamOptions): StoredEvent[];
  /**
   * Returns up to `limit` events (default and maximum 4096) after position `after`. 'proven' also verifies their chain
   * hashes, at about two microseconds each; use it for events that leave the service.
   * @throws LogFileRejected if the file is damaged
   */
  readAll(after: number, limit?: number, proof?: 'proven'): StoredEvent[];
  /**
   * Returns events with these wire names and `after` < position <= `upTo`, in order. Other events are not even read.
   */
  readOf(types: readonly string[], after: number, upTo: number): StoredEvent[];
  /**
   * Like `readOf`, but without void events, actors or command ids, which halves the cost. Use it to count millions of
   * events.
   */
  readFacts(types: readonly string[], after: number, upTo: number): StoredFact[];
  /** Returns the events that a command wrote, or undefined if the log has none. */
  findCommand(commandId: string): CommandTrace | undefined;
  /** Last position whose log time is not later than `time` (ms); 0 when there is none. */
  positionAt(time: number): number;
  /** Chain hash at a position as hexadecimal; undefined beyond the head. Position 0 gives the genesis hash. */
  chainAt(position: number): string | undefined;
  close(): void;
}

export interface EventLog extends Omit<LogReader, 'close' | 'readOf' | 'readFacts'> {
  readonly location: LogLocation;
  /** The log's namespace, which is fixed in its first event. Stream names in this interface never include it. */
  readonly namespace: string;
  /**
   * Appends all the events or none, and resolves once they are durable, numbered and in effect. Resending the same
   * command, attempt and expected revision returns the original result.
   * @throws RevisionConflict if the expected revision or a guard does not match; nothing takes effect
   * @throws CommandAlreadyAppended if the command is already in effect from a different request
   * @throws AppendTooLarge, InvalidAppend if the request cannot be stored
   * @throws LogUnavailable whose `outcome` says whether anything may have been written
   */
  append(request: AppendRequest): Promise<Appended>;
  /**
   * Resolves once reads see every event that any replica acknowledged before this call. With SQLite it resolves at
   * once.
   * @throws LogUnavailable if the log cannot be reached, or with LogTooNew as its cause
   */
  catchUp(): Promise<void>;
  /**
   * Delivers all events after `after`, then live ones, in order and without gaps or repeats. Void events are included.
   * The next batch waits for the handler's promise, and a slow handler holds no resources. If the handler throws, the
   * subscription ends.
   */
  subscribe(after: number, handler: (events: readonly StoredEvent[]) => void | Promise<void>): Subscription;
  /**
   * Calls `changed` for each stream that may have new events, before the append resolves. No argument means that any
   * stream may have changed. Caches use this instead of polling. The listener stays until the log closes.
   */
  onChange(changed: (stream?: string) => void): void;
  /**
   * Calls the listener after each successful append, and with the error whenever an append or `catchUp` finds the log
   * unavailable.
   */
  onOutcome(listener: OutcomeListener): void;
  status(): LogStatus;
  /** Finishes the pending appends, then closes. Idempotent. */
  shutdown(): Promise<void>;
}

/** The stream of a cluster that links every event that took effect. */
export const linksStreamOf = (namespace: string): string => `${namespace}-events`;
