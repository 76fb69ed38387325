// The incident tasks to show the reader on the Today page.
import type { Task } from '#personal/my-page';
import type { ReadTasks } from '#web/task.ts';
import { incidentsView, listIncidents } from '#defence/incidents';
import { responseView, listIncidentTasks, type TaskRow } from '#defence/response';
import type { Visit } from '#web/visit.ts';
import { describeTaskStatus } from './task-list.tsx';

/**
 * Turns an incident's task into an item for the Today page. It appears there if the reader has taken it, or if whoever
 * took it is late with their report.
 */
function toTodayTask(visit: Visit, task: TaskRow): Task | undefined {
  const { today } = visit.words.response;
  const href = `/incidents/${task.incident}#task-${task.key}`;
  if (task.overdue) {
    const title = today.openAgain({ task: task.title, why: describeTaskStatus(visit, task) });
    return { kind: 'overdue-incident-tasks', urgency: 'alarm', title, href, action: today.take };
  }
  if (task.state !== 'taken' || task.by !== visit.viewer.person) return undefined;
  const deadline = task.reportBy ?? undefined;
  return {
    kind: 'incident-tasks',
    urgency: 'high',
    title: today.yours({ task: task.title }),
    href,
    action: today.report,
    deadline,
  };
}

export const responseTasks: ReadTasks = async (visit) => {
  if (visit.isPast || !visit.viewer.member) return [];
  const { rows } = listIncidents(await visit.read(incidentsView), visit.viewer, { state: 'open' });
  if (rows.length === 0) return [];
  const tables = await visit.read(responseView);
  return rows
    .flatMap((incident) => listIncidentTasks(tables, incident))
    .flatMap((task) => toTodayTask(visit, task) ?? []);
};
