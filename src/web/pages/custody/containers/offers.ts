// Groups the offers for a container's lots into one task, since a container is accepted or declined as a whole.
import type { Task } from '#personal/my-page';
import { containerById } from '#custody/containers/containers.queries.ts';
import { containersView } from '#custody/containers';
import { materialCustodyView, listOpenOffersTo, type CustodyTables, type TransferRow } from '#custody';
import type { Visit } from '#web/visit.ts';
import { partiesForReaderTasks } from '../lots/handled-parties.ts';
import { partyAsObject } from '../lots/naming.ts';
import { withNameOrNumber } from './named.ts';

const MAX_OFFERS = 200;

export const offersOfUnpackedLots = (custody: CustodyTables, offers: readonly TransferRow[]): TransferRow[] =>
  offers.filter(({ lot }) => !custody.lot.get(lot)?.container);

export async function containerOfferTasks(visit: Visit): Promise<Task[]> {
  const { viewer } = visit;
  const { waits } = visit.words.materials;
  const [custody, containers] = await Promise.all([visit.read(materialCustodyView), visit.read(containersView)]);
  return partiesForReaderTasks(visit).flatMap((party) => {
    const offers = Map.groupBy(
      listOpenOffersTo(custody, party, MAX_OFFERS),
      ({ lot }) => custody.lot.get(lot)?.container,
    );
    return [...offers.keys()]
      .flatMap((id) => (id && containerById(containers, viewer, id)) || [])
      .map((row) => withNameOrNumber(visit, row))
      .map(({ key, name }) => ({
        kind: 'containers',
        urgency: 'normal',
        title: waits.offer({ goods: name, receiver: partyAsObject(visit, party) }),
        href: `/containers/${key}`,
        action: waits.answer,
        deadline: offers.get(key)?.[0]?.expiresAt ?? undefined,
      }));
  });
}
