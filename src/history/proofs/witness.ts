// Acts as a witness to a community's log: checks that the log has only grown since a checkpoint that we saved.
import { verifyCheckpoint, type TreeHead } from './checkpoint.ts';
import type { VerifierKey } from './note.ts';
import { isConsistent } from './tree.ts';

/** The log that is being witnessed. Its responses are untrusted. */
export interface WitnessedLog {
  checkpoint(): Promise<string>;
  /** The consistency proof between two sizes, or undefined if the log claims to have fewer than `to` entries. */
  consistency(from: number, to: number): Promise<readonly Buffer[] | undefined>;
}

export type Verdict =
  /** There was no checkpoint to compare with. */
  | 'first'
  | 'unchanged'
  | 'grown'
  /** The log returned an earlier checkpoint of the same history, for example from a replica that is behind. */
  | 'lagging'
  /** The log has lost entries that it had signed, for example after restoring an older backup. */
  | 'shortened'
  /** The log could not prove that one checkpoint continues the other. */
  | 'rewritten';

export interface Sighting {
  readonly verdict: Verdict;
  /** The log's current checkpoint and size. */
  readonly checkpoint: string;
  readonly size: number;
}

export const showsLogWasAltered = (verdict: Verdict): boolean => verdict === 'shortened' || verdict === 'rewritten';

/**
 * Whether the new checkpoint should replace the saved one. It must not if the log was rewritten or shortened, because
 * then both are evidence.
 */
export const shouldReplaceSavedCheckpoint = (verdict: Verdict): boolean => verdict === 'first' || verdict === 'grown';

/**
 * Fetches the log's checkpoint and compares it with the saved one. Errors from `log` are passed through.
 * @throws NotProven if the checkpoint was not signed with this key
 */
export async function witnessLog(log: WitnessedLog, key: VerifierKey, kept: TreeHead | undefined): Promise<Sighting> {
  const checkpoint = await log.checkpoint();
  const seen = verifyCheckpoint(checkpoint, key);
  return { verdict: kept ? await compareCheckpoints(log, kept, seen) : 'first', checkpoint, size: seen.size };
}

async function compareCheckpoints(log: WitnessedLog, kept: TreeHead, seen: TreeHead): Promise<Verdict> {
  if (seen.size === kept.size) return seen.root.equals(kept.root) ? 'unchanged' : 'rewritten';
  const [earlier, later] = kept.size < seen.size ? [kept, seen] : [seen, kept];
  // A replica catches up before answering, so only a log that has lost entries fails to give a proof.
  const proof = await log.consistency(earlier.size, later.size);
  if (!proof) return 'shortened';
  if (!isConsistent(earlier, later, proof)) return 'rewritten';
  return later === seen ? 'grown' : 'lagging';
}
