// The reader's tasks that come from sessions.
import { addDays, after, instantOf, msOfLocalTime, type Instant } from '#kernel';
import type { Waiting, Task } from '#personal/my-page';
import type { JoinableTask, ReadTasks } from '#web/task.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import type { Visit } from '#web/visit.ts';
import { earlyCloseTasks } from './early-close.page.tsx';
import { approvalTasks } from './minutes/approvable.ts';
import { handsTasks } from '../show-of-hands/hands.ts';
import { presenceKey } from '#governance/voting/presence.rows.ts';
import { mayWriteMinutes } from '#governance/sessions/possible.ts';
import type { SessionTables } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';

const MAX_TASKS = 50;

/**
 * A task for each upcoming session. An emergency session is always urgent, and an ordinary one becomes urgent a day
 * before it begins, unless the reader cannot come.
 */
function upcomingSessionTasks(visit: Visit, { attendee }: SessionTables, { sessions }: Waiting): Task[] {
  const { today, sharing } = visit.words;
  const isSoon = (session: string, beginsAt: Instant): boolean =>
    beginsAt <= after(visit.now, { days: 1 }) &&
    attendee.get(presenceKey(session, visit.viewer.person ?? ''))?.apologisedFor !== beginsAt;
  return sessions.map(({ session, kind, title, place, beginsAt }) => ({
    kind: 'sessions',
    urgency: kind === 'emergency' || isSoon(session, beginsAt) ? 'high' : 'normal',
    title: today.waits.sessions.title({ title: kind === 'emergency' ? sharing.emergency({ title }) : title, place }),
    action: today.waits.sessions.act,
    href: `/sessions/${session}`,
    deadline: beginsAt,
  }));
}

/** An open session stays on the chair's and the secretary's Today after they have checked in, with the way to record an agreement. */
function minutesTasks({ viewer, community, words }: Visit, tables: SessionTables, waiting: Waiting): JoinableTask[] {
  const open = tables.session.list({ where: { state: 'open' }, limit: MAX_TASKS }).rows;
  const { task, record } = words.minutes;
  return open
    .filter((row) => community && mayWriteMinutes(tables, viewer, community.rules, row))
    .flatMap(({ key, title, council }) => {
      const at = `/sessions/${key}`;
      const common = { urgency: 'high', action: task.take, partOf: at } as const;
      const agree = {
        ...common,
        kind: 'agreeing',
        title: council ? words.councilTable.giveTask.title : record.title,
        href: `${at}/agreements`,
      };
      const minutes = { ...common, kind: 'minutes', title: task.underWay({ title }), href: `${at}#agenda` };
      return waiting.sessions.some((one) => one.session === key) ? [agree] : [minutes, agree];
    });
}

function agreementTasks(
  { viewer: { person: who, member }, words, say }: Visit,
  { agreement }: SessionTables,
): JoinableTask[] {
  if (who === undefined || !member) return [];
  return agreement.list({ where: { who, state: 'to-do' }, limit: MAX_TASKS }).rows.map(({ key, text, due }) => ({
    kind: 'agreements',
    urgency: 'normal',
    title: words.minutes.task.yours({ text: shortenToExcerpt(text, 120) }),
    action: words.minutes.tick,
    sends: { action: `/agreements/${key}/done`, values: { 'done:boolean': 'true' } },
    href: `/agreements/${key}`,
    deadline: due === null ? undefined : instantOf(msOfLocalTime(`${addDays(due, 1)}T00:00`, say.timeZone)),
  }));
}

export const sessionsTasks: ReadTasks = async (visit, waiting) => {
  const tables = await visit.read(sessionsView);
  return [
    ...upcomingSessionTasks(visit, tables, waiting),
    ...minutesTasks(visit, tables, waiting),
    ...agreementTasks(visit, tables),
    ...(await approvalTasks(visit)),
    ...(await earlyCloseTasks(visit)),
    ...(await handsTasks(visit)),
  ];
};
