// Answers that stay the same: what was asked last is kept, the oldest forgotten.

export class Remembered<V> {
  private readonly known = new Map<string, V>();
  private readonly most: number;

  constructor(most: number) {
    this.most = most;
  }

  /** What is known by that name, or is found out now. */
  get(name: string, find: () => V): V {
    const before = this.known.get(name);
    if (before !== undefined) return before;
    const found = find();
    const [oldest] = this.known.keys();
    if (this.known.size >= this.most && oldest !== undefined) this.known.delete(oldest);
    this.known.set(name, found);
    return found;
  }
}
