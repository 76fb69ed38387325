// A log names the format of its events, so that no version decides on events that it would misread.
import { v5 } from 'uuid';
import { errorMessageOf, SYSTEM_ACTOR, VERSION } from '#kernel';
import { LogTooNew, LogUnavailable } from './errors.ts';
import type { Appended, AppendRequest, LogReader, StoredEvent } from './event-log.ts';

/**
 * Raise this in every release that stores a new type of event, or a new property or value in an old one. Format 1 is
 * everything before 1.0.
 */
export const EVENT_FORMAT = 10;

export const LOG_OPENED_TYPE = 'log.opened.v1';
export const FORMAT_RAISED_TYPE = 'log.format-raised.v1';
export const FORMAT_STREAM = 'log-format';

const FORMATS = '0b6a3c52-6f0e-5d57-8c1d-7e5d2a94c3f1';

/** Every later version must write these two properties as they are, or this one could not tell what it needs. */
export interface FormatNotice {
  readonly format: number;
  /** The version that wrote the notice. Absent before 1.0. */
  readonly version?: string;
}

export const OWN_FORMAT: FormatNotice = { format: EVENT_FORMAT, version: VERSION };

/** Whether this version has an event type with that wire name. */
export type KnowsType = (type: string) => boolean;

type FormatReader = Pick<LogReader, 'streamHead' | 'readStream' | 'readAll'>;

export const FORMAT_NOTICES = [LOG_OPENED_TYPE, FORMAT_RAISED_TYPE];

const isFormatNotice = (type: string): boolean => FORMAT_NOTICES.includes(type);

/** The event that names the log's present format. Undefined for an empty log. */
export function readFormatNotice(log: FormatReader): StoredEvent | undefined {
  const last = log.streamHead(FORMAT_STREAM)?.inEffect ?? 'none';
  return last === 'none' ? log.readAll(0, 1)[0] : log.readStream(FORMAT_STREAM, { from: last, limit: 1 })[0];
}

/** The position of the notice from which the log has this format or a later one. Infinity if it has not reached it. */
export function findFirstPositionInFormat(log: FormatReader, format: number): number {
  const notices = [...log.readAll(0, 1), ...log.readStream(FORMAT_STREAM)];
  return notices.find(({ data }) => (data as FormatNotice).format >= format)?.position ?? Infinity;
}

/** Why this version cannot go past an event, if it cannot. Without `knowsType`, only the format is checked. */
export function findTooNew(
  { type, data }: { readonly type: string; readonly data?: unknown },
  knowsType: KnowsType = () => true,
): LogTooNew | undefined {
  if (!isFormatNotice(type)) return knowsType(type) ? undefined : new LogTooNew(`events of the type ${type}`);
  const { format = 0, version } = (data ?? {}) as Partial<FormatNotice>;
  return format > EVENT_FORMAT ? new LogTooNew(`events of format ${format}`, version) : undefined;
}

type Append = (request: AppendRequest) => Promise<Appended>;

/**
 * Wraps a log's append, so that a log in an older format is first told of this one. Until something is written, the
 * previous version can still take over again.
 */
export function raisingFormatFirst(log: FormatReader, append: Append): Append {
  let isRaised = false;
  let raising: Promise<void> | undefined;
  const hasOwnFormat = (): boolean =>
    (isRaised ||= (readFormatNotice(log)?.data as FormatNotice | undefined)?.format === EVENT_FORMAT);
  async function raiseFormat(): Promise<void> {
    try {
      await append(createFormatAppend(log.streamHead(FORMAT_STREAM)?.revision ?? 'none'));
    } catch (cause) {
      // Another replica may have been faster. Otherwise the caller learns that its own events were not sent.
      if (!hasOwnFormat()) throw new LogUnavailable(errorMessageOf(cause), 'none', { cause });
    }
  }
  return (request) => {
    if (hasOwnFormat()) return append(request);
    raising ??= raiseFormat().finally(() => (raising = undefined));
    return raising.then(() => append(request));
  };
}

/** Tells a log in an older format of this one now, instead of at its next write. */
export const raiseFormatNow = (log: FormatReader & { append: Append }): Promise<Appended> =>
  log.append(createFormatAppend(log.streamHead(FORMAT_STREAM)?.revision ?? 'none'));

/** Every replica builds the same request, so the first to arrive is stored and the others count as resends. */
const createFormatAppend = (expected: number | 'none'): AppendRequest => ({
  stream: FORMAT_STREAM,
  expected,
  events: [{ type: FORMAT_RAISED_TYPE, data: OWN_FORMAT }],
  guards: [],
  commandId: v5(String(EVENT_FORMAT), FORMATS),
  attempt: 0,
  metadata: { actor: SYSTEM_ACTOR },
});
