// The forms for an incident's countdown, tasks and hold.
import { holdRejections, MAX_HOLD_HOURS } from '#community';
import { holdsView } from '#custody';
import { maySeeIncidents } from '#defence/incidents';
import { responseRejections, responseView } from '#defence/response';
import {
  AddIncidentTask,
  CorrectIncidentTask,
  FinishIncidentTask,
  GiveBackIncidentTask,
  LiftHold,
  OrderHold,
  ReportOnIncidentTask,
  SetCountdown,
  SetOutForIncident,
  StopCountdown,
  TakeIncidentTask,
  TurnBackFromIncident,
} from '#defence/response/response.commands.ts';
import { after } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { requireIncident } from '../incidents/subject.ts';
import type { Visit } from '#web/visit.ts';
import { DEFAULT_REPORT_MINUTES } from './task-list.tsx';

async function requireCountdown(visit: Visit) {
  const incident = await requireIncident(visit);
  const row = (await visit.read(responseView)).countdown.get(incident.row.key);
  return { ...incident, running: row?.stoppedAt === null && visit.now < row.endsAt ? row : undefined };
}

async function requireTask(visit: Visit) {
  const incident = await requireIncident(visit);
  const task = (await visit.read(responseView)).task.get(visit.params['task'] ?? '');
  if (task?.incident !== incident.row.key) throw responseRejections.NoSuchTask();
  return { title: task.title, href: incident.href };
}

async function requireHold(visit: Visit) {
  const hold = (await visit.read(holdsView)).hold.get(visit.params['hold'] ?? '');
  if (!hold || !maySeeIncidents(visit.viewer)) throw holdRejections.NoSuchHold();
  return { title: hold.location, href: `/incidents/${hold.incident}` };
}

const taskFormOptions = {
  subject: requireTask,
  next: ({ incident, task }: GiveBackIncidentTask) => `/incidents/${incident}#task-${task}`,
} as const;

export const responseForms = [
  commandForm(SetOutForIncident, {
    path: 'incidents/:incident/on-my-way',
    subject: requireIncident,
    text: (words) => words.response.coming.setOut,
    next: ({ incident }) => `/incidents/${incident}#coming`,
  }),
  commandForm(TurnBackFromIncident, {
    path: 'incidents/:incident/turn-back',
    subject: requireIncident,
    text: (words) => words.response.coming.turnBack,
    next: ({ incident }) => `/incidents/${incident}#coming`,
  }),
  commandForm(SetCountdown, {
    path: 'incidents/:incident/countdown/set',
    subject: requireCountdown,
    text: (words) => words.response.countdown.set,
    initial: ({ running }, { now }) => running ?? { endsAt: after(now, { hours: 1 }) },
    sample: (_, { now }) => ({ loss: '…', endsAt: after(now, { hours: 1 }) }),
  }),
  commandForm(StopCountdown, {
    path: 'incidents/:incident/countdown/end',
    subject: requireIncident,
    text: (words) => words.response.countdown.stop,
  }),
  commandForm(AddIncidentTask, {
    path: 'incidents/:incident/tasks/new',
    subject: requireIncident,
    text: (words) => words.response.add,
    sample: () => ({ title: '…' }),
    next: ({ incident }) => `/incidents/${incident}#tasks`,
  }),
  commandForm(CorrectIncidentTask, {
    ...taskFormOptions,
    path: 'incidents/:incident/tasks/:task/correction',
    text: ({ response: { correct, add } }) => ({ ...correct, fields: add.fields }),
    saved: ({ title }) => ({ title }),
    skipsUnchanged: true,
    sample: () => ({ title: '…' }),
  }),
  commandForm(TakeIncidentTask, {
    ...taskFormOptions,
    path: 'incidents/:incident/tasks/:task/take',
    text: (words) => words.response.take,
    initial: () => ({ minutes: DEFAULT_REPORT_MINUTES }),
    sample: () => ({ minutes: DEFAULT_REPORT_MINUTES }),
  }),
  commandForm(ReportOnIncidentTask, {
    ...taskFormOptions,
    path: 'incidents/:incident/tasks/:task/report',
    text: (words) => words.response.report,
    initial: () => ({ minutes: DEFAULT_REPORT_MINUTES }),
    sample: () => ({ report: '…', minutes: DEFAULT_REPORT_MINUTES }),
  }),
  commandForm(FinishIncidentTask, {
    ...taskFormOptions,
    path: 'incidents/:incident/tasks/:task/finish',
    text: (words) => words.response.finish,
    sample: () => ({}),
    // The alarm may now go further, unless the reader says there that they can deal with it.
    next: ({ incident }) => `/incidents/${incident}#coming`,
  }),
  commandForm(GiveBackIncidentTask, {
    ...taskFormOptions,
    path: 'incidents/:incident/tasks/:task/give-back',
    text: (words) => words.response.giveBack,
  }),
  commandForm(OrderHold, {
    path: 'incidents/:incident/hold',
    subject: requireIncident,
    text: (words) => words.holds.order,
    initial: () => ({ hours: MAX_HOLD_HOURS }),
    sample: () => ({ hours: MAX_HOLD_HOURS }),
    next: ({ incident }) => `/incidents/${incident}#hold`,
  }),
  commandForm(LiftHold, { path: 'holds/:hold/lift', subject: requireHold, text: (words) => words.holds.lift }),
];
