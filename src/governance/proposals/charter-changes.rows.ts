// Parts of the charter and the revision at which votes last changed them, so that proposers are told when their text has been overtaken.
import type { Touched } from '#community';
import { temporal, type ReaderOf, type RowsOf } from '#runtime';
import { touchedBy, waysOf, type Measure } from './measure.ts';

export const movedTables = {
  /** By the part, as `Touched` names it. `by`: the proposal whose vote changed it; null where it ended by itself. */
  movedPart: temporal({ movedTo: 'integer', by: 'text?' }),
};

type Rows = RowsOf<typeof movedTables>;

/** A vote has changed a part. */
export function partMoved(rows: Rows, touched: Touched, movedTo: number, by: string | null): void {
  if (rows.movedPart.current(touched)) rows.movedPart.change(touched, { movedTo, by });
  else rows.movedPart.open(touched, { movedTo, by });
}

/** The time of what a proposal had put in force is over. What an emergency had, moves nothing: neither did its beginning. */
export function partEnded(rows: Rows, touched: Touched, movedTo: number, proposal: string): void {
  if (rows.movedPart.current(touched)?.by === proposal) partMoved(rows, touched, movedTo, null);
}

/** Whether a vote has changed what a text would, since the text was written: as `movedSince` finds it of the charter. */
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
