// Works out which subtrees of the Merkle tree each kind of proof needs (RFC 6962, section 2.1). Leaves are counted from
// 0, so a leaf's index is its log position minus 1.
import { nodeHash } from '#kernel';
import type { TreeHead } from './checkpoint.ts';

/** A range of leaves in the Merkle tree. `from` is included and `to` is not. */
export type Span = readonly [from: number, to: number];

/**
 * Where a span of two or more leaves splits. The left part's size is the largest power of two below the span's size.
 */
export function splitPointOf([from, to]: Span): number {
  let left = 1;
  while (left * 2 < to - from) left *= 2;
  return from + left;
}

/** The subtrees that prove one leaf, from its sibling upwards. */
export function inclusionSpans(index: number, size: number): Span[] {
  const spans: Span[] = [];
  for (let [from, to] = [0, size]; to - from > 1;) {
    const middle = splitPointOf([from, to]);
    spans.unshift(index < middle ? [middle, to] : [from, middle]);
    [from, to] = index < middle ? [from, middle] : [middle, to];
  }
  return spans;
}

/** The subtrees that prove that a tree of `size` leaves begins with the tree of `earlier` leaves, where 0 < earlier ≤ size. */
export function consistencySpans(earlier: number, size: number): Span[] {
  const spans: Span[] = [];
  let from = 0;
  let to = size;
  while (to !== earlier) {
    const middle = splitPointOf([from, to]);
    spans.unshift(earlier <= middle ? [middle, to] : [from, middle]);
    [from, to] = earlier <= middle ? [from, middle] : [middle, to];
  }
  // Omit a subtree that starts at 0. It is the earlier tree itself, whose root the verifier already has.
  return from === 0 ? spans : [[from, to], ...spans];
}

/**
 * The largest subtrees that contain none of these leaves, from left to right. `indexes` must be ascending and below
 * `size`.
 */
export function* undisclosedSpans(indexes: readonly number[], size: number): Generator<Span> {
  let next = 0;
  function* undisclosedSpansIn([from, to]: Span): Generator<Span> {
    if ((indexes[next] ?? size) >= to) yield [from, to];
    else if (to - from === 1) next += 1;
    else {
      const middle = splitPointOf([from, to]);
      yield* undisclosedSpansIn([from, middle]);
      yield* undisclosedSpansIn([middle, to]);
    }
  }
  yield* undisclosedSpansIn([0, size]);
}

/** A tree of which only some subtrees are known. */
export class PartialTree {
  private readonly roots = new Map<string, Buffer>();

  set(span: Span, root: Buffer): void {
    this.roots.set(span.join(), root);
  }

  /** Returns undefined unless the span consists entirely of known subtrees. */
  rootOf(span: Span): Buffer | undefined {
    const [from, to] = span;
    const known = this.roots.get(span.join());
    if (known || to - from <= 1) return known;
    const middle = splitPointOf(span);
    const left = this.rootOf([from, middle]);
    const right = left && this.rootOf([middle, to]);
    if (!left || !right) return undefined;
    const root = nodeHash(left, right);
    this.set(span, root);
    return root;
  }
}

/** Whether the proof shows that `later` only added leaves to `earlier`. */
export function isConsistent(earlier: TreeHead, later: TreeHead, proof: readonly Buffer[]): boolean {
  if (earlier.size < 1 || earlier.size > later.size) return false;
  const spans = consistencySpans(earlier.size, later.size);
  if (spans.length !== proof.length) return false;
  const tree = new PartialTree();
  if (spans[0]?.[1] !== earlier.size) tree.set([0, earlier.size], earlier.root);
  spans.forEach((span, at) => tree.set(span, proof[at] as Buffer));
  return [earlier, later].every(({ size, root }) => tree.rootOf([0, size])?.equals(root));
}
