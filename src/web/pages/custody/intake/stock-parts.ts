// What the yard adds to the reader's tasks and to a lot's page.
import type { Task } from '#personal/my-page';
import { yardView } from '#custody/intake/yard.view.ts';
import type { Visit } from '#web/visit.ts';
import type { StockParts } from '../lots/custody-pages.ts';
import { WaitingList } from '../lots/waiting.tsx';
import { mayManageYard } from './yard.queries.ts';

async function openMatterTasks(visit: Visit, of: { readonly lot?: string } = {}): Promise<Task[]> {
  if (!mayManageYard(visit)) return [];
  const { matters, home } = visit.words.custody.intake;
  const open = (await visit.read(yardView)).matter.count({ ...of, state: 'open' });
  return open === 0
    ? []
    : [
        {
          kind: 'openMatters',
          urgency: 'normal',
          title: matters.waiting({ count: open }),
          href: '/open-matters',
          action: home.look,
        },
      ];
}

export const intakeParts: StockParts = {
  tasks: openMatterTasks,
  onLot: async (visit, { key: lot }) => ({
    notice: WaitingList({ waiting: await openMatterTasks(visit, { lot }) }) ?? undefined,
  }),
};
