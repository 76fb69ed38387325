// Batches new events for the projection. A commit costs far more than projecting an event, so events are collected
// briefly unless a reader is waiting.

const GATHER_MS = 100;

export class Pace {
  private readonly project: (head: number) => void;
  private head = 0;
  private readers = 0;
  private timer: NodeJS.Timeout | undefined;

  constructor(project: (head: number) => void) {
    this.project = project;
  }

  noteNewHead(head: number): void {
    this.head = head;
    if (this.readers > 0) this.projectNow();
    else this.timer ??= setTimeout(() => this.projectNow(), GATHER_MS).unref();
  }

  /** Turns batching off until `wait` settles. */
  async withoutBatching<T>(wait: Promise<T>): Promise<T> {
    this.readers += 1;
    this.projectNow();
    try {
      return await wait;
    } finally {
      this.readers -= 1;
    }
  }

  private projectNow(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.project(this.head);
  }
}
