// One event on its way to a host's handlers and sagas: the work that it causes, and when that is done.
import { setTimeout as sleep } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import { Refused } from '#engine/http/opening';
import { errorMessageOf } from '#kernel';

/** How long the next event waits for a handler, in ms. */
const MAX_WAIT = 30_000;
const RETRY_AFTER = 1_000;

export const hostLogger = new Logger('Biolithic');

export interface BusEvent {
  readonly position: number;
}

/** Such as a clock in doubt, a log out of reach, or a view that is being built. */
const isUnavailable = (error: unknown): error is Refused => error instanceof Refused && error.getStatus() === 503;

export class Delivery {
  private readonly work: Promise<unknown>[] = [];
  private readonly waitingForService = new Set<object>();

  constructor(
    private readonly event: BusEvent,
    private readonly stopping: AbortSignal,
  ) {}

  /** Starts a handler or a saga's command at once. While the service is unavailable, it tries again. */
  run<T>(name: string, call: () => T): Promise<Awaited<T>> {
    const result = this.retry(name, call);
    this.work.push(result.catch((error: unknown) => this.report(name, error)));
    return result;
  }

  /** Nest logs a handler's error too, with its stack, but does not say which event caused it. */
  report(name: string, error: unknown): void {
    hostLogger.error(`${name} failed on ${this.describe()}: ${errorMessageOf(error)}`);
  }

  /** @returns false if the application is stopping with work left, so that the event must come again */
  async finish(): Promise<boolean> {
    if (this.work.length === 0) return true;
    while (!(await this.isDoneWithin(MAX_WAIT))) {
      if (this.stopping.aborted) return false;
      if (this.waitingForService.size > 0) continue;
      hostLogger.warn(
        `A handler of ${this.describe()} is still at work after ${MAX_WAIT / 1000} s. The next event goes ahead.`,
      );
      return true;
    }
    return this.waitingForService.size === 0;
  }

  private async retry<T>(name: string, call: () => T): Promise<Awaited<T>> {
    for (;;) {
      try {
        const result = await call();
        this.waitingForService.delete(call);
        return result;
      } catch (error) {
        if (!isUnavailable(error)) {
          this.waitingForService.delete(call);
          throw error;
        }
        if (!this.waitingForService.has(call)) hostLogger.warn(`${name} waits on ${this.describe()}: ${error.message}`);
        this.waitingForService.add(call);
        await sleep(RETRY_AFTER);
        if (this.stopping.aborted) throw error;
      }
    }
  }

  private async isDoneWithin(ms: number): Promise<boolean> {
    const { promise: late, resolve } = Promise.withResolvers<false>();
    const timer = setTimeout(resolve, ms, false);
    const isDone = await Promise.race([Promise.all(this.work).then(() => true), late]);
    clearTimeout(timer);
    return isDone;
  }

  private describe(): string {
    return `${this.event.constructor.name} at position ${this.event.position}`;
  }
}
