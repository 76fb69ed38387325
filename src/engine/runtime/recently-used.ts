// A cache with a size limit in bytes. It evicts roughly the least recently used entries, a generation at a time.

export interface Sized {
  /** The estimated size when the entry was added or last resized. */
  bytes: number;
}

/**
 * The cache has two generations. An entry that is used moves to the young one. When the young generation fills half the
 * limit, it becomes the old one, and the previous old one is dropped.
 * A hit therefore costs one lookup, whereas exact LRU order would rewrite the map on every hit.
 */
export class RecentlyUsed<E extends Sized> {
  private readonly half: number;
  private young = new Map<string, E>();
  private old = new Map<string, E>();
  private youngBytes = 0;
  private oldBytes = 0;

  constructor(limit: number) {
    this.half = limit / 2;
  }

  get bytes(): number {
    return this.youngBytes + this.oldBytes;
  }

  get(key: string): E | undefined {
    const young = this.young.get(key);
    if (young) return young;
    const old = this.old.get(key);
    if (!old) return undefined;
    this.old.delete(key);
    this.oldBytes -= old.bytes;
    this.put(key, old);
    return old;
  }

  /** Adds an entry. The key must not be in the cache already. */
  put(key: string, entry: E): void {
    this.young.set(key, entry);
    this.youngBytes += entry.bytes;
    this.rotateIfFull();
  }

  /** Updates the size of an entry that was just read or added. */
  resize(key: string, entry: E, bytes: number): void {
    // The generations may have rotated since, so the entry may now be old or evicted.
    if (this.young.get(key) === entry) this.youngBytes += bytes - entry.bytes;
    else if (this.old.get(key) === entry) this.oldBytes += bytes - entry.bytes;
    entry.bytes = bytes;
    this.rotateIfFull();
  }

  private rotateIfFull(): void {
    if (this.youngBytes > this.half) {
      this.old = this.young;
      this.oldBytes = this.youngBytes;
      this.young = new Map();
      this.youngBytes = 0;
    }
    // A single entry can exceed the whole limit.
    if (this.bytes > 2 * this.half) {
      this.old = new Map();
      this.oldBytes = 0;
    }
  }
}
