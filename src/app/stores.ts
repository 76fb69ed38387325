// Opens the log, views, inquiries, keys and evidence together, and closes them in order. It does not load the web
// framework.
import { accessSync, constants, existsSync, mkdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { ALARM_VIEWS } from '#personal/alerts';
import { assertIsNotBackup, listBackups } from './backups/backup-files.ts';
import { areBackupsGone } from './backups/last-backup.ts';
import { ConfigError, nightlyTargetOf, type Config } from './config.ts';
import { addLaterKeys } from './early-keys.ts';
import { logFileIn, LogTooNew, LogUnavailable, openSqliteLog, type EventLog } from '#event-log';
import { errorCodeOf, patience, SimulatedClock, systemClock, type Clock, moduleUrlOf } from '#kernel';
import * as registry from '#registry.ts';
import {
  Inquiries,
  KEY_PURPOSES,
  openBlobsDirectory,
  openSecretsDirectory,
  PublishedFiles,
  SecretsMissing,
  type Blobs,
  type Secrets,
} from '#runtime';
import { type DescribedFile, type LiveViews, openViews, OwnProjections } from '#engine/runtime/views';

export abstract class Stores {
  abstract readonly clock: Clock;
  abstract readonly log: EventLog;
  abstract readonly views: LiveViews;
  abstract readonly projections: OwnProjections;
  abstract readonly inquiries: Inquiries;
  abstract readonly secrets: Secrets;
  abstract readonly blobs: Blobs;
  abstract readonly published: PublishedFiles;
  /** Closes the views before the log. Idempotent. */
  abstract readonly close: () => Promise<void>;
}

export interface StoresObserver {
  /** Called after each commit, with the number of appends in it. */
  readonly committed?: (appends: number) => void;
  /** Called once the SQLite log has passed its check after the start. */
  readonly checked?: () => void;
  /** Called when a view fails. It keeps serving the data that it has. */
  readonly viewFailed?: (view: string, reason: string) => void;
  /** Called for each event that somebody else wrote into the log's namespace in the cluster. */
  readonly skipped?: (event: { readonly stream: string; readonly type: string }) => void;
  /** Called with the reason when the cluster's stream of links cannot be written, and without one when it can again. */
  readonly linking?: (obstacle?: string) => void;
}

/** How long to wait for the first events of a cluster's log, in ms. */
const CATCHING_UP = 10_000;
/** The URL of the registry module, so that worker threads can import it. */
const REGISTRY = moduleUrlOf('../registry', import.meta.url).href;
/** The simulated clock's start time. A story moves the clock forward to its own start date. */
const SIMULATED_START = '2000-01-01T00:00:00.000Z';

/** One of the service's directories cannot be created or written. */
class DirectoryUnwritable extends Error {
  constructor(directory: string, flag: string, cause: unknown) {
    const why = errorCodeOf(cause) ?? String(cause);
    const remedy =
      why === 'EROFS'
        ? 'under systemd, add it to the unit’s ReadWritePaths'
        : 'let the user that runs the service write it';
    super(`${directory} cannot be written (${why}): ${remedy}, or name another with ${flag}`, { cause });
    this.name = 'DirectoryUnwritable';
  }
}

function ensureWritableDirectory(directory: string, flag: string): void {
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    accessSync(directory, constants.W_OK | constants.X_OK);
  } catch (error) {
    throw new DirectoryUnwritable(directory, flag, error);
  }
}

/** Whether neither this machine nor the cluster has a log. @throws LogUnavailable */
async function isLogAbsent({ eventLog, data, namespace }: Config): Promise<boolean> {
  if (existsSync(logFileIn(data))) return false;
  if (eventLog === 'sqlite') return true;
  const { isNamespaceEmpty } = await import('#engine/event-log/eventstoredb');
  return isNamespaceEmpty(eventLog, namespace);
}

/** Starting afresh would look healthy, and make new keys that stand in the way of the restore. */
async function assertLogIsNotLost(config: Config): Promise<void> {
  const { eventLog, data, backups } = config;
  if (backups === undefined) return;
  const newest = (await listBackups(backups).catch(() => [])).findLast(({ isFinished }) => isFinished);
  if (!newest || !(await isLogAbsent(config))) return;
  const [lost, options] =
    eventLog === 'sqlite'
      ? [`${data} has no`, '']
      : [`Neither the cluster nor ${data} has a`, ', with the same --event-log, --secrets and --evidence'];
  throw new ConfigError([
    `${lost} log, but there are backups. To bring the community back, run: biolithic restore ${newest.directory} --data ${data}${options}`,
    `To start a new one instead, move ${backups} away, or name another directory with --backups`,
  ]);
}

