// Validates an append request and serialises it to JSON, once, for either log adapter.
import { AppendTooLarge, InvalidAppend } from './errors.ts';
import { MAX_APPEND_BYTES, MAX_STREAM_NAME_BYTES, type AppendRequest, type Guard } from './event-log.ts';
import { isUuid } from '#kernel';

/** Bytes counted for each event in addition to its JSON: ids, revision and framing. */
const EVENT_OVERHEAD = 256;

export interface EncodedAppend {
  readonly stream: string;
  readonly expected: number | 'none';
  readonly commandId: string;
  readonly attempt: number;
  readonly guards: readonly Guard[];
  /** The streams, other than `stream`, that the events touch (see `NewEvent.touches`). */
  readonly touched: readonly string[];
  /** Each event's type. `datas` and `metadatas` hold the same events' JSON texts, in the same order. */
  readonly types: readonly string[];
  readonly datas: readonly string[];
  readonly metadatas: readonly string[];
  /** The size that is compared with MAX_APPEND_BYTES. */
  readonly bytes: number;
}

const isCount = (n: number): boolean => Number.isSafeInteger(n) && n >= 0;

const isRevision = (revision: number | 'none'): boolean => revision === 'none' || isCount(revision);

function assertStreamName(name: string): void {
  const fits = name.length <= MAX_STREAM_NAME_BYTES && Buffer.byteLength(name) <= MAX_STREAM_NAME_BYTES;
  if (name === '' || !fits) throw new InvalidAppend(`a stream name has 1 to ${MAX_STREAM_NAME_BYTES} bytes`);
  assertWellFormedText(name);
}

function assertWellFormedText(text: string): void {
  if (!text.isWellFormed() || text.includes('\0'))
    throw new InvalidAppend('names hold neither NUL nor half characters');
}

function toJsonText(value: unknown): string {
  let text: string | undefined;
  try {
    text = JSON.stringify(value);
  } catch (cause) {
    throw new InvalidAppend('data and metadata are plain JSON', { cause });
  }
  if (text === undefined) throw new InvalidAppend('data and metadata are plain JSON');
  return text;
}

/** Lists the other streams that the events touch. Each must have a guard. @throws InvalidAppend */
function listTouchedStreams({ stream, events, guards }: AppendRequest): string[] {
  const touched = events.flatMap(({ touches = [] }) => touches);
  if (touched.length === 0) return touched;
  const guarded = new Set(guards.map((guard) => guard.stream));
  const wrong = touched.find((other) => other === stream || !guarded.has(other));
  if (wrong !== undefined)
    throw new InvalidAppend(`an event can only touch other streams that its append is guarded on, not ${wrong}`);
  return touched;
}

/**
 * Validates and encodes a request. Its size counts the UTF-8 bytes of each event's type, data and metadata and of each
 * guard's stream name, plus EVENT_OVERHEAD for each.
 * @throws InvalidAppend, AppendTooLarge
 */
export function encodeAppend(request: AppendRequest): EncodedAppend {
  const { stream, expected, events, guards, commandId, attempt } = request;
  assertStreamName(stream);
  if (events.length === 0) throw new InvalidAppend('an append has at least one event');
  if (!isUuid(commandId)) throw new InvalidAppend(`the command id is no UUID: ${commandId}`);
  if (!isCount(attempt) || !isRevision(expected)) throw new InvalidAppend('attempts and revisions are counted from 0');
  const common = toJsonText(request.metadata);
  const types: string[] = [];
  const datas: string[] = [];
  const metadatas: string[] = [];
  let bytes = 0;
  for (const { type, data, touches } of events) {
    if (type === '') throw new InvalidAppend('an event has a type');
    assertWellFormedText(type);
    const text = toJsonText(data);
    const metadata = touches?.length ? toJsonText({ ...request.metadata, touches }) : common;
    types.push(type);
    datas.push(text);
    metadatas.push(metadata);
    bytes += EVENT_OVERHEAD + Buffer.byteLength(metadata) + Buffer.byteLength(type) + Buffer.byteLength(text);
  }
  for (const guard of guards) {
    assertStreamName(guard.stream);
    if (!isRevision(guard.revision) || !isCount(guard.touchedAt ?? 0))
      throw new InvalidAppend('attempts and revisions are counted from 0');
    bytes += EVENT_OVERHEAD + Buffer.byteLength(guard.stream);
  }
  if (bytes > MAX_APPEND_BYTES) throw new AppendTooLarge(bytes, MAX_APPEND_BYTES);
  return {
    stream,
    expected,
    commandId,
    attempt,
    guards,
    touched: listTouchedStreams(request),
    types,
    datas,
    metadatas,
    bytes,
  };
}

/** Checks a request's form and size without appending it. @throws InvalidAppend, AppendTooLarge */
export const assertValidAppend = (request: AppendRequest): void => void encodeAppend(request);
