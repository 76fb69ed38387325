// Stores events from the cluster and assigns their positions. Whether one is void depends only on earlier events, so
// all replicas agree.
import { eventIdOf } from '#kernel';
import { LOG_OPENED_STREAM } from '../log-opened.ts';
import { findGuardConflict } from './appending.ts';
import type { FollowedRow, FollowOperation, ForeignEvent, Reply } from './protocol.ts';
import type { LogRows } from './rows.ts';
import type { CopySetting } from './schema.ts';

/** The type of the event that the cluster leaves in a stream that is deleted for good. */
export const TOMBSTONE = '$streamDeleted';

/** Compares two cluster positions, given as decimal strings. */
export const isLater = (a: string, b: string): boolean => (a.length === b.length ? a > b : a.length > b.length);

interface Settings {
  readSetting(key: CopySetting): string | undefined;
}

/** The cluster position of the last event that the copy has stored or skipped, or '' if there is none. */
export function reachedPositionOf(copy: Settings): string {
  const stored = copy.readSetting('source-position') ?? '';
  const skipped = copy.readSetting('skipped-position') ?? '';
  return isLater(skipped, stored) ? skipped : stored;
}

/** How many foreign events a stream has. Its revisions in the cluster are higher by this number. */
export const countSkipped = (copy: Settings, stream: string): number =>
  Number(copy.readSetting(`skipped-in:${stream}`) ?? 0);

/**
 * Stores the cluster events that the copy does not have yet.
 * Returns 'diverged' at the first event that does not continue its stream: the stream was truncated or rewritten, or
 * this is another log.
 * Returns 'unavailable' and stores nothing if an earlier batch failed, because storing this one would leave a permanent
 * gap.
 */
export function storeFollowedRows(log: LogRows, { after, rows }: FollowOperation): Reply {
  if (isLater(after, reachedPositionOf(log)))
    return { kind: 'unavailable', outcome: 'none', reason: 'what comes before was not written' };
  let source = log.readSetting('source-position') ?? '';
  let broken: string | undefined;
  for (const row of rows) {
    if ('foreign' in row && row.earlier && countSkipped(log, row.stream) === 0)
      log.writeSetting(`skipped-in:${row.stream}`, String(row.earlier));
    if (!isLater(row.sourcePosition, source)) continue;
    broken = 'foreign' in row ? skipUnlessHarmful(log, row) : storeUnlessBroken(log, row);
    if (broken !== undefined) break;
    if (!('foreign' in row)) source = row.sourcePosition;
  }
  if (source !== '') log.writeSetting('source-position', source);
  return broken === undefined
    ? { kind: 'followed', last: log.end.position, source: reachedPositionOf(log) }
    : { kind: 'diverged', reason: broken };
}

/** @returns why the copy cannot go on, if so */
function skipUnlessHarmful(log: LogRows, { stream, type, sourcePosition }: ForeignEvent): string | undefined {
  if (!isLater(sourcePosition, reachedPositionOf(log))) return undefined;
  const skipped = countSkipped(log, stream);
  // A scavenge leaves only the tombstone, so a stream of which nothing was seen may have been ours.
  if (type === TOMBSTONE && (skipped === 0 || nextRevisionOf(log, stream) > 0))
    return `${stream} was tombstoned in the cluster`;
  log.writeSetting(`skipped-in:${stream}`, String(skipped + 1));
  log.writeSetting('skipped-position', sourcePosition);
  return undefined;
}

/** @returns why the copy cannot go on, if so */
function storeUnlessBroken(log: LogRows, row: FollowedRow): string | undefined {
  if (log.end.position === 0 && row.stream !== LOG_OPENED_STREAM)
    return `the followed log begins with ${row.stream}, not with its opening`;
  const revision = nextRevisionOf(log, row.stream);
  const due = revision + countSkipped(log, row.stream);
  if (row.revision !== due)
    return `${row.stream} goes on with revision ${row.revision} where ${due} was due: the followed log was cut or is another one`;
  storeRow(log, { ...row, revision });
  return undefined;
}

const nextRevisionOf = (log: LogRows, stream: string): number => (log.headOf(stream)?.revision ?? -1) + 1;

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
