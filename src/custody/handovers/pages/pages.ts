// The pages for handing over loads.
import { materialCustody, openDifferences, secondsAwaited } from '#custody';
import { protocolStatus } from '#governance';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import type { CustodyPages } from '../../lots/pages/custody-pages.ts';
import { stuffOf, what } from '../../lots/pages/naming.ts';
import { partiesTended } from '../../lots/pages/worked.ts';
import { mayAsk } from './ask-link.tsx';
import { endedOffers } from './ended.page.tsx';
import { HandoverPages } from './handovers.controller.ts';
import { differenceInWords, loadOf } from './load.tsx';

const MOST = 20;

async function offersToConfirm(visit: Visit): Promise<Task[]> {
  const {
    viewer,
    people,
    now,
    words: {
      materials: { waits },
    },
  } = visit;
  if (!viewer.member) return [];
  const [tables, governance] = [await visit.read(materialCustody), await visit.read(protocolStatus)];
  return secondsAwaited(tables, { viewer, people, now, governance }, MOST).map((offer) => ({
    kind: 'confirmations',
    urgency: 'normal',
    title: waits.second(what(visit, tables, offer)),
    href: `/lots/${offer.lot}`,
    action: waits.confirm,
    deadline: offer.expiresAt ?? undefined,
  }));
}

async function differencesToExplain(visit: Visit): Promise<Task[]> {
  const { viewer, words } = visit;
  const tables = await visit.read(materialCustody);
  return partiesTended(visit)
    .flatMap((from) => openDifferences(tables, viewer, { from, limit: MOST }).rows)
    .map((row) => {
      const received = words.custody.handovers.record.received(
        visit.name(row.to),
        stuffOf(visit, tables, row.material),
      );
      return {
        kind: 'differences',
        urgency: 'normal',
        title: `${received} ${differenceInWords(visit, loadOf(row))}`,
        href: `/transfers/${row.key}/arrival`,
        action: words.materials.waits.answer,
      };
    });
}

export const handoversPages: CustodyPages = {
  routes: [HandoverPages],

  links: (visit) =>
    mayAsk(visit) ? [{ href: '/requests/new', text: visit.words.custody.handovers.asking.title }] : [],

  onLot: (visit, lot, tables) => ({ section: endedOffers(visit, lot, tables) }),

  tasks: async (visit) => [...(await offersToConfirm(visit)), ...(await differencesToExplain(visit))],
};
