// The Merkle tree over the log. It stores one root per block of rows, and recomputes the lower levels from the log.
import { LogUnavailable, type Checkpoint, type StoredRow } from '#event-log';
import { HASH_BYTES, leafHash, levelAbove, nodeHash } from '#kernel';
import { RecentlyUsed } from '#runtime';
import { leafOfRow } from './entry.ts';
import { middleOf, type Span } from './tree.ts';

/**
 * Rows per block. A proof rehashes its entry's whole block, so larger blocks slow down case files, while smaller ones
 * use more memory.
 */
export const BLOCK = 16;
/** The cache size for the inner hashes of recently used blocks. Each block takes 1 kB. */
const RECENT_BYTES = 4 * 1024 * 1024;

export interface Rows {
  readRows(after: number, limit: number): readonly StoredRow[];
  chainAt(position: number): string | undefined;
}

/** The roots of all blocks up to a position, plus the chain hash there, which identifies the log they came from. */
export interface BlockRoots extends Checkpoint {
  readonly roots: readonly Buffer[];
}

interface Block {
  /** One buffer of concatenated hashes per level, from the leaves up. */
  levels: readonly Buffer[];
  bytes: number;
}

const hashAt = (level: Buffer, index: number): Buffer => level.subarray(index * HASH_BYTES, (index + 1) * HASH_BYTES);
/** Copies a long-lived hash into its own buffer, so that it does not pin a slab of Node's shared buffer pool. */
const lasting = (hash: Buffer): Buffer => Buffer.alloc(HASH_BYTES, hash);
const sizeOf = ({ levels: [leaves] }: Block): number => (leaves?.length ?? 0) / HASH_BYTES;

export class LogTree {
  private readonly roots: Buffer[];
  /** The position and chain hash of the last row that has been hashed. */
  private seen: Checkpoint;
  private readonly above = new Map<string, Buffer>();
  private readonly recent = new RecentlyUsed<Block>(RECENT_BYTES);

  constructor({ roots, ...seen }: BlockRoots = { position: 0, chain: '', roots: [] }) {
    this.roots = [...roots];
    this.seen = seen;
  }

  /** Whether this tree was built from the given log. False if the log was replaced, or restored to an earlier point. */
  isOf(log: Rows): boolean {
    return this.seen.position === 0 || log.chainAt(this.seen.position) === this.seen.chain;
  }

  /** The number of rows in the complete blocks hashed so far. */
  get covered(): number {
    return this.roots.length * BLOCK;
  }

  blockRoots(log: Rows): BlockRoots {
    return { position: this.covered, chain: log.chainAt(this.covered) ?? '', roots: this.roots };
  }

  /** Hashes every complete block within the first `size` rows. */
  grow(log: Rows, size: number): void {
    while (this.covered + BLOCK <= size) {
      const { levels } = this.block(log, this.roots.length, BLOCK);
      this.roots.push(levels.at(-1) as Buffer);
    }
  }

  /**
   * The root of a subtree. Call `grow` first, so that the tree covers the span.
   * @throws LogUnavailable if the log is damaged
   */
  rootOf(log: Rows, span: Span): Buffer {
    const [from, to] = span;
    const width = to - from;
    const middle = middleOf(span);
    const joined = () => nodeHash(this.rootOf(log, [from, middle]), this.rootOf(log, [middle, to]));
    if (width > 1 && middle - from !== to - middle) return joined();
    if (width === BLOCK) return this.roots[from / BLOCK] as Buffer;
    if (width > BLOCK) {
      const root = this.above.get(span.join()) ?? lasting(joined());
      this.above.set(span.join(), root);
      return root;
    }
    const [number, offset] = [Math.floor(from / BLOCK), from % BLOCK];
    const { levels } = this.block(log, number, number < this.roots.length ? BLOCK : offset + width);
    return hashAt(levels[Math.log2(width)] as Buffer, offset / width);
  }

  /** Returns a block with at least `size` rows hashed, reading only the rows that are not cached yet. */
  private block(log: Rows, number: number, size: number): Block {
    const key = String(number);
    const known = this.recent.get(key);
    const had = known ? sizeOf(known) : 0;
    if (known && had >= size) return known;

    const rows = log.readRows(number * BLOCK + had, size - had);
    const last = rows.at(-1);
    if (last?.position !== number * BLOCK + size) throw damaged(number);
    const old = Array.from({ length: had }, (_, index) => hashAt(known?.levels[0] as Buffer, index));
    const levels = levelsOver([...old, ...rows.map((row) => leafHash(leafOfRow(row)))]);
    if (this.roots[number]?.equals(levels.at(-1) as Buffer) === false) throw damaged(number);
    if (last.position > this.seen.position)
      this.seen = { position: last.position, chain: Buffer.from(last.chain).toString('hex') };

    if (known) return Object.assign(known, { levels });
    const block = { levels, bytes: 2 * BLOCK * HASH_BYTES };
    this.recent.put(key, block);
    return block;
  }
}

function levelsOver(leaves: readonly Buffer[]): Buffer[] {
  const levels: Buffer[] = [Buffer.concat(leaves)];
  for (let level = leaves; level.length > 1;) {
    level = levelAbove(level);
    levels.push(level.length === 1 ? lasting(level[0] as Buffer) : Buffer.concat(level));
  }
  return levels;
}

const damaged = (block: number) =>
  new LogUnavailable(`an entry from ${block * BLOCK + 1} to ${(block + 1) * BLOCK} is missing or was altered`, 'none');
