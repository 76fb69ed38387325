// An outsider does not read what we call a container, so her pages call it by a number.
import { containersView } from '#custody/containers';
import { containerById, type ContainerRow } from '#custody/containers/containers.queries.ts';
import type { Visit } from '#web/visit.ts';
import { formatNonBreakingLotNumber } from '../lots/naming.ts';

export const withNameOrNumber = ({ words }: Visit, row: ContainerRow): ContainerRow => ({
  ...row,
  name: row.name || words.custody.containers.numbered({ number: formatNonBreakingLotNumber(row.key) }),
});

/** Undefined if the reader may not see the container. */
export async function readContainer(visit: Visit, id: string): Promise<ContainerRow | undefined> {
  const row = containerById(await visit.read(containersView), visit.viewer, id);
  return row && withNameOrNumber(visit, row);
}
