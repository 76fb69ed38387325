// The in-memory list of open obligations, ordered by due time.
import { commandIdOfObligation, msOf } from '#kernel';
import type { Obligation } from './process.ts';

/** An obligation, with the name of its process. */
export interface OpenObligation extends Obligation {
  readonly process: string;
}

/** An obligation, with the runner's state for it. */
export interface ToDo extends OpenObligation {
  readonly dueMs: number;
  /** The id of the obligation's command. It is the same on every replica and for every retry. */
  readonly commandId: string;
  /** The id of the command that opened the obligation, or '' if the obligation was loaded at startup. */
  readonly causedBy: string;
  /** False once the obligation is discharged. */
  open: boolean;
  /** Whether the obligation is in the heap. */
  queued: boolean;
  /**
   * Why the obligation is not being run, if it is not. 'refused': its command was refused and will be retried.
   * 'acknowledged': its command succeeded, but no event has discharged it yet.
   */
  aside: 'refused' | 'acknowledged' | undefined;
  /** How many times in a row the obligation's command has been refused. */
  refusals: number;
  reason: string;
  /** Whether the last refusal is the one that its process expects, and waits after. */
  isWaiting: boolean;
}

/**
 * The heap is compacted only when it has this many more discharged entries than open ones, so that a small heap is not
 * compacted constantly.
 */
const SLACK = 64;

const obligationIdOf = (process: string, key: string): string => `${process}\n${key}`;

const isDueEarlier = (a: ToDo, b: ToDo): boolean =>
  a.dueMs !== b.dueMs
    ? a.dueMs < b.dueMs
    : a.openedAt !== b.openedAt
      ? a.openedAt < b.openedAt
      : obligationIdOf(a.process, a.key) < obligationIdOf(b.process, b.key);

export class ToDoList {
  private readonly byId = new Map<string, ToDo>();
  /**
   * A binary heap ordered by due time. Discharged entries are dropped when they reach the top or become the majority.
   */
  private heap: ToDo[] = [];

  get size(): number {
    return this.byId.size;
  }

  /** Adds an obligation, replacing any open one with the same process and key. `dueMs` overrides when it runs. */
  open(obligation: OpenObligation, causedBy: string, dueMs = msOf(obligation.due)): ToDo {
    const { process, key, openedAt } = obligation;
    this.discharge(process, key);
    const commandId = commandIdOfObligation(process, key, openedAt);
    const todo: ToDo = {
      ...obligation,
      dueMs,
      commandId,
      causedBy,
      open: true,
      queued: false,
      aside: undefined,
      refusals: 0,
      reason: '',
      isWaiting: false,
    };
    this.byId.set(obligationIdOf(process, key), todo);
    this.push(todo);
    return todo;
  }

  discharge(process: string, key: string): ToDo | undefined {
    const id = obligationIdOf(process, key);
    const todo = this.byId.get(id);
    if (!todo) return undefined;
    this.byId.delete(id);
    todo.open = false;
    if (this.heap.length > 2 * this.byId.size + SLACK) this.compact();
    return todo;
  }

  /** The earliest open obligation that is not put aside. It may not be due yet. */
  next(): ToDo | undefined {
    for (let top = this.heap[0]; top; top = this.heap[0]) {
      if (top.open && !top.aside) return top;
      this.pop();
    }
    return undefined;
  }

  putAside(todo: ToDo, why: 'refused' | 'acknowledged'): void {
    todo.aside = why;
  }

  /** Makes an obligation that was put aside runnable again. */
  resume(todo: ToDo): void {
    if (!todo.open || !todo.aside) return;
    todo.aside = undefined;
    // It may still be in the heap, below the top.
    if (!todo.queued) this.push(todo);
  }

  all(): Iterable<ToDo> {
    return this.byId.values();
  }

  /** The obligations that can run at `now`, in no particular order. */
  *runnable(now: number, at = 0): Iterable<ToDo> {
    const todo = this.heap[at];
    if (!todo || todo.dueMs > now) return;
    if (todo.open && !todo.aside) yield todo;
    yield* this.runnable(now, 2 * at + 1);
    yield* this.runnable(now, 2 * at + 2);
  }

  private compact(): void {
    const kept = this.heap.filter((todo) => todo.open);
    this.heap = [];
    for (const todo of kept) this.push(todo);
  }

  private push(todo: ToDo): void {
    const { heap } = this;
    todo.queued = true;
    let at = heap.push(todo) - 1;
    while (at > 0) {
      const above = (at - 1) >> 1;
      const parent = heap[above];
      if (!parent || !isDueEarlier(todo, parent)) break;
      heap[at] = parent;
      at = above;
    }
    heap[at] = todo;
  }

  private pop(): void {
    const { heap } = this;
    const [top] = heap;
    if (top) top.queued = false;
    const last = heap.pop();
    if (!last || heap.length === 0) return;
    let at = 0;
    for (;;) {
      const left = 2 * at + 1;
      const right = 2 * at + 2;
      const a = heap[left];
      const b = heap[right];
      if (!a) break;
      const [child, below] = b && isDueEarlier(b, a) ? [b, right] : [a, left];
      if (!isDueEarlier(child, last)) break;
      heap[at] = child;
      at = below;
    }
    heap[at] = last;
  }
}
