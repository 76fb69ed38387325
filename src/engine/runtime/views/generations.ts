// A cache with two generations. An entry that goes unused for a whole generation is evicted.

export class Generations<K, V> {
  private young = new Map<K, V>();
  private old = new Map<K, V>();

  /** Entries in the young generation. */
  get size(): number {
    return this.young.size;
  }

  get(key: K): V | undefined {
    const young = this.young.get(key);
    if (young !== undefined || this.old.size === 0) return young;
    const old = this.old.get(key);
    if (old !== undefined) {
      this.old.delete(key);
      this.young.set(key, old);
    }
    return old;
  }

  set(key: K, value: V): void {
    this.young.set(key, value);
  }

  delete(key: K): void {
    this.young.delete(key);
    this.old.delete(key);
  }

  clear(): void {
    this.young.clear();
    this.old.clear();
  }

  /** Starts a new generation, and returns the evicted entries. */
  retire(): Iterable<V> {
    const retired = this.old;
    this.old = this.young;
    this.young = new Map();
    return retired.values();
  }

  *values(): Iterable<V> {
    yield* this.old.values();
    yield* this.young.values();
  }
}
