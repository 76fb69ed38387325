// Restores a backup's log to SQLite or EventStoreDB, whichever is configured, and shows progress.
import type { Config } from '#app/config.ts';
import { restoreLog, type RestoreOptions } from '#event-log';
import { formatNumber, printNote, Progress } from './terminal.ts';

export interface RestoredLog {
  /** The number of events restored and the time taken, formatted for printing. */
  readonly summary: string;
  readonly chain: string;
}

/** @param prepare restores the files that the log depends on. It runs once all checks have passed. */
export async function restoreConfiguredLog(
  config: Config,
  file: string,
  prepare: () => Promise<void>,
): Promise<RestoredLog> {
  const progress = new Progress('Checking the log', 'events');
  const options: RestoreOptions = {
    namespace: config.namespace,
    onProgress: ({ position, of }) => progress.update(position, of),
    prepare,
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
