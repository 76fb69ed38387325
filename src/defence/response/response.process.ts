// Reopens an incident's tasks when their progress reports are overdue. The process keeps one timer per incident, set to
// the earliest report deadline.
import { commandToRun, process, type NewObligation } from '#runtime';
import type { IncidentEvent } from '../incidents/index.ts';
import type { ReopenOverdueTasks } from './response.commands.ts';
import type { OfTask, TaskEvent } from './response.events.ts';

const forEveryTaskEventType = <T>(handler: T): Record<TaskEvent['type'], T> => ({
  IncidentTaskAdded: handler,
  IncidentTaskTaken: handler,
  IncidentTaskReported: handler,
  IncidentTaskFinished: handler,
  IncidentTaskGivenBack: handler,
  IncidentTaskOverdue: handler,
});

const incidentIdOf = ({ data }: { readonly data: { readonly incident: string } }): string => data.incident;

const nextReportDeadline = ({ data: { incident, nextDue } }: { readonly data: OfTask }): NewObligation | undefined =>
  nextDue === undefined ? undefined : { key: incident, due: nextDue };

export const reopenTasksProcess = process<TaskEvent | IncidentEvent>()({
  name: 'reopening-incident-tasks',
  version: 1,
  opens: forEveryTaskEventType(nextReportDeadline),
  discharges: { ...forEveryTaskEventType(incidentIdOf), IncidentClosed: incidentIdOf },
  run: ({ key }) => commandToRun<ReopenOverdueTasks>('ReopenOverdueTasks', { incident: key }),
});
