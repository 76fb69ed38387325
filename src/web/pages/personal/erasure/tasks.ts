// The reader's tasks that come from requests for erasure.
import type { Task } from '#personal/my-page';
import { erasuresView } from '#personal/erasure';
import type { Visit } from '#web/visit.ts';

export async function erasureTasks(visit: Visit): Promise<Task[]> {
  const { viewer, words } = visit;
  if (!viewer.roles.includes('steward')) return [];
  const { erasure } = await visit.read(erasuresView);
  return [...erasure.scan({ state: 'requested' })]
    .filter(({ by }) => by !== viewer.person)
    .map(({ key: person }) => ({
      kind: 'erasures',
      urgency: 'normal',
      href: `/persons/${person}/erasure`,
      title: words.erasure.task({ name: visit.name(person) }),
      action: words.erasure.taskAction,
    }));
}
