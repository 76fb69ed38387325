// Sends appends over one long-lived gRPC call, which is the fastest way to write to the cluster. Each append gets its
// own reply. If the call ends before the reply arrives, the append's outcome is unknown.
// The client library has a batch call too, but it tracks pending appends in module state and has no timeout. One
// failing server would therefore fail or hang the appends of every client in the process.
import type { EventStoreDBClient } from '@eventstore/db-client';
import shared from '@eventstore/db-client/generated/shared_pb.js';
import streams from '@eventstore/db-client/generated/streams_pb.js';
import type { BatchAppendReq, BatchAppendResp } from '@eventstore/db-client/generated/streams_pb.js';
import type { WrongExpectedVersion } from '@eventstore/db-client/generated/shared_pb.js';
import timestamp from 'google-protobuf/google/protobuf/timestamp_pb.js';
import { randomUUID } from 'node:crypto';
import { LogError } from '../errors.ts';
import { hasCode, PERMISSION_DENIED } from './client-errors.ts';
import { openBatchAppend, withTimeout, type BatchAppendCall } from './connection.ts';
import { LINK_TYPE, type WireEvent } from './wire.ts';

export interface StreamedAppend {
  /** The stream's name in the cluster, with the namespace. */
  readonly stream: string;
  readonly expected: number | 'none';
  readonly events: readonly WireEvent[];
}

export type Answer =
  | { readonly kind: 'written' }
  | { readonly kind: 'conflict'; readonly actual: number | 'none' }
  | { readonly kind: 'deleted' }
  | { readonly kind: 'too-large' };

interface Pending {
  readonly resolve: (answer: Answer) => void;
  readonly reject: (error: Error) => void;
}

/** An open call, and the appends that are waiting for a reply on it. */
interface OpenCall {
  readonly call: BatchAppendCall;
  readonly pending: Map<string, Pending>;
}

const utf8 = new TextEncoder();

export class AppendStream {
  private readonly client: EventStoreDBClient;
  private opening: Promise<OpenCall> | undefined;

  constructor(client: EventStoreDBClient) {
    this.client = client;
  }

  /** Waits at most `ms`. Any error that it throws means that the outcome is unknown. */
  async append(append: StreamedAppend, ms: number): Promise<Answer> {
    const opening = (this.opening ??= this.open());
    const { call, pending } = await withTimeout(ms, opening);
    const correlation = randomUUID();
    const { promise, resolve, reject } = Promise.withResolvers<Answer>();
    const timer = setTimeout(() => {
      reject(new LogError(`no answer within ${ms} ms`));
      // Whatever blocks this append would block later ones too, so cancel the whole call.
      call.cancel();
    }, ms);
    pending.set(correlation, { resolve, reject });
    try {
      call.write(toBatchAppendRequest(append, correlation, ms));
      return await promise;
    } catch (error) {
      // A call keeps the groups that its user had when it was opened, so only a new one would see a granted right.
      if (hasCode(error, PERMISSION_DENIED) && this.opening === opening) this.opening = undefined;
      throw error;
    } finally {
      clearTimeout(timer);
      pending.delete(correlation);
      if (this.opening !== opening && pending.size === 0) call.cancel();
    }
  }

  private open(): Promise<OpenCall> {
    const pending = new Map<string, Pending>();
    const failPendingAppends = (error: Error): void => {
      // An old call may end when a newer one is open already.
      if (this.opening === opening) this.opening = undefined;
      for (const { reject } of pending.values()) reject(error);
    };
    const opening = openBatchAppend(this.client).then((call) => {
      call.on('data', (answer: BatchAppendResp) => resolvePendingAppend(pending, answer));
      call.on('error', failPendingAppends);
      call.on('end', () => failPendingAppends(new LogError('the cluster ended the call')));
      return { call, pending };
    });
    opening.catch(failPendingAppends);
    return opening;
  }
}

function toBatchAppendRequest(
  { stream, expected, events }: StreamedAppend,
  correlation: string,
  ms: number,
): BatchAppendReq {
  const options = new streams.BatchAppendReq.Options();
  options.setStreamIdentifier(new shared.StreamIdentifier().setStreamName(utf8.encode(stream)));
  options.setDeadline(timestamp.Timestamp.fromDate(new Date(Date.now() + ms)));
  if (expected === 'none') options.setNoStream(new shared.Empty());
  else options.setStreamPosition(String(expected));
  const request = new streams.BatchAppendReq().setOptions(options).setIsFinal(true);
  request.setCorrelationId(new shared.UUID().setString(correlation));
  for (const { id, type, data, metadata } of events) {
    const message = request.addProposedMessages();
    message.setId(new shared.UUID().setString(id)).setData(utf8.encode(data)).setCustomMetadata(utf8.encode(metadata));
    const contentType = type === LINK_TYPE ? 'application/octet-stream' : 'application/json';
    message.getMetadataMap().set('type', type).set('content-type', contentType);
  }
  return request;
}

function resolvePendingAppend(pending: Map<string, Pending>, answer: BatchAppendResp): void {
  // If nobody is waiting, the append timed out and was resent in a call of its own.
  const waiting = pending.get(answer.getCorrelationId()?.getString() ?? '');
  if (!waiting) return;
  const error = answer.getError();
  if (!error) return waiting.resolve({ kind: 'written' });
  const details = error.getDetails();
  switch (details?.getTypeName()) {
    case 'event_store.client.WrongExpectedVersion': {
      const wrong = details.unpack(
        shared.WrongExpectedVersion.deserializeBinary,
        'event_store.client.WrongExpectedVersion',
      );
      return waiting.resolve({ kind: 'conflict', actual: actualRevisionOf(wrong) });
    }
    case 'event_store.client.StreamDeleted':
      return waiting.resolve({ kind: 'deleted' });
    case 'event_store.client.MaximumAppendSizeExceeded':
      return waiting.resolve({ kind: 'too-large' });
    case 'event_store.client.AccessDenied':
      return waiting.reject(Object.assign(new LogError('access denied'), { code: PERMISSION_DENIED }));
    default:
      return waiting.reject(
        new LogError(`the cluster answers ${details?.getTypeName() ?? 'an error'}: ${error.getMessage()}`),
      );
  }
}

const actualRevisionOf = (wrong: WrongExpectedVersion | null): number | 'none' =>
  wrong?.hasCurrentStreamRevision() ? Number(wrong.getCurrentStreamRevision()) : 'none';
