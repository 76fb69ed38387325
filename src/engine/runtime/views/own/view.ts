// Turns an operator's file into a view. Its handlers get what every member gets from the feed.
import { createContext, Script } from 'node:vm';
import { errorCodeOf, type EventCatalogue, maySee, type Recorded } from '#kernel';
import { toPublishedEvent } from '../../published.ts';
import type { Columns, Row, TemporalRows, View } from '../../view.ts';
import { isSqliteError, ProjectionFailed } from '../view-writer.ts';
import { describeFault, EVERY_MEMBER, importOwnCode, type OwnExport, type OwnFile, toOwnView } from './file.ts';

type Rows = Readonly<Record<string, TemporalRows<Columns>>>;

/** For a page of up to 1,024 events. A limit for each event would make builds crawl. */
const PAGE_SECONDS = 10;

function checkKey(key: unknown): string {
  if (typeof key === 'string') return key;
  throw new TypeError(`a key must be a string, not ${String(key)}`);
}

const toOwnTable = (rows: TemporalRows<Columns>, columns: readonly string[]) => ({
  get: (key: unknown) => rows.current(checkKey(key)),
  put(key: unknown, row: Row<Columns>): void {
    const missing = columns.find((column) => row[column] === undefined);
    if (missing !== undefined) throw new TypeError(`the row has no ${missing}`);
    rows.put(checkKey(key), row);
  },
  delete(key: string): void {
    if (rows.current(checkKey(key))) rows.close(key);
  },
});

export async function loadOwnView(file: OwnFile, catalogue: EventCatalogue): Promise<View> {
  // Errors outside a handler, as in a timer, end the thread. This makes them name their line.
  process.once('uncaughtException', (error) => {
    throw new Error(describeFault(file, error));
  });
  const { on } = (await importOwnCode(file)) as OwnExport;
  const view = toOwnView(file);
  const tablesByRows = new WeakMap<Rows, object>();
  let current: Recorded;
  const explain = (error: unknown): Error => {
    const name = catalogue.publishedNameOf(current.type);
    return new Error(`${describeFault(file, error, name)} (in ${name})`);
  };
  function handle(event: Recorded, rows: Rows): void {
    current = event;
    if (!maySee(EVERY_MEMBER, catalogue.audienceOf(event))) return;
    const tables =
      tablesByRows.get(rows) ??
      Object.fromEntries(
        Object.entries(rows).map(([name, one]) => [name, toOwnTable(one, Object.keys(file.tables[name] ?? {}))]),
      );
    tablesByRows.set(rows, tables);
    const published = toPublishedEvent(catalogue, event);
    try {
      if (on[published.type]?.(published, tables) instanceof Promise)
        throw new Error('a handler must not return a promise');
    } catch (error) {
      throw isSqliteError(error) ? error : explain(error);
    }
  }
  const [script, context] = [new Script('projectPage()'), createContext()];
  function guard(projectPage: () => void): void {
    try {
      script.runInContext(Object.assign(context, { projectPage }), { timeout: PAGE_SECONDS * 1000 });
    } catch (error) {
      if (errorCodeOf(error) !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
      throw new ProjectionFailed(view, current, explain(`the handler was still running after ${PAGE_SECONDS} s`));
    }
  }
  const types = file.events.flatMap((name) => catalogue.findPublished(name) ?? []);
  return { ...view, guard, project: Object.fromEntries(types.map((type) => [type, handle])) };
}
