// Container queries. A container is visible to members, its holder and the party that it is offered to.
import { maySee, type Viewer } from '#kernel';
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

export const listVisibleContainers = (
  { container }: ReaderOf<Tables>,
  viewer: Viewer,
  page: RequestedPage,
): Page<ContainerRow> =>
  readVisiblePage(viewer, audienceOf, (later) =>
    mapPage(container.list({ ...toPageOptions(page, later), order: 'newest' }), (row) => redactPlace(viewer, row)),
  );

export function containerById({ container }: ReaderOf<Tables>, viewer: Viewer, id: string): ContainerRow | undefined {
  const row = container.get(id);
  return row && maySee(viewer, audienceOf(row)) ? redactPlace(viewer, row) : undefined;
}

export const lotsInside = ({ packed }: ReaderOf<Tables>, container: string): string[] =>
  [...packed.scan({ container })].map(({ key }) => key);
