import type { Instant } from '#kernel';
import { mapPage, toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import { MAX_ITEMS } from './bulletin.ts';
import type { Conflict } from './neighbour.events.ts';
import type { neighboursView } from './neighbours.view.ts';

type Tables = ReaderOf<typeof neighboursView.tables>;
type Row = Read<typeof neighboursView.tables.neighbour.columns>;

export type ConflictFound = Conflict & { readonly foundAt: Instant };

export type NeighbourDetails = Row & {
  /** The most recent times that the neighbour was caught rewriting or shortening its log, newest first. */
  readonly conflicts: readonly ConflictFound[];
};

function toNeighbourDetails({ conflict }: Tables, row: Row): NeighbourDetails {
  const { rows } = conflict.list({ where: { neighbour: row.key }, order: 'newest', limit: MAX_ITEMS });
  const conflicts = rows.map(({ foundAt, breach, before, after }) => ({ foundAt, breach, before, after }));
  return { ...row, conflicts };
}

/** Also finds neighbours that were removed. */
export function neighbourById(tables: Tables, id: string): NeighbourDetails | undefined {
  const row = tables.neighbour.get(id);
  return row && toNeighbourDetails(tables, row);
}

export const listNeighbours = (tables: Tables, page: RequestedPage): Page<NeighbourDetails> =>
  mapPage(tables.neighbour.list({ where: { isListed: true }, ...toPageOptions(page) }), (row) =>
    toNeighbourDetails(tables, row),
  );

export const allNeighbours = (tables: Tables): NeighbourDetails[] =>
  Array.from(tables.neighbour.scan({ isListed: true }), (row) => toNeighbourDetails(tables, row));
