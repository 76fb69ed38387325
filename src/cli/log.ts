// Reads events straight from the log's file for the `log` command, even while a service is writing to it.
import { existsSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { logFileIn, type LogReader, openLogReader, type StoredEvent, FORMAT_NOTICES } from '#event-log';
import { instantOf } from '#kernel';
import type { Config } from '#app/config.ts';
import { catalogue } from '#registry.ts';
import { EXIT, Failure } from '#app/failure.ts';
import { printNote } from './terminal.ts';

/** How often `--follow` polls for new events, in ms. */
const POLL_MS = 200;
const PAGE = 1_000;

export interface LogFilter {
  /** Exact name, without the namespace. */
  readonly stream?: string | undefined;
  /** Event types as they are stored (`custody.lot-registered`), or prefixes that end before a dot (`custody`). */
  readonly types: readonly string[];
  /** The first position to include. */
  readonly from: number;
  readonly to: number;
}

/** The log file that `--data` refers to: either a backup file itself, or the log in a data directory. */
export const resolveLogFile = ({ data }: Pick<Config, 'data'>): string =>
  existsSync(data) && statSync(data).isFile() ? data : logFileIn(data);

/**
 * Opens a log file for reading, by default the one in the data directory.
 * @throws Failure NoLog, LogFileRejected, LogTooNew
 */
export function openConfiguredLog(
  { data, namespace }: Config,
  file = logFileIn(data),
): ReturnType<typeof openLogReader> {
  if (!existsSync(file))
    throw new Failure(
      'NoLog',
      `${data} holds no log; say where it is with --data, or put a backup in place with biolithic restore`,
      EXIT.unreachable,
    );
  return openLogReader(file, { namespace, knowsType: (type) => catalogue.knows(type) });
}

/** Yields the matching events. With `follow`, keeps waiting for new ones until the signal aborts. */
export async function* readMatchingEvents(
  reader: LogReader,
  filter: LogFilter,
  follow: boolean,
  signal: AbortSignal,
): AsyncGenerator<StoredEvent> {
  let after = filter.from - 1;
  while (!signal.aborted) {
    const { page, last } = readPage(reader, filter, after);
    for (const event of page) {
      if (event.position > filter.to) return;
      if (matchesTypeFilter(event, filter)) yield event;
    }
    if (last !== undefined && last < filter.to) after = last;
    else if (last !== undefined || !follow) return;
    else await sleep(POLL_MS, undefined, { signal }).catch(() => {});
  }
}

/** `last` is the position of the page's last event, or undefined if there are no more events. */
function readPage(
  reader: LogReader,
  { stream }: LogFilter,
  after: number,
): { page: readonly StoredEvent[]; last: number | undefined } {
  if (stream === undefined) {
    const page = reader.readAll(after, PAGE);
    return { page, last: page.at(-1)?.position };
  }
  const head = reader.streamHead(stream);
  const from =
    head && head.position > after
      ? findFirstRevisionAfter(reader, stream, after, head.revision)
      : (head?.revision ?? -1) + 1;
  const page = reader.readStream(stream, { from, touchedAfter: after, limit: PAGE });
  return { page, last: page.at(-1)?.position };
}

/** Finds a stream's first revision after a log position, by binary search. */
function findFirstRevisionAfter(reader: LogReader, stream: string, after: number, last: number): number {
  let low = 0;
  let high = last;
  while (low < high) {
    const middle = (low + high) >> 1;
    const position = reader.readStream(stream, { from: middle, limit: 1 })[0]?.position ?? Number.MAX_SAFE_INTEGER;
    if (position > after) high = middle;
    else low = middle + 1;
  }
  return low;
}

const isOfType = (type: string, wanted: string): boolean => type === wanted || type.startsWith(`${wanted}.`);

const matchesTypeFilter = ({ type }: StoredEvent, { types }: LogFilter): boolean =>
  types.length === 0 || types.some((wanted) => isOfType(type, wanted));

/** Warns of types that match no stored name. @throws Failure NoSuchEventType if none matches */
export function checkTypeFilter(types: readonly string[]): void {
  const stored = [...FORMAT_NOTICES, ...catalogue.types().flatMap((type) => catalogue.wireNamesOf(type))];
  const unknown = types.filter((wanted) => !stored.some((type) => isOfType(type, wanted)));
  if (unknown.length === 0) return;
  const why = unknown.map((name) => catalogue.explainUnpublished(name)).join('; ');
  if (unknown.length === types.length) throw new Failure('NoSuchEventType', why, EXIT.usage);
  printNote(`biolithic: ${why}`);
}

/** Formats an event as one line of JSON. Personal texts stay encrypted. */
export function formatEventLine(event: StoredEvent): string {
  const { position, time, stream, revision, type, commandId, metadata, data } = event;
  const { actor, onBehalfOf, refusal } = metadata;
  return JSON.stringify({
    position,
    time: instantOf(time),
    stream,
    revision,
    type,
    ...(event.void ? { void: true } : {}),
    actor,
    ...(onBehalfOf === undefined ? {} : { onBehalfOf }),
    commandId,
    data,
    ...(refusal === undefined ? {} : { refusal }),
  });
}
