// Container queries. A container is visible to members, its holder and the party that it is offered to.
import { maySee, readsCommunity, type Viewer } from '#kernel';
import {
  readVisiblePage,
  toPageOptions,
  type Page,
  type Read,
  type ReaderOf,
  type RequestedPage,
  mapPage,
} from '#runtime';
import { membersAnd } from '../lot-state/lot.events.ts';
import type { containersView } from './containers.view.ts';
import { redactPlace } from '../material-custody/redacting.ts';

type Tables = (typeof containersView)['tables'];
export type ContainerRow = Read<Tables['container']['columns']>;

const audienceOf = ({ custodian, offeredTo }: ContainerRow) => membersAnd(custodian, offeredTo ?? custodian);

/** An outsider reads only the names that her own party gave. Without a place, `location` is the giver's store. */
function redactContainer({ namer }: ReaderOf<Tables>, viewer: Viewer, row: ContainerRow): ContainerRow {
  if (readsCommunity(viewer)) return row;
  const name = maySee(viewer, membersAnd(namer.require(row.key).party)) ? row.name : '';
  return redactPlace(viewer, { ...row, name, location: row.place === null ? '' : row.location });
}

export const listVisibleContainers = (
  tables: ReaderOf<Tables>,
  viewer: Viewer,
  page: RequestedPage,
): Page<ContainerRow> =>
  readVisiblePage(viewer, audienceOf, (later) =>
    mapPage(tables.container.list({ ...toPageOptions(page, later), order: 'newest' }), (row) =>
      redactContainer(tables, viewer, row),
    ),
  );

export function containerById(tables: ReaderOf<Tables>, viewer: Viewer, id: string): ContainerRow | undefined {
  const row = tables.container.get(id);
  return row && maySee(viewer, audienceOf(row)) ? redactContainer(tables, viewer, row) : undefined;
}

export const lotsInside = ({ packed }: ReaderOf<Tables>, container: string): string[] =>
  [...packed.scan({ container })].map(({ key }) => key);
