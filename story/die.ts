// Random numbers that are the same in every run (mulberry32).

export class Die {
  private seed: number;

  constructor(seed: number) {
    this.seed = seed;
  }

  /** A whole number from 0 to below n. */
  roll(n: number): number {
    this.seed = (this.seed + 0x6d2b79f5) | 0;
    let t = Math.imul(this.seed ^ (this.seed >>> 15), 1 | this.seed);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) % n;
  }

  pick<T>(from: readonly T[]): T {
    if (from.length === 0) throw new Error('there is nothing to pick from');
    return from[this.roll(from.length)] as T;
  }

  /** Within a fifth of `usual`, in steps of `step`. */
  about(usual: number, step: number): number {
    return Math.round((usual * (80 + this.roll(41))) / 100 / step) * step;
  }
}
