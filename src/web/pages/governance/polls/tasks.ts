// Asks members to answer the open polls, until they have.
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { isPollOpen } from '#governance/polls/poll.ts';
import { pollsView, replyKey } from '#governance/polls/polls.view.ts';

/** Only the newest polls are looked at, so that Today stays cheap however many are open. */
const MAX_POLLS = 20;

export async function pollTasks(visit: Visit): Promise<Task[]> {
  const { person, member } = visit.viewer;
  if (person === undefined || !member) return [];
  const { polls } = visit.words;
  const { poll, reply } = await visit.read(pollsView);
  return poll
    .list({ where: { state: 'open' }, order: 'newest', limit: MAX_POLLS })
    .rows.filter((row) => isPollOpen(row, visit.now) && !reply.get(replyKey(row.key, person)))
    .filter(({ kind, answers }) => kind !== 'dates' || answers.some((date) => date > visit.now))
    .map(({ key, question, closesAt }) => ({
      kind: 'polls',
      urgency: 'normal',
      title: polls.task({ question }),
      action: polls.answer,
      href: `/polls/${key}`,
      deadline: closesAt,
    }));
}
