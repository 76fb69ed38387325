// Requests that wait for their turn, in order, and are refused if it takes too long.

/** How long a request waits, in ms. Proxies commonly give up after a minute. */
const PATIENCE_MS = 30_000;

export class WaitingLine<Waiter> {
  private readonly wakers = new Map<Waiter, () => void>();
  private readonly refusal: () => Error;

  constructor(refusal: () => Error) {
    this.refusal = refusal;
  }

  /** From the front of the line to its back. */
  get waiters(): Waiter[] {
    return [...this.wakers.keys()];
  }

  /** Resolves when the waiter is woken. @throws the line's refusal */
  wait(waiter: Waiter): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.wakers.delete(waiter);
        reject(this.refusal());
      }, PATIENCE_MS);
      this.wakers.set(waiter, () => {
        clearTimeout(timer);
        resolve();
      });
    });
  }

  /** Does nothing for one that is no longer waiting. */
  wake(waiter: Waiter): void {
    this.wakers.get(waiter)?.();
    this.wakers.delete(waiter);
  }

  sendToBack(waiter: Waiter): void {
    const wake = this.wakers.get(waiter);
    this.wakers.delete(waiter);
    if (wake) this.wakers.set(waiter, wake);
  }
}
