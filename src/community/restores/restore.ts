// The record of a restore from a backup, which tells the town that entries may be missing.
import { accept, decider, describeEvents, instantOf, type Event, type Instant, ignoreUnknown } from '#kernel';
import type { Load } from '#runtime';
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

export interface Restore {
  /** The log position and time at which it was recorded. */
  readonly position: number;
  readonly at: Instant;
  readonly upTo: Instant;
  /** The restore before it, whose losses may still have to be made up. */
  readonly previous?: Restore;
}

/** Its state is the latest restore. */
export const restoreDecider = decider<BackupRestored, Restore | null>()({
  name: 'restores',
  initial: null,
  evolve: (last, { type, position, time, data }) =>
    type === 'BackupRestored'
      ? { position, at: instantOf(time), upTo: data.upTo, ...(last && { previous: last }) }
      : ignoreUnknown(last, type),
  decide: {
    RecordRestore: ({ lastPosition, upTo }: RecordRestore) =>
      accept({ type: 'BackupRestored', data: { lastPosition, upTo } }),
  },
});

export const loadRestore = (load: Load): Restore | null => load(restoreDecider, RESTORES_STREAM);
