// Retries an append until its outcome is known. After any error except a clear refusal, the events may have been
// written.
import {
  MaxAppendSizeExceededError,
  NO_STREAM,
  StreamDeletedError,
  WrongExpectedVersionError,
} from '@eventstore/db-client';
import type { EventStoreDBClient } from '@eventstore/db-client';
import { setTimeout as pause } from 'node:timers/promises';
import type { Clock } from '#kernel';
import { AppendTooLarge, LogUnavailable } from '../errors.ts';
import { MAX_APPEND_BYTES } from '../event-log.ts';
import type { EncodedAppend } from '../append-encoding.ts';
import type { AppendStream, Answer, StreamedAppend } from './append-stream.ts';
import { describeClientError, describeRefusal, hasCode, PERMISSION_DENIED, WriteRefused } from './client-errors.ts';
import { withTimeout } from './connection.ts';
import { toClientEvent, toWireEvents, type StreamNaming, type WireEvent } from './wire.ts';

/**
 * The timeout for an append on the shared gRPC call, in ms. After a timeout, the append is resent with the same ids in
 * a call of its own.
 */
const SHARED_TIMEOUT = 2_000;
const OWN_TIMEOUT = 3_000;
/** The delay before resending an append, in ms. It doubles each time, up to the maximum. */
const FIRST_PAUSE = 10;
const MAX_PAUSE = 500;

export type SendResult =
  | { readonly kind: 'written' }
  /** The stream is at a different revision, so nothing from this request was or will be written. */
  | { readonly kind: 'conflict'; readonly actual: number | 'none' }
  /** The cluster has tombstoned the stream. */
  | { readonly kind: 'deleted' };

/** Converts one of our revisions to the cluster's, which also counts the stream's foreign events. */
export const skipOver = (revision: number | 'none', skipped: number): number | 'none' =>
  skipped === 0 ? revision : (revision === 'none' ? -1 : revision) + skipped;

export class Appender {
  private readonly client: EventStoreDBClient;
  private readonly stream: AppendStream;
  private readonly naming: StreamNaming;
  private readonly clock: Clock;

  constructor(client: EventStoreDBClient, stream: AppendStream, naming: StreamNaming, clock: Clock) {
    this.client = client;
    this.stream = stream;
    this.naming = naming;
    this.clock = clock;
  }

  /**
   * Resends the identical request until the cluster reports an outcome. The first try uses the shared call. Each retry
   * gets its own call, which no other append can block.
   * @param until the deadline, in monotonic time
   * @param cancelled aborts once the outcome is known by other means
   * @throws LogUnavailable 'unknown' on a timeout; WriteRefused; AppendTooLarge
   */
  send(request: EncodedAppend, until: number, cancelled: AbortSignal): Promise<SendResult> {
    const events = toWireEvents(request, this.clock);
    return this.sendEvents(
      { stream: this.naming.toClusterName(request.stream), expected: request.expected, events },
      until,
      cancelled,
    );
  }

  /** Like `send`, for events that are already in the cluster's format. */
  async sendEvents(
    { stream, expected, events }: StreamedAppend,
    until: number,
    cancelled?: AbortSignal,
  ): Promise<SendResult> {
    let wait = FIRST_PAUSE;
    for (let first = true; ; first = false) {
      const left = Math.max(until - this.clock.monotonic(), 1);
      try {
        const sent = first
          ? await this.appendInSharedCall({ stream, expected, events }, Math.min(left, SHARED_TIMEOUT))
          : await this.appendInOwnCall(stream, expected, events, Math.min(left, OWN_TIMEOUT));
        if (sent.kind === 'too-large') throw new AppendTooLarge(countBytes(events), MAX_APPEND_BYTES);
        return sent;
      } catch (cause) {
        if (cause instanceof AppendTooLarge) throw cause;
        const refusal = describeRefusal(cause, `write to ${stream}`);
        if (refusal !== undefined) throw new WriteRefused(refusal, first ? 'none' : 'unknown', { cause });
        if (cancelled?.aborted || this.clock.monotonic() + wait >= until) {
          throw new LogUnavailable(
            `the cluster did not say what became of the append: ${describeClientError(cause)}`,
            'unknown',
            {
              cause,
            },
          );
        }
      }
      await pause(wait, undefined, { signal: cancelled }).catch(() => {
        throw new LogUnavailable('the outcome got known another way', 'unknown');
      });
      wait = Math.min(wait * 2, MAX_PAUSE);
    }
  }

  /** The shared call may be older than the user's rights, so only a new call's denial counts. */
  private async appendInSharedCall(append: StreamedAppend, ms: number): Promise<Answer> {
    try {
      return await this.stream.append(append, ms);
    } catch (error) {
      if (!hasCode(error, PERMISSION_DENIED)) throw error;
      return this.appendInOwnCall(append.stream, append.expected, append.events, ms);
    }
  }

  private async appendInOwnCall(
    stream: string,
    expected: number | 'none',
    events: readonly WireEvent[],
    deadline: number,
  ): Promise<Answer> {
    const expectedRevision = expected === 'none' ? NO_STREAM : BigInt(expected);
    const options = { expectedRevision, requiresLeader: true, deadline } as const;
    try {
      // The client's deadline begins only once it has found a node, which can take a whole partition.
      await withTimeout(deadline, this.client.appendToStream(stream, events.map(toClientEvent), options));
      return { kind: 'written' };
    } catch (error) {
      if (error instanceof WrongExpectedVersionError) return { kind: 'conflict', actual: actualRevisionOf(error) };
      if (error instanceof StreamDeletedError) return { kind: 'deleted' };
      if (error instanceof MaxAppendSizeExceededError) return { kind: 'too-large' };
      throw error;
    }
  }
}

const countBytes = (events: readonly WireEvent[]): number =>
  events.reduce((sum, { type, data, metadata }) => sum + Buffer.byteLength(type + data + metadata), 0);

const actualRevisionOf = ({ actualVersion }: WrongExpectedVersionError): number | 'none' =>
  typeof actualVersion === 'bigint' ? Number(actualVersion) : 'none';
