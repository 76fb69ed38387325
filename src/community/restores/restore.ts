// The record of a restore from a backup, which tells the town that entries may be missing.
import { accept, decider, describeEvents, type Event, type Instant } from '#kernel';
import type { RecordRestore } from './restore.commands.ts';

export const RESTORES_STREAM = 'restores-self';

/** The log was restored from a backup. Whatever had been recorded after that backup is lost, and its positions are used again. */
export type BackupRestored = Event<
  'BackupRestored',
  {
    /** The last position in the backup. */
    readonly lastPosition: number;
    /** The time up to which the backup is complete. */
    readonly upTo: Instant;
  }
>;

export const restoreEvents = describeEvents<BackupRestored>({
  BackupRestored: { wire: 'community.backup-restored.v1', visibility: 'public' },
});

export const restoreDecider = decider<BackupRestored, null>()({
  name: 'restores',
  initial: null,
  evolve: (state) => state,
  decide: {
    RecordRestore: ({ lastPosition, upTo }: RecordRestore) =>
      accept({ type: 'BackupRestored', data: { lastPosition, upTo } }),
  },
});
