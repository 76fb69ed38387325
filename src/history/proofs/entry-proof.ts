// The proof that one entry is in the log (c2sp.org/tlog-proof). Its `extra` field holds the leaf, followed by the salt
// and text if the entry is disclosed.
import { HASH_BYTES, leafHash, rootOfPath } from '#kernel';
import { verifyCheckpoint, type TreeHead } from './checkpoint.ts';
import { encodeBase64, decodeBase64, parseCount, parseHash } from './encoding.ts';
import { parseEntryEvent, leafOfEntry, type Entry, type EntryEvent } from './entry.ts';
import { NotProven } from './not-proven.ts';
import type { VerifierKey } from './note.ts';

const FORMAT = 'c2sp.org/tlog-proof@v1';
const LEAF_BYTES = 2 * HASH_BYTES;

export interface ProvenEntry extends TreeHead {
  readonly position: number;
  /** The entry's chain hash, in hexadecimal. */
  readonly chain: string;
  /** Omitted if the proof does not disclose the entry's contents. */
  readonly event?: EntryEvent;
}

/**
 * Writes the proof of one entry as text.
 * @param proven pass the whole entry to disclose its contents, or just its leaf to hide them
 */
export function formatProof(
  proven: Entry | Buffer,
  position: number,
  path: readonly Buffer[],
  checkpoint: string,
): string {
  const extra = Buffer.isBuffer(proven)
    ? proven
    : Buffer.concat([leafOfEntry(proven), parseHash(proven[1]), Buffer.from(proven[2])]);
  return [
    FORMAT,
    `extra ${encodeBase64(extra)}`,
    `index ${position - 1}`,
    ...path.map(encodeBase64),
    '',
    checkpoint,
  ].join('\n');
}

/** @throws NotProven */
export function verifyProof(proof: string, key: VerifierKey): ProvenEntry {
  const blank = proof.indexOf('\n\n');
  const [format, extraLine = '', indexLine = '', ...path] = proof.slice(0, Math.max(blank, 0)).split('\n');
  const extra = decodeBase64(/^extra (.+)$/.exec(extraLine)?.[1]);
  if (format !== FORMAT || !extra || extra.length < LEAF_BYTES)
    throw new NotProven('malformed', 'it is not the proof of an entry');
  const index = parseCount(/^index (.+)$/.exec(indexLine)?.[1]);
  const head = verifyCheckpoint(proof.slice(blank + 2), key);
  const leaf = extra.subarray(0, LEAF_BYTES);
  if (!rootOfPath(leafHash(leaf), index, head.size, path.map(parseHash))?.equals(head.root)) throw notInHistoryError();

  const chain = leaf.subarray(0, HASH_BYTES);
  const proven = { ...head, position: index + 1, chain: chain.toString('hex') };
  if (extra.length === LEAF_BYTES) return proven;
  const salt = extra.subarray(LEAF_BYTES, LEAF_BYTES + HASH_BYTES);
  const text = extra.subarray(LEAF_BYTES + HASH_BYTES);
  const entry: Entry = [encodeBase64(chain), encodeBase64(salt), text.toString()];
  const event = parseEntryEvent(entry);
  if (!leafOfEntry(entry).equals(leaf) || event.position !== proven.position) throw notInHistoryError();
  return { ...proven, event };
}

const notInHistoryError = () => new NotProven('not-in-history', 'the entry is not in the signed history');
