// Merkle trees, as defined in RFC 6962, section 2.1. They are used to seal a vote's roll, and to prove that an event is
// in the log.
import { hash } from 'node:crypto';

const LEAF = Buffer.of(0);
const NODE = Buffer.of(1);

export const HASH_BYTES = 32;

/** Converting through a string allocates the result from Node's shared buffer pool, which is twice as fast. */
export const sha256 = (...parts: readonly Uint8Array[]): Buffer =>
  Buffer.from(hash('sha256', Buffer.concat(parts), 'binary'), 'binary');

export const leafHash = (...leaf: readonly Uint8Array[]): Buffer => sha256(LEAF, ...leaf);

export const nodeHash = (left: Uint8Array, right: Uint8Array): Buffer => sha256(NODE, left, right);

/**
 * Computes the next level of the tree by hashing pairs of neighbours. An odd node at the end moves up unchanged. This
 * gives the same tree as the RFC's recursive definition.
 */
export function levelAbove(level: readonly Buffer[]): Buffer[] {
  const next: Buffer[] = [];
  for (let i = 0; i < level.length; i += 2) {
    const left = level[i] as Buffer;
    const right = level[i + 1];
    next.push(right ? nodeHash(left, right) : left);
  }
  return next;
}

/** The Merkle root of a list of leaf hashes. For an empty list it is the SHA-256 of no bytes. */
export function merkleRoot(leaves: readonly Buffer[]): Buffer {
  let level = leaves;
  while (level.length > 1) level = levelAbove(level);
  return level[0] ?? sha256();
}

/**
 * Computes the root from a leaf and its inclusion path (RFC 9162, section 2.1.3.2). Returns undefined if the path does
 * not fit a tree of this size.
 */
export function rootOfPath(leaf: Buffer, index: number, size: number, path: readonly Buffer[]): Buffer | undefined {
  if (index >= size) return undefined;
  let root = leaf;
  let at = index;
  let last = size - 1;
  const moveUpOneLevel = () => ([at, last] = [Math.floor(at / 2), Math.floor(last / 2)]);
  for (const sibling of path) {
    if (last === 0) return undefined;
    if (at % 2 === 1 || at === last) {
      root = nodeHash(sibling, root);
      while (at % 2 === 0) moveUpOneLevel();
    } else root = nodeHash(root, sibling);
    moveUpOneLevel();
  }
  return last === 0 ? root : undefined;
}
