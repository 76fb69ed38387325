// Takes the words that have since been withdrawn or corrected out of events, and out of the rows of the past.
import { isDeepStrictEqual } from 'node:util';
import { mayReadWithdrawn, type EventCatalogue, type Recorded, type Viewer } from '#kernel';
import { mapRows } from './map-rows.ts';
import type { StreamCache } from './stream-cache.ts';
import type { Columns, Read, TableReader } from './view.ts';

export type Folds = Pick<StreamCache, 'load'>;

/**
 * Returns the event itself if the viewer may read all its words.
 * @param viewer left out for a copy that will be passed on
 */
export function redactEvent(catalogue: EventCatalogue, folds: Folds, event: Recorded, viewer?: Viewer): Recorded {
  const { withoutWithdrawn } = catalogue.describe(event.type);
  if (!withoutWithdrawn || (viewer && mayReadWithdrawn(viewer, [event.actor]))) return event;
  const words: object = withoutWithdrawn(event as never, (fold, of) => folds.load(fold, of, false, 'keep').state);
  const data = { ...(event.data as object), ...words };
  return isDeepStrictEqual(data, event.data) ? event : { ...event, data };
}

/** Like `mapRows`. A search leaves out the rows that `redact` changes, since finding one would confirm a guess. */
export function redactRows<C extends Columns>(
  table: TableReader<C>,
  redact: (row: Read<C>) => Read<C> | undefined,
): TableReader<C> {
  const redacted = mapRows(table, redact);
  const unchanged = mapRows(table, (row) => (isDeepStrictEqual(redact(row), row) ? row : undefined));
  return { ...redacted, find: (options) => ((options.text ?? options.anyOf) ? unchanged : redacted).find(options) };
}
