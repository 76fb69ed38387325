// An excerpt: some entries of a log, with the hashes that tie them all to one signed checkpoint.
import { leafHash } from '#kernel';
import { verifyCheckpoint, type TreeHead } from './checkpoint.ts';
import { parseHash } from './encoding.ts';
import { parseEntryEvent, isEntry, leafOfEntry, type Entry, type EntryEvent } from './entry.ts';
import { formatProof } from './entry-proof.ts';
import { NotProven } from './not-proven.ts';
import type { VerifierKey } from './note.ts';
import { undisclosedSpans, inclusionSpans, PartialTree, type Span } from './tree.ts';

/** An excerpt as it is serialised to JSON. */
export interface Excerpt {
  readonly checkpoint: string;
  /** The disclosed entries, in log order. */
  readonly entries: readonly Entry[];
  /** The roots of the largest subtrees that contain no disclosed entry, from left to right, in base64. */
  readonly hashes: readonly string[];
}

export interface ProvenExcerpt extends TreeHead {
  /** The events of the disclosed entries, in log order. */
  readonly events: readonly EntryEvent[];
  /** The Merkle root of the log up to and including a disclosed entry. Undefined for other positions. */
  rootAt(position: number): Buffer | undefined;
  /** The chain hash of a disclosed entry, in hexadecimal. Undefined for other positions. */
  chainAt(position: number): string | undefined;
  /** The `.tlog-proof` of a disclosed entry. Undefined for other positions. */
  proofOf(position: number): string | undefined;
}

/**
 * Verifies an untrusted excerpt's format, signature and Merkle root.
 * @throws NotProven
 */
export function verifyExcerpt(claimed: Partial<Record<keyof Excerpt, unknown>>, key: VerifierKey): ProvenExcerpt {
  const { checkpoint, entries, hashes } = claimed;
  if (typeof checkpoint !== 'string' || !Array.isArray(hashes) || !Array.isArray(entries) || !entries.every(isEntry))
    throw new NotProven('malformed', 'the checkpoint, the entries or the hashes are missing');
  const { size, root } = verifyCheckpoint(checkpoint, key);
  const disclosed = entries.map((entry) => ({ entry, event: parseEntryEvent(entry) }));
  const events = disclosed.map(({ event }) => event);
  const indexes = events.map(({ position }) => position - 1);
  if (indexes.some((index, at) => index >= (indexes[at + 1] ?? size)))
    throw new NotProven('not-in-history', 'the entries are out of order, or later than the checkpoint');

  const tree = new PartialTree();
  const shown = new Map(disclosed.map(({ entry, event }) => [event.position, entry]));
  for (const [position, entry] of shown) tree.set([position - 1, position], leafHash(leafOfEntry(entry)));
  let used = 0;
  for (const span of undisclosedSpans(indexes, size)) {
    if (used === hashes.length) throw notInHistoryError();
    tree.set(span, parseHash(hashes[used++]));
  }
  if (used < hashes.length || !tree.rootOf([0, size])?.equals(root)) throw notInHistoryError();

  // The cast is safe. This is only called for subtrees beside or before a disclosed entry, and the excerpt's hashes
  // cover all of those.
  const rootOf = (span: Span) => tree.rootOf(span) as Buffer;
  return {
    size,
    root,
    events,
    rootAt: (position) => (shown.has(position) ? rootOf([0, position]) : undefined),
    chainAt(position) {
      const entry = shown.get(position);
      return entry && parseHash(entry[0]).toString('hex');
    },
    proofOf(position) {
      const entry = shown.get(position);
      return entry && formatProof(entry, position, inclusionSpans(position - 1, size).map(rootOf), checkpoint);
    },
  };
}

const notInHistoryError = () => new NotProven('not-in-history', 'the entries are not those of the signed history');
