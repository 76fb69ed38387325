// Waits for conditions on the local copy, and checks them again whenever the copy advances.
import type { Clock } from '#kernel';

export class Progress {
  private readonly clock: Clock;
  private readonly waiting = new Set<() => void>();
  private over = false;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /**
   * Resolves to true once the condition holds, or to false at the monotonic deadline `until` or when following stops.
   */
  waitUntil(condition: () => boolean, until: number): Promise<boolean> {
    if (condition()) return Promise.resolve(true);
    if (this.over) return Promise.resolve(false);
    return new Promise((resolve) => {
      const finish = (held: boolean): void => {
        clearTimeout(timer);
        this.waiting.delete(recheck);
        resolve(held);
      };
      const recheck = (): void => {
        if (condition()) finish(true);
        else if (this.over) finish(false);
      };
      const timer = setTimeout(() => finish(condition()), Math.max(0, until - this.clock.monotonic()));
      this.waiting.add(recheck);
    });
  }

  /** Call this when the local copy has advanced. */
  notifyAdvanced(): void {
    for (const look of this.waiting) look();
  }

  /** Call this when following has stopped for good. */
  end(): void {
    this.over = true;
    this.notifyAdvanced();
  }
}
