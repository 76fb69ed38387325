// Restores a backup's log to SQLite or EventStoreDB, whichever is configured, and shows progress.
import { mkdirSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { Config } from '#app/config.ts';
import { restoreLog, type RestoreOptions } from '#event-log';
import { formatNumber, printNote, Progress } from './terminal.ts';
import { deleteRestoreMarker, leaveRestoreMarker } from '#app/backups/restore-marker.ts';
import { deleteRunNote } from '#app/clock/last-run.ts';
import { instantOf, type Instant, msOf, systemClock } from '#kernel';
import { reapplyErasures } from './erasures.ts';
import { addRevocations, communityOf, listDestroyed, readOwnRevocations } from '#app/backups/revocations-file.ts';
import { openBlobsDirectory, PublishedFiles } from '#runtime';
import { openConfiguredLog } from './log.ts';

export interface RestoredLog {
  /** The number of events restored and the time taken, formatted for printing. */
  readonly summary: string;
  readonly chain: string;
}

export interface RestoreRequest {
  readonly erased: readonly string[];
  /** Nothing was written after the backup, so the town need not be told. */
  readonly isMove: boolean;
}

/** What a full backup has besides its log. */
interface OtherFiles {
  readonly at: Instant;
  /** Runs once all checks have passed. */
  restore(): Promise<void>;
}

function markRestore(config: Config, file: string, at: Instant | undefined): void {
  const log = openConfiguredLog(config, file);
  const { position, time } = log.head();
  log.close();
  // A wrong clock may have dated the backup.
  const isDated = at !== undefined && msOf(at) >= time && msOf(at) <= systemClock.now();
  leaveRestoreMarker(config.data, position, isDated ? at : instantOf(time));
  if (config.isPractice) return;
  printNote('At its next start, the service tells the town that later entries are lost. For a mere move, use --move.');
  printNote('Ask the keepers to check the paydays: one that was paid after the backup would be paid again.');
}

/** Fetches the revocations from beside the backup, and from inside it, where a copy from elsewhere has them. */
async function takeOverRevocations(config: Config, file: string, isFull: boolean, erased: readonly string[]) {
  const log = openConfiguredLog(config, file);
  const community = communityOf(log);
  log.close();
  const directory = dirname(resolve(file));
  mkdirSync(config.data, { recursive: true, mode: 0o700 });
  for (const place of isFull ? [directory, dirname(directory)] : [directory])
    addRevocations(config.data, readOwnRevocations(place, community));
  // A log alone may be restored before its keys and evidence are there. The next start then sees to them.
  const { people, media, evidence } = listDestroyed(isFull ? readOwnRevocations(config.data, community) : []);
  reapplyErasures(config, [...erased, ...people]);
  for (const medium of media) await new PublishedFiles(config.evidence).remove(medium);
  for (const hash of evidence) await (await openBlobsDirectory(config.evidence)).remove(hash);
}

export async function restoreConfiguredLog(
  config: Config,
  file: string,
  { erased, isMove }: RestoreRequest,
  others?: OtherFiles,
): Promise<RestoredLog> {
  const progress = new Progress('Checking the log', 'events');
  const options: RestoreOptions = {
    namespace: config.namespace,
    onProgress: ({ position, of }) => progress.update(position, of),
    async prepare(isInCluster) {
      await others?.restore();
      await takeOverRevocations(config, file, others !== undefined, erased);
      deleteRunNote(config.data);
      if (isMove) deleteRestoreMarker(config.data);
      else if (!isInCluster) markRestore(config, file, others?.at);
    },
  };
  const { position, chain } = await (config.eventLog === 'sqlite'
    ? restoreLog(file, config.data, options)
    : restoreIntoCluster(config, file, options));
  return { summary: progress.end(position), chain };
}

async function restoreIntoCluster({ eventLog, data, namespace }: Config, file: string, options: RestoreOptions) {
  // Loaded only where it is used: the client brings its own HTTP/2 stack.
  const { restoreToCluster } = await import('#engine/event-log/eventstoredb');
  const restored = await restoreToCluster(file, data, eventLog, {
    ...options,
    onStep: (step, from) => {
      if (step === 'writing' && from > 0) printNote(`Resuming after event ${formatNumber(from)}.`);
      const title = step === 'writing' ? 'Writing to the cluster' : 'Comparing with the cluster';
      const progress = new Progress(title, 'events', from);
      return ({ position, of }) => progress.update(position, of);
    },
  });
  const { written, held, position } = restored;
  const later = held > position ? `, and ${formatNumber(held - position)} later events, which stay` : '';
  printNote(
    written > 0
      ? `Namespace ${namespace} now holds the backup's history. Start the service with the same --event-log, and --shared.`
      : `Namespace ${namespace} already holds the backup's history${later}.`,
  );
  return restored;
}