/**
 * @throws ConfigError for a simulated clock on an existing log, for a backup, or for backups without a log
 * @throws DirectoryUnwritable, LogLocked, LogFileRejected, LogTooNew, LogUnavailable, LogDiverged, SecretsMissing,
 * KeyMissing, ViewsLocked
 */
export async function openStores(
  config: Config,
  observer: StoresObserver = {},
  given?: Clock,
  ownFiles: readonly DescribedFile[] = [],
): Promise<Stores> {
  const simulated = config.clock === 'simulated';
  if (simulated && existsSync(logFileIn(config.data))) {
    throw new ConfigError([`--clock simulated needs a new log; ${config.data} has one. Give another --data`]);
  }
  assertIsNotBackup(config.data, [config.secrets, config.evidence]);
  await assertLogIsNotLost(config);
  ensureWritableDirectory(config.data, '--data');
  ensureWritableDirectory(config.evidence, '--evidence');
  if (existsSync(config.secrets)) ensureWritableDirectory(config.secrets, '--secrets');
  const clock = given ?? (simulated ? new SimulatedClock(SIMULATED_START) : systemClock);
  const backups = nightlyTargetOf(config);
  if (clock.kind === 'system' && backups !== undefined && !(await areBackupsGone(config.data, backups)))
    ensureWritableDirectory(backups, '--backups');
  const blobs = await openBlobsDirectory(config.evidence);
  const log = await openLog(config, clock, observer);
  try {
    await assertUnderstandsCluster(log);
    const isFresh = await isLogEmpty(log);
    if (simulated && !isFresh)
      throw new ConfigError([
        '--clock simulated needs a new log; the cluster has one under this name. Give another --namespace',
      ]);
    const secrets = openSecretsDirectory(config.secrets, { create: isFresh });
    addLaterKeys(log, config.secrets);
    // `body-hash` comes first: before 1.0, it may be the only one that a backup has.
    for (const purpose of ['body-hash', ...KEY_PURPOSES] as const) secrets.key(purpose);
    const viewsParts = {
      directory: config.data,
      log,
      registry,
      registryUrl: REGISTRY,
      buildFirst: ALARM_VIEWS.map(({ name }) => name),
      ...(observer.viewFailed ? { onFailed: observer.viewFailed } : {}),
    };
    const views = await openViews(viewsParts);
    const projections = OwnProjections.open(ownFiles, viewsParts);
    const inquiries = new Inquiries({ logFile: log.location.file, registryUrl: REGISTRY });
    let closing: Promise<void> | undefined;
    const close = async (): Promise<void> => {
      await inquiries.close();
      await Promise.all([views.close(), projections.close()]);
      await log.shutdown();
    };
    const published = new PublishedFiles(config.evidence);
    return { clock, log, views, projections, inquiries, secrets, blobs, published, close: () => (closing ??= close()) };
  } catch (error) {
    // A new log gets its keys only once the cluster works, so in that case the cluster is the cause.
    const { state, reason = state } = log.status();
    const isClusterAtFault = error instanceof SecretsMissing && log.head().position <= 1 && state !== 'ok';
    await log.shutdown();
    throw isClusterAtFault ? new LogUnavailable(reason, 'none') : error;
  }
}

/**
 * Reads on to the cluster's end. If that is out of reach, or takes too long, the service starts and is not ready yet.
 * @throws LogTooNew
 */
async function assertUnderstandsCluster(log: EventLog): Promise<void> {
  await log.catchUp().catch(({ cause }: Error) => {
    if (cause instanceof LogTooNew) throw cause;
  });
}

/**
 * Whether the log is still empty. New secrets may only be created for an empty log, because new keys could not verify
 * existing tokens or decrypt existing texts.
 */
async function isLogEmpty(log: EventLog): Promise<boolean> {
  const { monotonic } = systemClock;
  for (
    const until = monotonic() + patience(CATCHING_UP);
    log.head().position <= 1 && log.status().state === 'catching-up' && monotonic() < until;
  )
    await sleep(20);
  return log.head().position <= 1 && log.status().state === 'ok';
}

async function openLog(
  { data, eventLog, namespace, maxLag }: Config,
  clock: Clock,
  { committed, checked, skipped, linking }: StoresObserver,
): Promise<EventLog> {
  const knowsType = (type: string): boolean => registry.catalogue.knows(type);
  const options = { directory: data, namespace, clock, knowsType, ...(committed ? { onCommit: committed } : {}) };
  if (eventLog === 'sqlite') return openSqliteLog({ ...options, ...(checked ? { onChecked: checked } : {}) });
  // Loaded on demand, because the client brings its own HTTP/2 stack.
  const { openEventStoreDbLog } = await import('#engine/event-log/eventstoredb');
  return openEventStoreDbLog({
    ...options,
    connectionString: eventLog,
    maxLag,
    ...(skipped ? { onSkipped: skipped } : {}),
    ...(linking ? { onLinking: linking } : {}),
  });
}
