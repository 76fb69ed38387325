// Projects events into one view file. Live views and rebuilds share it, and differ only in when rows are written.
import type { DatabaseSync } from 'node:sqlite';
import { errorMessageOf, type Event, type EventCatalogue, type Recorded } from '#kernel';
import type { View } from '../view.ts';
import { FactRowsWriter } from './fact-rows.ts';
import { FOREVER } from './history-tree.ts';
import type { TableLayout } from './layout.ts';
import { ListValues } from './list-values.ts';
import { TemporalRowsWriter } from './temporal-rows.ts';
import { FORMAT_NOTICED } from '../recorded.ts';

type Handler = (event: Recorded<Event>, rows: object, catalogue: EventCatalogue) => void;

/** `project` threw, which is a bug in the view. The view stops just before that event. */
export class ProjectionFailed extends Error {
  readonly view: string;
  readonly position: number;

  constructor(view: View, event: Recorded<Event>, cause: unknown) {
    super(`view ${view.name} cannot project ${event.type} at ${event.position}: ${errorMessageOf(cause)}`, { cause });
    this.name = 'ProjectionFailed';
    this.view = view.name;
    this.position = event.position;
  }
}

export class ViewWriter {
  private readonly view: View;
  private readonly values: ListValues;
  private readonly tables: readonly (TemporalRowsWriter | FactRowsWriter)[];
  private readonly rows: Record<string, TemporalRowsWriter | FactRowsWriter>;
  private readonly handlers: ReadonlyMap<string, Handler>;
  private readonly every: Handler | undefined;
  private readonly place = { position: 0 };

  /** `indexed` is true for a live file. It is false for an empty file that is being rebuilt and has no indexes yet. */
  constructor(view: View, layout: readonly TableLayout[], db: DatabaseSync, indexed: boolean) {
    this.view = view;
    this.values = new ListValues(db, indexed);
    this.rows = {};
    for (const table of layout) {
      this.rows[table.name] =
        table.kind === 'facts'
          ? new FactRowsWriter(db, table, this.values, this.place)
          : new TemporalRowsWriter(db, table, this.values, this.place, indexed);
    }
    this.tables = Object.values(this.rows);
    const handlers = new Map(Object.entries(view.project) as [string, Handler][]);
    this.every = handlers.get('*');
    handlers.delete('*');
    this.handlers = handlers;
  }

  /** The approximate size of the recently used rows in memory, in kilobytes. */
  get weight(): number {
    return this.tables.reduce((sum, table) => sum + table.weight, this.values.weight);
  }

  /** Whether the view handles this event type. */
  handles(type: string): boolean {
    return this.every !== undefined || this.handlers.has(type);
  }

  /** @throws ProjectionFailed */
  apply(event: Recorded<Event>, catalogue: EventCatalogue): void {
    const handler = this.handlers.get(event.type);
    if (!handler && !this.every) return;
    if (event.position >= FOREVER) throw new RangeError(`views hold positions below ${FOREVER}`);
    this.place.position = event.position;
    try {
      if (event.type !== FORMAT_NOTICED) this.every?.(event, this.rows, catalogue);
      handler?.(event, this.rows, catalogue);
    } catch (error) {
      // The driver's errors (full disk, I/O) are not the view's fault.
      if (isSqliteError(error)) throw error;
      throw new ProjectionFailed(this.view, event, error);
    }
  }

  /** @throws ProjectionFailed */
  applyAll(events: readonly Recorded<Event>[], catalogue: EventCatalogue): void {
    const { guard = (projectPage) => projectPage() } = this.view;
    guard(() => {
      for (const event of events) this.apply(event, catalogue);
    });
  }

  /** Writes all pending changes in the open transaction. */
  flush(): void {
    this.values.flush();
    for (const table of this.tables) table.flush();
  }

  /** Evicts the rows that have not been used recently. */
  retire(): void {
    this.values.retire();
    for (const table of this.tables) table.retire();
  }

  /** Discards the caches and unwritten changes after a rollback. */
  reload(): void {
    this.values.reload();
    for (const table of this.tables) table.reload();
  }
}

/**
 * Whether an error came from SQLite. It checks the code instead of using `instanceof`, because errors from built-in
 * modules may belong to another realm.
 */
export const isSqliteError = (error: unknown): error is Error & { errcode: number } =>
  typeof error === 'object' && error !== null && 'code' in error && error.code === 'ERR_SQLITE_ERROR';
