// Asks the stewards to take over or revoke a former member's screen links and read keys.
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { accessKeysView } from '#community/access-keys/access-keys.view.ts';

export async function endingKeyTasks(visit: Visit): Promise<Task[]> {
  if (!visit.viewer.roles.includes('steward')) return [];
  const { takeover: words } = visit.words.accessKeys;
  const { credential } = await visit.read(accessKeysView);
  return [...credential.scan()].flatMap(({ key, name, endsAt }) =>
    endsAt === null
      ? []
      : {
          kind: 'ending-keys',
          urgency: 'normal',
          title: words.task({ name }),
          action: words.review,
          href: `/access-keys/${key}/takeover`,
          deadline: endsAt,
        },
  );
}
