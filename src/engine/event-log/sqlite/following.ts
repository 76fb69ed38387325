// Stores events from the cluster and assigns their positions. Whether one is void depends only on earlier events, so
// all replicas agree.
import { eventIdOf } from '#kernel';
import { LOG_OPENED_STREAM } from '../log-opened.ts';
import { findGuardConflict } from './appending.ts';
import type { FollowedRow, FollowOperation, Reply } from './protocol.ts';
import type { LogRows } from './rows.ts';

/** Compares two cluster positions, given as decimal strings. */
export const isLater = (a: string, b: string): boolean => (a.length === b.length ? a > b : a.length > b.length);

/**
 * Stores the cluster events that the copy does not have yet.
 * Returns 'diverged' at the first event that does not continue its stream: the stream was truncated or rewritten, or
 * this is another log.
 * Returns 'unavailable' and stores nothing if an earlier batch failed, because storing this one would leave a permanent
 * gap.
 */
export function storeFollowedRows(log: LogRows, { after, rows }: FollowOperation): Reply {
  let source = log.readSetting('source-position') ?? '';
  if (isLater(after, source))
    return { kind: 'unavailable', outcome: 'none', reason: 'what comes before was not written' };
  let broken: string | undefined;
  for (const row of rows) {
    if (!isLater(row.sourcePosition, source)) continue;
    broken = describeDivergence(log, row);
    if (broken !== undefined) break;
    storeRow(log, row);
    source = row.sourcePosition;
  }
  if (source !== '') log.writeSetting('source-position', source);
  return broken === undefined
    ? { kind: 'followed', last: log.end.position, source }
    : { kind: 'diverged', reason: broken };
}

function describeDivergence(log: LogRows, row: FollowedRow): string | undefined {
  if (log.end.position === 0 && row.stream !== LOG_OPENED_STREAM)
    return `the followed log begins with ${row.stream}, not with its opening`;
  const next = (log.headOf(row.stream)?.revision ?? -1) + 1;
  if (row.revision === next) return undefined;
  return `${row.stream} goes on with revision ${row.revision} where ${next} was due: the followed log was cut or is another one`;
}

function storeRow(log: LogRows, row: FollowedRow): void {
  const ongoing = row.index > 0 ? log.findAppendContinuedBy(row) : undefined;
  const isVoid =
    row.wasVoid ?? (ongoing ? ongoing.void || !hasExpectedEventId(row) : row.index > 0 || !isInEffect(log, row));
  log.add({ ...row, void: isVoid }, ongoing === undefined);
}

const hasExpectedEventId = (row: FollowedRow): boolean =>
  row.eventId === eventIdOf(row.commandId, row.attempt, row.index);

/** The first event of an append determines whether the whole append is in effect. */
function isInEffect(log: LogRows, row: FollowedRow): boolean {
  if (!hasExpectedEventId(row)) return false;
  if (log.appendsOf(row.commandId).some((earlier) => !earlier.void || earlier.attempt === row.attempt)) return false;
  return findGuardConflict(log, row.stream, row.guards) === undefined;
}
