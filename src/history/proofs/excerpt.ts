// An excerpt: some entries of a log, with the hashes that tie them all to one signed checkpoint.
import { leafHash } from '#kernel';
import { openCheckpoint, type TreeHead } from './checkpoint.ts';
import { hashIn } from './encoding.ts';
import { eventIn, isEntry, leafOfEntry, type Entry, type EntryEvent } from './entry.ts';
import { proofText } from './entry-proof.ts';
import { NotProven } from './not-proven.ts';
import type { VerifierKey } from './note.ts';
import { hiddenSpans, inclusionSpans, PartialTree, type Span } from './tree.ts';

/** Plain JSON. */
export interface Excerpt {
  readonly checkpoint: string;
  /** In log order. */
  readonly entries: readonly Entry[];
  /** Roots of the largest subtrees with no entry shown, from left to right, in base64. */
  readonly hashes: readonly string[];
}

export interface ProvenExcerpt extends TreeHead {
  /** In log order. */
  readonly events: readonly EntryEvent[];
  /** The root that the log had when it ended with a shown entry; undefined for other positions. */
  rootAt(position: number): Buffer | undefined;
  /** The chain hash of a shown entry, in hexadecimal; undefined for other positions. */
  chainAt(position: number): string | undefined;
  /** The `.tlog-proof` of a shown entry; undefined for other positions. */
  proofOf(position: number): string | undefined;
}

/** Checks the form, the signature and the root of what claims to be an excerpt. @throws NotProven */
export function openExcerpt(claimed: Partial<Record<keyof Excerpt, unknown>>, key: VerifierKey): ProvenExcerpt {
  const { checkpoint, entries, hashes } = claimed;
  if (typeof checkpoint !== 'string' || !Array.isArray(hashes) || !Array.isArray(entries) || !entries.every(isEntry))
    throw new NotProven('malformed', 'the checkpoint, the entries or the hashes are missing');
  const { size, root } = openCheckpoint(checkpoint, key);
  const events = entries.map(eventIn);
  const indexes = events.map(({ position }) => position - 1);
  if (indexes.some((index, at) => index >= (indexes[at + 1] ?? size)))
    throw new NotProven('not-in-history', 'the entries are out of order, or later than the checkpoint');

  const tree = new PartialTree();
  indexes.forEach((index, at) => tree.set([index, index + 1], leafHash(leafOfEntry(entries[at] as Entry))));
  let used = 0;
  for (const span of hiddenSpans(indexes, size)) {
    if (used === hashes.length) throw notInHistory();
    tree.set(span, hashIn(hashes[used++]));
  }
  if (used < hashes.length || !tree.rootOf([0, size])?.equals(root)) throw notInHistory();

  const shown = new Map(events.map(({ position }, at) => [position, entries[at] as Entry]));
  // Every subtree beside or to the left of a shown leaf is made up of known ones.
  const rootOf = (span: Span) => tree.rootOf(span) as Buffer;
  return {
    size,
    root,
    events,
    rootAt: (position) => (shown.has(position) ? rootOf([0, position]) : undefined),
    chainAt(position) {
      const entry = shown.get(position);
      return entry && hashIn(entry[0]).toString('hex');
    },
    proofOf(position) {
      const entry = shown.get(position);
      return entry && proofText(entry, position, inclusionSpans(position - 1, size).map(rootOf), checkpoint);
    },
  };
}

const notInHistory = () => new NotProven('not-in-history', 'the entries are not those of the signed history');
