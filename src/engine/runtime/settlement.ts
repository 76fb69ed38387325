// Lets a caller wait until the due obligations up to a log position have run, including any that they open in turn.
import type { ToDo } from './to-do-list.ts';

/** One caller's wait for the obligations opened at or before a position, and for their follow-ups. */
export class Settlement {
  readonly done: Promise<void>;
  private readonly resolve: () => void;
  private readonly position: number;
  /** The wait also covers obligations opened by these commands. */
  private readonly commands = new Set<string>();
  /** The wait cannot end until the log has been followed to this position. */
  private followTo: number;

  constructor(position: number) {
    this.position = position;
    this.followTo = position;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.done = promise;
    this.resolve = resolve;
  }

  isWaitingFor(todo: ToDo): boolean {
    return todo.openedAt <= this.position || this.commands.has(todo.causedBy);
  }

  noteOpened(todo: ToDo): void {
    if (this.isWaitingFor(todo)) this.commands.add(todo.commandId);
  }

  /**
   * Extends the wait to any obligations that the discharging command opens.
   * @param by the id of that command
   * @param lastPosition returns the position of that command's last event
   */
  noteDischarged(todo: ToDo, by: string, lastPosition: () => number): void {
    if (!this.isWaitingFor(todo)) return;
    this.commands.add(by);
    this.followTo = Math.max(this.followTo, lastPosition());
  }

  /** Ends the wait once the log has been followed far enough and none of the awaited obligations can run. */
  resolveIfDone(followed: number, runnable: Iterable<ToDo>): void {
    if (followed < this.followTo) return;
    for (const todo of runnable) if (this.isWaitingFor(todo)) return;
    this.resolve();
  }
}
