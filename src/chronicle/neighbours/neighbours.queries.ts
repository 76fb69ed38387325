// Queries on neighbours.
import { eachShown, paging, type PageOf } from '#community';
import type { Instant } from '#kernel';
import type { Page, Read, ReaderOf } from '#runtime';
import { MOST_ITEMS, type Bulletin } from './bulletin.ts';
import type { Checkpoint, Conflict, Trouble } from './neighbour.events.ts';
import type { neighboursView } from './neighbours.view.ts';

type Tables = ReaderOf<typeof neighboursView.tables>;
type Row = Read<typeof neighboursView.tables.neighbour.columns>;

export type ConflictFound = Conflict & { readonly foundAt: Instant };

export type NeighbourSeen = Row &
  Bulletin & {
    readonly checkpoint: Checkpoint | null;
    readonly trouble: Trouble | null;
    /** The most recent conflicts, newest first. */
    readonly conflicts: readonly ConflictFound[];
  };

function seen({ conflict }: Tables, row: Row): NeighbourSeen {
  const { rows } = conflict.list({ where: { neighbour: row.key }, order: 'newest', limit: MOST_ITEMS });
  const conflicts = rows.map(({ foundAt, breach, before, after }) => ({ foundAt, breach, before, after }));
  return { ...row, conflicts } as NeighbourSeen;
}

/** Also finds neighbours that were removed. */
export function neighbourById(tables: Tables, id: string): NeighbourSeen | undefined {
  const row = tables.neighbour.get(id);
  return row && seen(tables, row);
}

export const neighbourPage = (tables: Tables, page: PageOf): Page<NeighbourSeen> =>
  eachShown(tables.neighbour.list({ where: { isListed: true }, ...paging(page) }), (row) => seen(tables, row));

export const allNeighbours = (tables: Tables): NeighbourSeen[] =>
  Array.from(tables.neighbour.scan({ isListed: true }), (row) => seen(tables, row));
