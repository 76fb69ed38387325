// Reports the outcome of appends to listeners. Appends can fail while the log's status is still ok.
import { LogUnavailable } from './errors.ts';
import type { OutcomeListener } from './event-log.ts';

export class Outcomes {
  private readonly listeners: OutcomeListener[] = [];

  listen(told: OutcomeListener): void {
    this.listeners.push(told);
  }

  readonly succeeded = (): void => {
    for (const told of this.listeners) told();
  };

  /** Only LogUnavailable counts. Conflicts and other refusals are not failures of the log. */
  readonly failed = (error: unknown): void => {
    if (error instanceof LogUnavailable) for (const told of this.listeners) told(error);
  };
}
