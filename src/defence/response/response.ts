// The decider for an incident's countdown and tasks. A task reopens if the person who took it does not report in time.
import { isMember, type Membership } from '#community';
import {
  accept,
  after,
  decider,
  defined,
  instantOf,
  msOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Fold,
  type Instant,
} from '#kernel';
import type { Incident, KnownIncident } from '../incidents/incident.ts';
import { incidentRejections } from '../incidents/rejections.ts';
import { responseRejections as rejections } from './rejections.ts';
import type {
  AddIncidentTask,
  FinishIncidentTask,
  GiveBackIncidentTask,
  ReopenOverdueTasks,
  ReportOnIncidentTask,
  SetCountdown,
  StopCountdown,
  TakeIncidentTask,
} from './response.commands.ts';
import type { OfTask, ResponseEvent, TaskEvent } from './response.events.ts';

export const TASK_STATES = ['open', 'taken', 'done'] as const;

const MOST_UNFINISHED = 100;

type Task = { readonly title: string } & (
  | { readonly state: 'open' | 'done' }
  | { readonly state: 'taken'; readonly by: string; readonly reportBy: Instant }
);

interface Response {
  readonly isCounting: boolean;
  readonly tasks: Readonly<Record<string, Task>>;
}

function taskAfter({ type, data }: TaskEvent): Task {
  const { title, by } = data;
  if (type === 'IncidentTaskTaken' || type === 'IncidentTaskReported')
    return { title, state: 'taken', by, reportBy: data.reportBy };
  return { title, state: type === 'IncidentTaskFinished' ? 'done' : 'open' };
}

function evolve(state: Response, event: ResponseEvent): Response {
  if (event.type === 'CountdownSet' || event.type === 'CountdownStopped')
    return { ...state, isCounting: event.type === 'CountdownSet' };
  return { ...state, tasks: { ...state.tasks, [event.data.task]: taskAfter(event) } };
}

const responseFold: Fold<ResponseEvent, Response> = {
  name: 'response',
  initial: { isCounting: false, tasks: {} },
  evolve,
};

export interface Responding extends Act {
  readonly incident: Incident;
  readonly membership: Membership;
}

/** @throws Rejection NoSuchIncident, IncidentOver */
export function stillOpen(incident: Incident): KnownIncident {
  if (incident.status === 'absent') throw incidentRejections.NoSuchIncident();
  if (incident.status !== 'open') throw incidentRejections.IncidentOver();
  return incident;
}

/**
 * Checks that the actor is a member and the incident is open, and returns the fields common to all response events.
 * @throws Rejection MayNotRespond, NoSuchIncident, IncidentOver
 */
function responder({ incident, membership, actor }: Responding) {
  if (!isMember(membership)) throw rejections.MayNotRespond();
  return { incident: stillOpen(incident).incident, by: actor };
}

function unfinished(id: string, { tasks }: Response, context: Responding): { task: Task; data: OfTask } {
  const who = responder(context);
  const task = tasks[id];
  if (!task) throw rejections.NoSuchTask();
  if (task.state === 'done') throw rejections.TaskFinished();
  return { task, data: { ...who, task: id, title: task.title } };
}

function own(id: string, state: Response, context: Responding): OfTask {
  const { task, data } = unfinished(id, state, context);
  if (task.state !== 'taken' || task.by !== context.actor) throw rejections.NotYourTask();
  return data;
}

/**
 * Accepts the events, adding the earliest report deadline to each. The service checks for overdue tasks at that time.
 */
function withNextDue(state: Response, ...events: readonly TaskEvent[]) {
  const tasks = Object.values(events.reduce(evolve, state).tasks);
  const [nextDue] = tasks.flatMap((task) => (task.state === 'taken' ? task.reportBy : [])).toSorted();
  return accept(
    ...events.map((event) => ({ ...event, data: { ...event.data, ...defined({ nextDue }) } }) as TaskEvent),
  );
}

export const responding = decider<ResponseEvent, Response>()({
  ...responseFold,
  decide: {
    SetCountdown(command: SetCountdown, _, context: Responding) {
      const who = responder(context);
      const endsAt = instantOf(msOf(command.endsAt));
      if (endsAt <= context.now) throw rejections.CountdownInThePast();
      return accept({ type: 'CountdownSet', data: { ...who, endsAt, loss: command.loss.trim() } });
    },

    StopCountdown(_: StopCountdown, { isCounting }, context: Responding) {
      const data = responder(context);
      if (!isCounting) throw rejections.NoCountdownRunning();
      return accept({ type: 'CountdownStopped', data });
    },

    AddIncidentTask({ title }: AddIncidentTask, state, context: Responding) {
      const data = { ...responder(context), task: context.newId(), title: title.trim() };
      const waiting = Object.values(state.tasks).filter((task) => task.state !== 'done');
      if (waiting.length >= MOST_UNFINISHED) throw rejections.TooManyTasks();
      return withNextDue(state, { type: 'IncidentTaskAdded', data });
    },

    TakeIncidentTask({ task: id, minutes }: TakeIncidentTask, state, context: Responding) {
      const { task, data } = unfinished(id, state, context);
      if (task.state === 'taken') throw rejections.TaskTaken({ by: task.by });
      const reportBy = after(context.now, { minutes });
      return withNextDue(state, { type: 'IncidentTaskTaken', data: { ...data, reportBy } });
    },

    ReportOnIncidentTask({ task, report, minutes }: ReportOnIncidentTask, state, context: Responding) {
      const data = { ...own(task, state, context), report, reportBy: after(context.now, { minutes }) };
      return withNextDue(state, { type: 'IncidentTaskReported', data });
    },

    /** Any member may finish a task, since the person who did the work often has no hand free for a phone. */
    FinishIncidentTask({ task, report }: FinishIncidentTask, state, context: Responding) {
      const data = { ...unfinished(task, state, context).data, ...defined({ report }) };
      return withNextDue(state, { type: 'IncidentTaskFinished', data });
    },

    GiveBackIncidentTask: ({ task }: GiveBackIncidentTask, state, context: Responding) =>
      withNextDue(state, { type: 'IncidentTaskGivenBack', data: own(task, state, context) }),

    ReopenOverdueTasks(_: ReopenOverdueTasks, state, context: Responding) {
      const { incident } = stillOpen(context.incident);
      const overdue = Object.entries(state.tasks).flatMap(([id, task]): TaskEvent[] => {
        if (task.state !== 'taken' || context.now < task.reportBy) return [];
        const { title, by, reportBy } = task;
        return [{ type: 'IncidentTaskOverdue', data: { incident, task: id, title, by, reportBy } }];
      });
      if (context.actor !== SYSTEM_ACTOR || overdue.length === 0) return refuse(rejections.NoTaskOverdue());
      return withNextDue(state, ...overdue);
    },
  },
});
