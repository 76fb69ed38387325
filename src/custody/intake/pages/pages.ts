// The pages for taking loads in.
import { yardView } from '../index.ts';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import type { CustodyPages } from '../../lots/pages/custody-pages.ts';
import { WaitingList } from '../../lots/pages/waiting.tsx';
import { YardListPages } from './lists.controller.ts';
import { YardPages } from './yard.controller.ts';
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
          title: matters.waiting(open),
          href: '/open-matters',
          action: home.look,
        },
      ];
}

export const intakePages: CustodyPages = {
  routes: [YardPages, YardListPages],
  tasks: openMatterTasks,
  onLot: async (visit, { key: lot }) => ({
    notice: WaitingList({ waiting: await openMatterTasks(visit, { lot }) }) ?? undefined,
  }),
};
