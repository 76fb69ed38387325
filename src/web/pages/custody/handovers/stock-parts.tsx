// What handovers add to the reader's tasks and to a lot's page.
import { materialCustodyView, listUnexplainedDifferences, offersAwaitingConfirmation } from '#custody';
import { protocolStatusView } from '#governance';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import type { StockParts } from '../lots/custody-pages.ts';
import { materialInSentence } from '../lots/naming.ts';
import { partiesForReaderTasks } from '../lots/handled-parties.ts';
import { BlockedOffers, loadBlockedOffers } from './blocked-offers.tsx';
import { renderEndedOffers } from './ended.page.tsx';
import { differenceInWords, breakDownLoad } from './load.tsx';
import { joinOffersOfSales } from '../trade/offers.ts';

const MAX_TASKS = 20;

async function offerConfirmationTasks(visit: Visit): Promise<Task[]> {
  const { viewer, people, now } = visit;
  const { waits } = visit.words.materials;
  if (!viewer.member) return [];
  const tables = await visit.read(materialCustodyView);
  const governance = await visit.read(protocolStatusView);
  const offers = offersAwaitingConfirmation(tables, { viewer, people, now, governance }, MAX_TASKS);
  return (await joinOffersOfSales(visit, offers)).map((offer) => ({
    kind: 'confirmations',
    urgency: 'normal',
    title: waits.second({ goods: offer.goods }),
    href: offer.href,
    action: waits.confirm,
    deadline: offer.expiresAt ?? undefined,
  }));
}

async function differenceExplanationTasks(visit: Visit): Promise<Task[]> {
  const { viewer, words } = visit;
  const tables = await visit.read(materialCustodyView);
  return partiesForReaderTasks(visit)
    .flatMap((from) => listUnexplainedDifferences(tables, viewer, { from, limit: MAX_TASKS }).rows)
    .map((row) => {
      const received = words.custody.handovers.record.received({
        receiver: visit.name(row.to),
        material: materialInSentence(visit, tables, row.material),
      });
      return {
        kind: 'differences',
        urgency: 'normal',
        title: `${received} ${differenceInWords(visit, breakDownLoad(row))}`,
        href: `/transfers/${row.key}/arrival`,
        action: words.materials.waits.answer,
      };
    });
}

export const handoverTasks = async (visit: Visit): Promise<Task[]> => [
  ...(await offerConfirmationTasks(visit)),
  ...(await differenceExplanationTasks(visit)),
];

export const handoversParts: StockParts = {
  onLot: async (visit, lot, tables) => ({
    section: (
      <>
        {renderEndedOffers(visit, lot, tables)}
        <BlockedOffers visit={visit} tables={tables} blocked={await loadBlockedOffers(visit, lot.key)} />
      </>
    ),
  }),
  tasks: handoverTasks,
};
