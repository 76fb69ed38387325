// The tree over a log. It keeps one root for each block of rows, and recomputes what lies below from the log.
import { LogUnavailable, type Checkpoint, type StoredRow } from '#event-log';
import { HASH_BYTES, leafHash, levelAbove, nodeHash } from '#kernel';
import { RecentlyUsed } from '#runtime';
import { leafOfRow } from './entry.ts';
import { middleOf, type Span } from './tree.ts';

/** A proof hashes its entry's whole block again, so larger blocks slow down case files. Smaller ones take more memory. */
export const BLOCK = 16;
/** Memory for the hashes inside recently used blocks, of 1 kB each. */
const RECENT_BYTES = 4 * 1024 * 1024;

export interface Rows {
  readRows(after: number, limit: number): readonly StoredRow[];
  chainAt(position: number): string | undefined;
}

/** The roots of all blocks up to a position, and the chain hash there, which says whose history they are. */
export interface BlockRoots extends Checkpoint {
  readonly roots: readonly Buffer[];
}

interface Block {
  /** Each level's hashes in a row, from the leaves up. */
  levels: readonly Buffer[];
  bytes: number;
}

const hashAt = (level: Buffer, index: number): Buffer => level.subarray(index * HASH_BYTES, (index + 1) * HASH_BYTES);
/** A hash that is kept for good must not hold on to a slab of the shared buffer pool. */
const lasting = (hash: Buffer): Buffer => Buffer.alloc(HASH_BYTES, hash);
const sizeOf = ({ levels: [leaves] }: Block): number => (leaves?.length ?? 0) / HASH_BYTES;

export class LogTree {
  private readonly roots: Buffer[];
  /** The furthest row that anything here was computed from. */
  private seen: Checkpoint;
  private readonly above = new Map<string, Buffer>();
  private readonly recent = new RecentlyUsed<Block>(RECENT_BYTES);

  constructor({ roots, ...seen }: BlockRoots = { position: 0, chain: '', roots: [] }) {
    this.roots = [...roots];
    this.seen = seen;
  }

  /** False for a log that was replaced, or restored to an earlier point. */
  isOf(log: Rows): boolean {
    return this.seen.position === 0 || log.chainAt(this.seen.position) === this.seen.chain;
  }

  /** Rows in whole blocks so far. */
  get covered(): number {
    return this.roots.length * BLOCK;
  }

  blockRoots(log: Rows): BlockRoots {
    return { position: this.covered, chain: log.chainAt(this.covered) ?? '', roots: this.roots };
  }

  /** Takes in every whole block among the first `size` rows. */
  grow(log: Rows, size: number): void {
    while (this.covered + BLOCK <= size) {
      const { levels } = this.block(log, this.roots.length, BLOCK);
      this.roots.push(levels.at(-1) as Buffer);
    }
  }

  /** The root of a subtree, once the tree has grown that far. @throws LogUnavailable the log is damaged */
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

  /** A block with at least `size` of its rows. Only rows that are new to it are read. */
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
