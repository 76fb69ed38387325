// The reader's tasks that come from sessions.
import { after } from '#kernel';
import type { Task, Waiting } from '#personal/my-page';
import type { ReadTasks } from '#web/tasks.ts';
import type { Visit } from '#web/visit.ts';
import { earlyCloseTasks } from './early-close.page.tsx';
import { handsTasks } from '../../show-of-hands/pages/hands.ts';

/** An ordinary session becomes urgent the day before. */
const sessionTasks = ({ words: { today }, now }: Visit, { sessions }: Waiting): Task[] =>
  sessions.map(({ session, kind, title, place, beginsAt }) => ({
    kind: 'sessions',
    urgency: kind === 'emergency' || beginsAt <= after(now, { days: 1 }) ? 'high' : 'normal',
    title: today.waits.sessions.title({ title, place }),
    action: today.waits.sessions.act,
    href: `/sessions/${session}`,
    deadline: beginsAt,
  }));

export const sessionsTasks: ReadTasks = async (visit, waiting) => [
  ...sessionTasks(visit, waiting),
  ...(await earlyCloseTasks(visit)),
  ...(await handsTasks(visit)),
];
