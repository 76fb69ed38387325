// Opens the event log on EventStoreDB.
import { StreamDeletedError, type EventStoreDBClient } from '@eventstore/db-client';
import { systemClock, type Clock } from '#kernel';
import { LogFileRejected, LogUnavailable } from '../errors.ts';
import type { LogReader } from '../event-log.ts';
import { createOpeningAppend, readClockKind } from '../log-opened.ts';
import { openLocalCopy, type LocalCopyOptions } from '../sqlite/local-copy.ts';
import { connect, disconnect, userOf } from './connection.ts';
import { compareHistories, hasEvents, type Comparison } from './history.ts';
import { describeClientError, hasCode, PERMISSION_DENIED } from './client-errors.ts';
import { checkLinks, type LinkCheck } from './links.ts';
import { EventStoreDbLog } from './log.ts';
import { StreamNaming } from './wire.ts';

export { EventStoreDbLog } from './log.ts';
export { restoreToCluster } from './restore.ts';

export interface EventStoreDbOptions extends Pick<LocalCopyOptions, 'knowsType' | 'onCommit' | 'onSkipped'> {
  /** `esdb://[user:password@]host:port[,host:port]?tls=true…`, which also sets credentials and TLS. */
  readonly connectionString: string;
  /**
   * The directory for the local copy, created if it is missing. It is safe to delete while the log is closed: the
   * events are then copied from the cluster again.
   */
  readonly directory: string;
  /** The prefix of our streams in the cluster, without the dot. */
  readonly namespace: string;
  readonly clock: Clock;
  /** Appends are refused while the local copy may lag by more than this, in ms. Defaults to 10,000. */
  readonly maxLag?: number;
  /** The timeout after which an append's outcome counts as unknown, in ms. Defaults to 10,000. */
  readonly patience?: number;
  /** Called with the reason when NAMESPACE-events cannot be written, and without one when it can again. */
  readonly onLinking?: (obstacle?: string) => void;
}

const DEFAULT_WAIT = 10_000;

/**
 * Returns a clock whose monotonic time is real even if the clock is simulated, because network timeouts must use real
 * time.
 */
const withRealTimeouts = (clock: Clock): Clock =>
  clock.kind === 'simulated'
    ? { kind: clock.kind, now: () => clock.now(), monotonic: () => systemClock.monotonic() }
    : clock;

/**
 * Opens this replica's log. If a local copy exists, the cluster need not be reachable yet; check `status()`. Otherwise
 * this waits for the log's first event, writing it if no replica has.
 * @throws LogError for a malformed connection string or namespace
 * @throws LogLocked or LogFileRejected if the copy cannot be used, or has another namespace or kind of clock
 * @throws LogUnavailable if there is no copy and the cluster does not respond
 * @throws LogDiverged, LogTooNew
 */
export async function openEventStoreDbLog(options: EventStoreDbOptions): Promise<EventStoreDbLog> {
  const { connectionString, namespace, clock, maxLag = DEFAULT_WAIT, patience = DEFAULT_WAIT } = options;
  const naming = new StreamNaming(namespace);
  const client = connect(connectionString);
  const copy = await openLocalCopy(options).catch(async (error: unknown) => {
    await disconnect(client);
    throw error;
  });
  const linking = { user: userOf(connectionString), onLinking: options.onLinking };
  const log = new EventStoreDbLog(client, naming, copy, withRealTimeouts(clock), { maxLag, patience }, linking);
  try {
    // If the log was already opened, by any replica, the cluster treats this append as a resend.
    if (log.head().position === 0) await log.writeOpeningEvent(createOpeningAppend(namespace, clock.kind));
    assertSameClockKind(log, clock);
    return log;
  } catch (error) {
    await log.shutdown();
    throw error;
  }
}

/**
 * Compares a local copy with its cluster. Safe while a service is writing to the copy.
 * @param onProgress called periodically with the number of events compared and the total
 * @throws LogError for a malformed connection string, or LogUnavailable if the cluster does not respond
 */
export async function compareWithCluster(
  connectionString: string,
  copy: Pick<LogReader, 'head' | 'readAll' | 'streamHead'> & { readonly namespace: string },
  onProgress: (compared: number, total: number) => void = () => {},
): Promise<Comparison> {
  return readCluster(connectionString, (client) =>
    compareHistories(client, new StreamNaming(copy.namespace), copy, onProgress),
  );
}

/**
 * Checks NAMESPACE-events against a local copy that matches its cluster. Safe while a service is running.
 * @returns 'denied' if the connection string's user may not read that stream
 * @throws the same errors as `compareWithCluster`
 */
export function verifyLinks(
  connectionString: string,
  copy: Pick<LogReader, 'head' | 'readAll'> & { readonly namespace: string },
): Promise<LinkCheck | 'denied'> {
  return readCluster(connectionString, (client) =>
    checkLinks(client, new StreamNaming(copy.namespace), copy).catch((error: unknown) => {
      if (hasCode(error, PERMISSION_DENIED)) return 'denied' as const;
      if (error instanceof StreamDeletedError) return { linked: 0, unlinked: 0, fault: 'it is tombstoned' };
      throw error;
    }),
  );
}

/** Whether no log has been opened under this name. Writes nothing. @throws LogError, LogUnavailable */
export function isNamespaceEmpty(connectionString: string, namespace: string): Promise<boolean> {
  const opening = new StreamNaming(namespace).toClusterName(createOpeningAppend(namespace, 'system').stream);
  return readCluster(connectionString, async (client) => !(await hasEvents(client, opening)));
}

async function readCluster<T>(connectionString: string, read: (client: EventStoreDBClient) => Promise<T>): Promise<T> {
  const client = connect(connectionString);
  try {
    return await read(client);
  } catch (cause) {
    throw new LogUnavailable(`the cluster cannot be read: ${describeClientError(cause)}`, 'none', { cause });
  } finally {
    await disconnect(client);
  }
}

function assertSameClockKind(log: EventStoreDbLog, clock: Clock): void {
  const kind = readClockKind(log);
  if (kind === clock.kind) return;
  throw new LogFileRejected(
    log.location.file,
    'foreign',
    `the log was opened with a ${kind} clock, not a ${clock.kind} one`,
  );
}
