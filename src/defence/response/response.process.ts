// Reopens an incident's overdue tasks. While any task is taken, one run is scheduled for the earliest report deadline.
import { owes, process, type Owed } from '#runtime';
import type { IncidentEvent } from '../incidents/incident.events.ts';
import type { ReopenOverdueTasks } from './response.commands.ts';
import type { OfTask, TaskEvent } from './response.events.ts';

const onTaskEvents = <T>(handler: T): Record<TaskEvent['type'], T> => ({
  IncidentTaskAdded: handler,
  IncidentTaskTaken: handler,
  IncidentTaskReported: handler,
  IncidentTaskFinished: handler,
  IncidentTaskGivenBack: handler,
  IncidentTaskOverdue: handler,
});

const itsIncident = ({ data }: { readonly data: { readonly incident: string } }): string => data.incident;

const nextReport = ({ data: { incident, nextDue } }: { readonly data: OfTask }): Owed | undefined =>
  nextDue === undefined ? undefined : { key: incident, due: nextDue };

export const reopeningTasks = process<TaskEvent | IncidentEvent>()({
  name: 'reopening-incident-tasks',
  version: 1,
  opens: onTaskEvents(nextReport),
  discharges: { ...onTaskEvents(itsIncident), IncidentClosed: itsIncident },
  run: ({ key }) => owes<ReopenOverdueTasks>('ReopenOverdueTasks', { incident: key }),
});
