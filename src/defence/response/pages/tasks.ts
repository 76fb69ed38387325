// The reader's tasks that come from responding to an incident.
import { incidentsView, listIncidents } from '../../incidents/index.ts';
import { responseView, incidentTasks, type TaskRow } from '../index.ts';
import type { Task } from '#personal/my-page';
import type { ReadTasks } from '#web/tasks.ts';
import type { Visit } from '#web/visit.ts';
import { taskStatus } from './task-list.tsx';

/** A task appears on Today if the reader has taken it, or if anybody's report on it is overdue. */
function toTodayTask(visit: Visit, task: TaskRow): Task | undefined {
  const { today } = visit.words.response;
  const href = `/incidents/${task.incident}#task-${task.key}`;
  if (task.overdue) {
    const title = today.openAgain({ task: task.title, why: taskStatus(visit, task) });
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
  if (visit.isPast) return [];
  const { rows } = listIncidents(await visit.read(incidentsView), visit.viewer, { state: 'open' });
  if (rows.length === 0) return [];
  const tables = await visit.read(responseView);
  return rows.flatMap((incident) => incidentTasks(tables, incident)).flatMap((task) => toTodayTask(visit, task) ?? []);
};
