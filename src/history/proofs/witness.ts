// Witnessing: checks that a community's log has only grown since a checkpoint that somebody kept.
import { openCheckpoint, type TreeHead } from './checkpoint.ts';
import type { VerifierKey } from './note.ts';
import { isConsistent } from './tree.ts';

/** The log that is being witnessed. Nothing it says is trusted. */
export interface WitnessedLog {
  checkpoint(): Promise<string>;
  /** The hashes between two sizes; undefined if the log says that it has fewer than `to` entries. */
  consistency(from: number, to: number): Promise<readonly Buffer[] | undefined>;
}

export type Verdict =
  /** There was no checkpoint to compare with. */
  | 'first'
  | 'unchanged'
  | 'grown'
  /** An earlier checkpoint of the same history, as from a replica that is behind. */
  | 'lagging'
  /** The log no longer has entries that it signed for, as after restoring an older backup. */
  | 'shortened'
  /** The log could not prove that one checkpoint continues the other. */
  | 'rewritten';

export interface Sighting {
  readonly verdict: Verdict;
  /** What the log shows now, and its size. */
  readonly checkpoint: string;
  readonly size: number;
}

export const isAlarm = (verdict: Verdict): boolean => verdict === 'shortened' || verdict === 'rewritten';

/** Whether the new checkpoint takes the kept one's place. After an alarm, both must be kept. */
export const isNewer = (verdict: Verdict): boolean => verdict === 'first' || verdict === 'grown';

/** @throws NotProven the log's checkpoint is not one that this key signed @throws what the log throws */
export async function witness(log: WitnessedLog, key: VerifierKey, kept: TreeHead | undefined): Promise<Sighting> {
  const checkpoint = await log.checkpoint();
  const seen = openCheckpoint(checkpoint, key);
  return { verdict: kept ? await compared(log, kept, seen) : 'first', checkpoint, size: seen.size };
}

async function compared(log: WitnessedLog, kept: TreeHead, seen: TreeHead): Promise<Verdict> {
  if (seen.size === kept.size) return seen.root.equals(kept.root) ? 'unchanged' : 'rewritten';
  const [earlier, later] = kept.size < seen.size ? [kept, seen] : [seen, kept];
  // A replica catches up before it answers this, so only a log that has lost entries cannot.
  const proof = await log.consistency(earlier.size, later.size);
  if (!proof) return 'shortened';
  if (!isConsistent(earlier, later, proof)) return 'rewritten';
  return later === seen ? 'grown' : 'lagging';
}
