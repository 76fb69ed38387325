// The forms for an incident's countdown, tasks and hold.
import { holdRejections, LONGEST_HOLD_HOURS } from '#community';
import { holdsView } from '#custody/holds';
import { seesIncidents } from '../../incidents/index.ts';
import { responseRejections, responseView } from '../index.ts';
import {
  AddIncidentTask,
  FinishIncidentTask,
  GiveBackIncidentTask,
  LiftHold,
  OrderHold,
  ReportOnIncidentTask,
  SetCountdown,
  StopCountdown,
  TakeIncidentTask,
} from '../../incidents/commands/index.ts';
import { after } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { theIncident } from '../../incidents/pages/subject.ts';
import type { Visit } from '#web/visit.ts';
import { USUAL_MINUTES } from './task-list.tsx';

const section = 'defence';

async function theCountdown(visit: Visit) {
  const incident = await theIncident(visit);
  const row = (await visit.read(responseView)).countdown.get(incident.row.key);
  return { ...incident, running: row?.stoppedAt === null && visit.now < row.endsAt ? row : undefined };
}

async function theTask(visit: Visit) {
  const incident = await theIncident(visit);
  const task = (await visit.read(responseView)).task.get(visit.params['task'] ?? '');
  if (task?.incident !== incident.row.key) throw responseRejections.NoSuchTask();
  return { title: task.title, href: incident.href };
}

async function theHold(visit: Visit) {
  const hold = (await visit.read(holdsView)).hold.get(visit.params['hold'] ?? '');
  if (!hold || !seesIncidents(visit.viewer)) throw holdRejections.NoSuchHold();
  return { title: hold.location, href: `/incidents/${hold.incident}` };
}

const onTask = {
  section,
  subject: theTask,
  next: ({ incident, task }: GiveBackIncidentTask) => `/incidents/${incident}#task-${task}`,
} as const;

export const responseForms = [
  commandForm(SetCountdown, {
    path: 'incidents/:incident/countdown/set',
    section,
    subject: theCountdown,
    text: (words) => words.response.countdown.set,
    initial: ({ running }, { now }) => running ?? { endsAt: after(now, { hours: 1 }) },
    sample: (_, { now }) => ({ loss: '…', endsAt: after(now, { hours: 1 }) }),
  }),
  commandForm(StopCountdown, {
    path: 'incidents/:incident/countdown/end',
    section,
    subject: theIncident,
    text: (words) => words.response.countdown.stop,
  }),
  commandForm(AddIncidentTask, {
    path: 'incidents/:incident/tasks/new',
    section,
    subject: theIncident,
    text: (words) => words.response.add,
    sample: () => ({ title: '…' }),
    next: ({ incident }) => `/incidents/${incident}#tasks`,
  }),
  commandForm(TakeIncidentTask, {
    ...onTask,
    path: 'incidents/:incident/tasks/:task/take',
    text: (words) => words.response.take,
    initial: () => ({ minutes: USUAL_MINUTES }),
    sample: () => ({ minutes: USUAL_MINUTES }),
  }),
  commandForm(ReportOnIncidentTask, {
    ...onTask,
    path: 'incidents/:incident/tasks/:task/report',
    text: (words) => words.response.report,
    initial: () => ({ minutes: USUAL_MINUTES }),
    sample: () => ({ report: '…', minutes: USUAL_MINUTES }),
  }),
  commandForm(FinishIncidentTask, {
    ...onTask,
    path: 'incidents/:incident/tasks/:task/finish',
    text: (words) => words.response.finish,
    sample: () => ({}),
  }),
  commandForm(GiveBackIncidentTask, {
    ...onTask,
    path: 'incidents/:incident/tasks/:task/give-back',
    text: (words) => words.response.giveBack,
  }),
  commandForm(OrderHold, {
    path: 'incidents/:incident/hold',
    section,
    subject: theIncident,
    text: (words) => words.holds.order,
    initial: () => ({ hours: LONGEST_HOLD_HOURS }),
    sample: () => ({ hours: LONGEST_HOLD_HOURS }),
    next: ({ incident }) => `/incidents/${incident}#hold`,
  }),
  commandForm(LiftHold, { path: 'holds/:hold/lift', section, subject: theHold, text: (words) => words.holds.lift }),
];
