// The reader's tasks that come from sessions.
import { after } from '#kernel';
import type { Task, Waiting } from '#personal/my-page';
import type { ReadTasks } from '#web/tasks.ts';
import type { Visit } from '#web/visit.ts';
import { earlyCloseTasks } from './early-close.page.tsx';
import { handsTasks } from '../../show-of-hands/pages/hands.ts';

/**
 * A task for each upcoming session. An emergency session is always urgent, and an ordinary one becomes urgent a day
 * before it begins.
 */
const upcomingSessionTasks = ({ words: { today, sharing }, now }: Visit, { sessions }: Waiting): Task[] =>
  sessions.map(({ session, kind, title, place, beginsAt }) => ({
    kind: 'sessions',
    urgency: kind === 'emergency' || beginsAt <= after(now, { days: 1 }) ? 'high' : 'normal',
    title: today.waits.sessions.title({ title: kind === 'emergency' ? sharing.emergency({ title }) : title, place }),
    action: today.waits.sessions.act,
    href: `/sessions/${session}`,
    deadline: beginsAt,
  }));

export const sessionsTasks: ReadTasks = async (visit, waiting) => [
  ...upcomingSessionTasks(visit, waiting),
  ...(await earlyCloseTasks(visit)),
  ...(await handsTasks(visit)),
];
