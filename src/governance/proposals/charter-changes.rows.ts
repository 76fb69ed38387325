// Records the revision at which each part of the charter last changed, so that proposers can be warned when their text
// is out of date.
import type { CharterPart } from '#community';
import { temporal, type ReaderOf, type RowsOf } from '#runtime';
import { charterPartOf, singleMeasuresOf, type Measure } from './measure.ts';

export const charterChangeTables = {
  /** Keyed by the part's `CharterPart` name. `by` is the proposal that changed it, or null if it expired. */
  movedPart: temporal({ movedTo: 'integer', by: 'text?' }),
};

type Rows = RowsOf<typeof charterChangeTables>;

/** Records that a part of the charter has changed. */
export function recordCharterChange(rows: Rows, touched: CharterPart, movedTo: number, by: string | null): void {
  if (rows.movedPart.current(touched)) rows.movedPart.change(touched, { movedTo, by });
  else rows.movedPart.open(touched, { movedTo, by });
}

/**
 * Records that a part of the charter has expired. Does nothing for an unratified emergency decision, because its
 * enactment was not recorded as a change either.
 */
export function recordCharterExpiry(rows: Rows, touched: CharterPart, movedTo: number, proposal: string): void {
  if (rows.movedPart.current(touched)?.by === proposal) recordCharterChange(rows, touched, movedTo, null);
}

/**
 * Whether another vote has changed the same part of the charter since this text was written. This is the same check as
 * `charterChangeSince`, made against the view's tables.
 */
export const isBasedOnOutdatedCharter = (
  tables: ReaderOf<typeof charterChangeTables>,
  { measure, writtenAgainst }: { readonly measure: unknown; readonly writtenAgainst: number },
): boolean =>
  singleMeasuresOf(measure as Measure).some((way) => {
    const touched = charterPartOf(way);
    const moved = touched === undefined ? undefined : tables.movedPart.get(touched);
    return (
      moved !== undefined && moved.movedTo > writtenAgainst && !(way.kind === 'adopt-protocol' && moved.by === null)
    );
  });
