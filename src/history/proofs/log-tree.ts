// The Merkle tree over the log. It stores one root per block of rows, and recomputes the lower levels from the log.
import { LRUCache } from 'lru-cache';
import { LogUnavailable, type Checkpoint, type StoredRow } from '#event-log';
import { HASH_BYTES, leafHash, levelAbove, nodeHash } from '#kernel';
import { leafOfRow } from './entry.ts';
import { splitPointOf, type Span } from './tree.ts';

/**
 * Rows per block. A proof rehashes its entry's whole block, so larger blocks slow down case files, while smaller ones
 * use more memory.
 */
export const ROWS_PER_BLOCK = 16;
/** How many recently used blocks keep their inner hashes. Each takes 1 kB. */
const RECENT_BLOCKS = 4_096;

export interface Rows {
  readRows(after: number, limit: number): readonly StoredRow[];
  chainAt(position: number): string | undefined;
}

/**
 * The Merkle roots of all blocks up to a log position. The chain hash at that position identifies the log that they
 * came from.
 */
export interface BlockRoots extends Checkpoint {
  readonly roots: readonly Buffer[];
}

interface Block {
  /** One buffer of concatenated hashes per level, from the leaves up. */
  readonly levels: readonly Buffer[];
}

const hashAt = (level: Buffer, index: number): Buffer => level.subarray(index * HASH_BYTES, (index + 1) * HASH_BYTES);
/**
 * Copies a hash that we keep for a long time into its own buffer. A slice of Node's shared buffer pool would stop the
 * whole pool chunk from being freed.
 */
const unpooledCopy = (hash: Buffer): Buffer => Buffer.alloc(HASH_BYTES, hash);
const countHashedRows = ({ levels: [leaves] }: Block): number => (leaves?.length ?? 0) / HASH_BYTES;

export class LogTree {
  private readonly roots: Buffer[];
  /** The position and chain hash of the last row that has been hashed. */
  private seen: Checkpoint;
  private readonly above = new Map<string, Buffer>();
  private readonly recent = new LRUCache<number, Block>({ max: RECENT_BLOCKS });

  constructor({ roots, ...seen }: BlockRoots = { position: 0, chain: '', roots: [] }) {
    this.roots = [...roots];
    this.seen = seen;
  }

  /** Whether this tree was built from the given log. False if the log was replaced, or restored to an earlier point. */
  wasBuiltFrom(log: Rows): boolean {
    return this.seen.position === 0 || log.chainAt(this.seen.position) === this.seen.chain;
  }

  /** The number of rows in the complete blocks hashed so far. */
  get covered(): number {
    return this.roots.length * ROWS_PER_BLOCK;
  }

  blockRoots(log: Rows): BlockRoots {
    return { position: this.covered, chain: log.chainAt(this.covered) ?? '', roots: this.roots };
  }

  /** Hashes every complete block within the first `size` rows. */
  hashBlocksUpTo(log: Rows, size: number): void {
    while (this.covered + ROWS_PER_BLOCK <= size) {
      const { levels } = this.loadBlock(log, this.roots.length, ROWS_PER_BLOCK);
      this.roots.push(levels.at(-1) as Buffer);
    }
  }

  /**
   * The Merkle root of a range of rows. Call `hashBlocksUpTo` first, so that the tree covers that range.
   * @throws LogUnavailable if the log is damaged
   */
  rootOf(log: Rows, span: Span): Buffer {
    const [from, to] = span;
    const width = to - from;
    const middle = splitPointOf(span);
    const hashBothHalves = () => nodeHash(this.rootOf(log, [from, middle]), this.rootOf(log, [middle, to]));
    if (width > 1 && middle - from !== to - middle) return hashBothHalves();
    if (width === ROWS_PER_BLOCK) return this.roots[from / ROWS_PER_BLOCK] as Buffer;
    if (width > ROWS_PER_BLOCK) {
      const root = this.above.get(span.join()) ?? unpooledCopy(hashBothHalves());
      this.above.set(span.join(), root);
      return root;
    }
    const number = Math.floor(from / ROWS_PER_BLOCK);
    const offset = from % ROWS_PER_BLOCK;
    const { levels } = this.loadBlock(log, number, number < this.roots.length ? ROWS_PER_BLOCK : offset + width);
    return hashAt(levels[Math.log2(width)] as Buffer, offset / width);
  }

  /** Returns a block with at least `size` rows hashed, reading only the rows that are not cached yet. */
  private loadBlock(log: Rows, number: number, size: number): Block {
    const known = this.recent.get(number);
    const had = known ? countHashedRows(known) : 0;
    if (known && had >= size) return known;

    const rows = log.readRows(number * ROWS_PER_BLOCK + had, size - had);
    const last = rows.at(-1);
    if (last?.position !== number * ROWS_PER_BLOCK + size) throw damagedBlockError(number);
    const old = Array.from({ length: had }, (_, index) => hashAt(known?.levels[0] as Buffer, index));
    const levels = buildLevels([...old, ...rows.map((row) => leafHash(leafOfRow(row)))]);
    if (this.roots[number]?.equals(levels.at(-1) as Buffer) === false) throw damagedBlockError(number);
    if (last.position > this.seen.position)
      this.seen = { position: last.position, chain: Buffer.from(last.chain).toString('hex') };

    this.recent.set(number, { levels });
    return { levels };
  }
}

function buildLevels(leaves: readonly Buffer[]): Buffer[] {
  const levels: Buffer[] = [Buffer.concat(leaves)];
  for (let level = leaves; level.length > 1;) {
    level = levelAbove(level);
    levels.push(level.length === 1 ? unpooledCopy(level[0] as Buffer) : Buffer.concat(level));
  }
  return levels;
}

const damagedBlockError = (block: number) =>
  new LogUnavailable(
    `an entry from ${block * ROWS_PER_BLOCK + 1} to ${(block + 1) * ROWS_PER_BLOCK} is missing or was altered`,
    'none',
  );
