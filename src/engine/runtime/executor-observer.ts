// Hooks through which the command executor reports metrics.
import type { ConflictKind } from '#event-log';

export type ExecutionOutcome =
  | 'accepted'
  /** The command was a resend, and was answered from the log. */
  | 'answered-again'
  | 'refused'
  /** A bug, or an unexpected failure of the log. */
  | 'failed';

export interface ExecutorObserver {
  /** Called when a command has finished. `ms` includes the time that it spent in the queue. */
  executed?(command: string, outcome: ExecutionOutcome, ms: number): void;
  /** Called when an append is durable, with the time that it took. */
  appended?(ms: number): void;
  /** The command's stream or a guarded stream changed, so the command is decided again. */
  conflicted?(kind: ConflictKind): void;
  /** An append reached the log but was void, so the command is decided again. */
  voided?(): void;
}
