// The first event of every log. It names the first format, and fixes the namespace and the kind of clock.
import { v5 } from 'uuid';
import { LOG_OPENED_TYPE, OWN_FORMAT, type FormatNotice } from './event-format.ts';
import type { AppendRequest, LogReader } from './event-log.ts';
import { SYSTEM_ACTOR } from '#kernel';

export const LOG_OPENED_STREAM = 'log-opened';

const LOGS = '5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7b04';

export interface LogOpened extends FormatNotice {
  readonly namespace: string;
  readonly clock: 'system' | 'simulated';
}

/** The kind of clock that a log was opened with. Undefined for an empty log. */
export const readClockKind = (log: Pick<LogReader, 'readAll'>): LogOpened['clock'] | undefined =>
  (log.readAll(0, 1)[0]?.data as LogOpened | undefined)?.clock;

/**
 * Builds the append that writes a log's first event. Every replica builds the same request, so the first to arrive
 * opens the log and the others count as resends.
 */
export const createOpeningAppend = (namespace: string, clock: LogOpened['clock']): AppendRequest => ({
  stream: LOG_OPENED_STREAM,
  expected: 'none',
  events: [{ type: LOG_OPENED_TYPE, data: { ...OWN_FORMAT, namespace, clock } satisfies LogOpened }],
  guards: [],
  commandId: v5(namespace, LOGS),
  attempt: 0,
  metadata: { actor: SYSTEM_ACTOR },
});
