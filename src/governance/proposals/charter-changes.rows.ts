// Records the revision at which each part of the charter last changed, so that proposers can be warned when their text
// is out of date.
import type { Touched } from '#community';
import { temporal, type ReaderOf, type RowsOf } from '#runtime';
import { touchedBy, waysOf, type Measure } from './measure.ts';

export const movedTables = {
  /** Keyed by the part's `Touched` name. `by` is the proposal that changed it, or null if it expired. */
  movedPart: temporal({ movedTo: 'integer', by: 'text?' }),
};

type Rows = RowsOf<typeof movedTables>;

/** Records that a part of the charter has changed. */
export function partMoved(rows: Rows, touched: Touched, movedTo: number, by: string | null): void {
  if (rows.movedPart.current(touched)) rows.movedPart.change(touched, { movedTo, by });
  else rows.movedPart.open(touched, { movedTo, by });
}

/**
 * Records that what a proposal enacted has expired. Unratified emergency decisions are ignored, since their start was
 * not recorded either.
 */
export function partEnded(rows: Rows, touched: Touched, movedTo: number, proposal: string): void {
  if (rows.movedPart.current(touched)?.by === proposal) partMoved(rows, touched, movedTo, null);
}

/**
 * Whether another vote has changed the same part of the charter since this text was written. The view's version of
 * `charterChangeSince`.
 */
export const isOvertaken = (
  tables: ReaderOf<typeof movedTables>,
  { measure, writtenAgainst }: { readonly measure: unknown; readonly writtenAgainst: number },
): boolean =>
  waysOf(measure as Measure).some((way) => {
    const touched = touchedBy(way);
    const moved = touched === undefined ? undefined : tables.movedPart.get(touched);
    return (
      moved !== undefined && moved.movedTo > writtenAgainst && !(way.kind === 'adopt-protocol' && moved.by === null)
    );
  });
