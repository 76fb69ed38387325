import type { Registered } from '#runtime';
import { escalationProcess } from './escalation.process.ts';
import { responseEvents } from './response.events.ts';
import { reopenTasksProcess } from './response.process.ts';
import { responseView } from './response.view.ts';

export { escalationProcess } from './escalation.process.ts';
export type { ResendAlarms } from './resending.ts';
export { hasUnansweredAlarm, isAnswered, listNextSteps, loadEscalation, type Escalation } from './escalation.ts';
export { responseRejections } from './rejections.ts';
export * from './response.events.ts';
export * from './response.queries.ts';
export { responseView } from './response.view.ts';

export const responseRegistry: Registered = {
  events: [responseEvents],
  views: [responseView],
  processes: [reopenTasksProcess, escalationProcess],
};
