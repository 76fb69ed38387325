// Builds a view into a real file and reads it as of any position, for tests of lists and cursors.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { LogReader } from '#event-log';
import type { EventCatalogue } from '#kernel';
import type { ReaderOf, Tables, View } from '#runtime';
import { buildViews } from '#engine/runtime/views/build.ts';
import { tablesAt, ViewReader } from '#engine/runtime/views/view-reader.ts';
import { temporaryDirectory } from '../../support/temporary.ts';

export interface ViewOnDisk<T extends Tables> {
  /** Default: as of the log's head when it was built. */
  tables(asOf?: number): ReaderOf<T>;
  remove(): void;
}

/** Builds the view from the whole log, and throws if the build fails. */
export function onDisk<T extends Tables>(
  view: View<T>,
  log: Omit<LogReader, 'close'>,
  catalogue: EventCatalogue,
): ViewOnDisk<T> {
  // The build closes the log that it reads, so it gets a copy that ignores `close`.
  const read = Object.assign(Object.create(log) as typeof log, { close: () => undefined });
  const directory = temporaryDirectory();
  const path = join(directory.path, `${view.name}.sqlite`);
  const [built] = buildViews(read, catalogue, [{ view: view, path }]);
  if (!built || 'error' in built) throw built?.error ?? new Error('nothing was built');
  const reader = new ViewReader(path, view, log);
  return {
    tables: (asOf = built.position) => tablesAt(view, asOf, () => reader),
    remove() {
      reader.close();
      rmSync(path, { force: true });
      directory.remove();
    },
  };
}
