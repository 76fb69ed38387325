// Tells listeners how appends turn out. A log can fail them while its status is still fine.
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

  /** Conflicts and other refusals are no failures of the log. */
  readonly failed = (error: unknown): void => {
    if (error instanceof LogUnavailable) for (const told of this.listeners) told(error);
  };
}
