// Registers the session pages, which belong to the decisions section.
import { after } from '#kernel';
import type { Task, Waiting } from '#personal/my-page';
import type { FeaturePages } from '#web/feature-pages.ts';
import type { Visit } from '#web/visit.ts';
import { AttendancePages } from './attendance.controller.ts';
import { CallingPages } from './calling.controller.ts';
import { closingForm } from './closing.forms.tsx';
import { earlyCloseForm, earlyCloseTasks } from './early-close.page.tsx';
import { handsForms } from '../../show-of-hands/pages/hands.forms.ts';
import { handsTasks } from '../../show-of-hands/pages/hands.ts';
import { SessionPages } from './sessions.controller.ts';

/** An ordinary session becomes urgent the day before. */
const sessionTasks = ({ words: { today }, now }: Visit, { sessions }: Waiting): Task[] =>
  sessions.map(({ session, kind, title, place, beginsAt }) => ({
    kind: 'sessions',
    urgency: kind === 'emergency' || beginsAt <= after(now, { days: 1 }) ? 'high' : 'normal',
    title: today.waits.sessions.title(title, place),
    action: today.waits.sessions.act,
    href: `/sessions/${session}`,
    deadline: beginsAt,
  }));

export const sessionsPages: FeaturePages = {
  routes: [CallingPages, SessionPages, AttendancePages, closingForm, earlyCloseForm, ...handsForms],
  tasks: async (visit, waiting) => [
    ...sessionTasks(visit, waiting),
    ...(await earlyCloseTasks(visit)),
    ...(await handsTasks(visit)),
  ],
};
