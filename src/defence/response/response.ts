// The decider for who is coming to an incident, its countdown and its tasks. A task reopens if the person who took it
// does not report in time.
import { checkCorrection, isMember, type Correctable, type Membership } from '#community';
import { undertakingSettledEvent } from '#governance';
import {
  accept,
  type Act,
  after,
  decider,
  type Decision,
  defined,
  type Fold,
  ignoreUnknown,
  type Instant,
  instantOf,
  msOf,
  refuse,
  SYSTEM_ACTOR,
} from '#kernel';
import { incidentRejections, type Incident, type KnownIncident } from '../incidents/index.ts';
import { listStillEscalating, type Escalation, hasAnsweredAll, listKindsToAnswer } from './escalation.ts';
import { responseRejections as rejections } from './rejections.ts';
import type {
  AddIncidentTask,
  CorrectIncidentTask,
  FinishIncidentTask,
  GiveBackIncidentTask,
  ReleaseResponder,
  ReopenOverdueTasks,
  ReportOnIncidentTask,
  SetCountdown,
  SetOutForIncident,
  StopCountdown,
  TakeIncidentTask,
  TurnBackFromIncident,
} from './response.commands.ts';
import { type OfTask, responderKey, type ResponseEvent, type TaskEvent } from './response.events.ts';

export const TASK_STATES = ['open', 'taken', 'done'] as const;

const MAX_UNFINISHED = 100;

type Progress =
  | { readonly state: 'open' | 'done' }
  | { readonly state: 'taken'; readonly by: string; readonly reportBy: Instant };
type Task = Correctable & Progress & { readonly title: string };

interface Response {
  readonly coming: readonly string[];
  readonly isCounting: boolean;
  readonly tasks: Readonly<Record<string, Task>>;
}

const withTask = (response: Response, { task, title }: OfTask, progress: Progress): Response => ({
  ...response,
  tasks: { ...response.tasks, [task]: { title, corrections: response.tasks[task]?.corrections ?? 0, ...progress } },
});

function evolve(state: Response, { type, data }: ResponseEvent): Response {
  switch (type) {
    case 'ResponderSetOut':
      return { ...state, coming: [...state.coming, data.by] };
    case 'ResponderTurnedBack':
      return { ...state, coming: state.coming.filter((person) => person !== data.by) };
    case 'CountdownSet':
    case 'CountdownStopped':
      return { ...state, isCounting: type === 'CountdownSet' };
    case 'IncidentTaskAdded':
    case 'IncidentTaskGivenBack':
    case 'IncidentTaskOverdue':
      return withTask(state, data, { state: 'open' });
    case 'IncidentTaskTaken':
    case 'IncidentTaskReported':
      return withTask(state, data, { state: 'taken', by: data.by, reportBy: data.reportBy });
    case 'IncidentTaskFinished':
      return withTask(state, data, { state: 'done' });
    case 'IncidentTaskCorrected': {
      const before = state.tasks[data.task];
      const task = before && { ...before, title: data.title, corrections: before.corrections + 1 };
      return task ? { ...state, tasks: { ...state.tasks, [data.task]: task } } : state;
    }
    case 'AlarmEscalated':
      return state;
    default:
      return ignoreUnknown(state, type);
  }
}

const responseFold: Fold<ResponseEvent, Response> = {
  name: 'response',
  initial: { coming: [], isCounting: false, tasks: {} },
  evolve,
};

export interface ResponseContext extends Act {
  readonly incident: Incident;
  readonly escalation: Escalation;
  readonly membership: Membership;
}

const findAnswered = ({ escalation, now }: ResponseContext) => ({ kinds: listKindsToAnswer(escalation, now) });

function findResumed({ escalation, now }: ResponseContext) {
  const resumes = listStillEscalating(escalation, now);
  return resumes.length > 0 ? { resumes } : {};
}

/** @throws Rejection NoSuchIncident, IncidentOver */
export function requireOpenIncident(incident: Incident): KnownIncident {
  if (incident.status === 'absent') throw incidentRejections.NoSuchIncident();
  if (incident.status !== 'open') throw incidentRejections.IncidentOver();
  return incident;
}

/**
 * Checks that the actor is a member and the incident is open, and returns the fields common to all response events.
 * @throws Rejection MayNotRespond, NoSuchIncident, IncidentOver
 */
function requireResponder({ incident, membership, actor }: ResponseContext) {
  if (!isMember(membership)) throw rejections.MayNotRespond();
  return { incident: requireOpenIncident(incident).incident, by: actor };
}

function requireUnfinishedTask(
  id: string,
  { tasks }: Response,
  context: ResponseContext,
): { task: Task; data: OfTask } {
  const who = requireResponder(context);
  const task = tasks[id];
  if (!task) throw rejections.NoSuchTask();
  if (task.state === 'done') throw rejections.TaskFinished();
  return { task, data: { ...who, task: id, title: task.title } };
}

function requireOwnTask(id: string, state: Response, context: ResponseContext): OfTask {
  const { task, data } = requireUnfinishedTask(id, state, context);
  if (task.state !== 'taken' || task.by !== context.actor) throw rejections.NotYourTask();
  return data;
}

/** Adds the earliest report deadline to each event. The service checks for overdue tasks at that time. */
function withNextDue(state: Response, events: readonly TaskEvent[]): TaskEvent[] {
  const tasks = Object.values(events.reduce(evolve, state).tasks);
  const [nextDue] = tasks.flatMap((task) => (task.state === 'taken' ? task.reportBy : [])).toSorted();
  return events.map((event) => ({ ...event, data: { ...event.data, ...defined({ nextDue }) } }) as TaskEvent);
}

const acceptWithNextDue = (state: Response, ...events: readonly TaskEvent[]) => accept(...withNextDue(state, events));

export const responseDecider = decider<ResponseEvent, Response>()({
  ...responseFold,
  decide: {
    SetOutForIncident(_: SetOutForIncident, _state, context: ResponseContext) {
      const data = requireResponder(context);
      if (hasAnsweredAll(context.escalation, data.by)) throw rejections.OnYourWayAlready();
      return accept({ type: 'ResponderSetOut', data: { ...data, ...findAnswered(context) } });
    },

    TurnBackFromIncident(_: TurnBackFromIncident, { coming }, context: ResponseContext) {
      const data = requireResponder(context);
      if (!coming.includes(data.by)) throw rejections.NotOnYourWay();
      return accept({ type: 'ResponderTurnedBack', data: { ...data, ...findResumed(context) } });
    },

    SetCountdown(command: SetCountdown, _, context: ResponseContext) {
      const who = requireResponder(context);
      const endsAt = instantOf(msOf(command.endsAt));
      if (endsAt <= context.now) throw rejections.CountdownInThePast();
      return accept({ type: 'CountdownSet', data: { ...who, endsAt, loss: command.loss.trim() } });
    },

    StopCountdown(_: StopCountdown, { isCounting }, context: ResponseContext) {
      const data = requireResponder(context);
      if (!isCounting) throw rejections.NoCountdownRunning();
      return accept({ type: 'CountdownStopped', data });
    },

    AddIncidentTask({ title }: AddIncidentTask, state, context: ResponseContext) {
      const data = { ...requireResponder(context), task: context.newId(), title: title.trim() };
      const waiting = Object.values(state.tasks).filter((task) => task.state !== 'done');
      if (waiting.length >= MAX_UNFINISHED) throw rejections.TooManyTasks();
      return acceptWithNextDue(state, { type: 'IncidentTaskAdded', data });
    },

    /** Any member may correct a task, since any of them could have added it. The incident may be over. */
    CorrectIncidentTask({ incident, task: id, title }: CorrectIncidentTask, { tasks }, context: ResponseContext) {
      if (!isMember(context.membership)) throw rejections.MayNotRespond();
      const task = tasks[id];
      if (!task) throw rejections.NoSuchTask();
      const fault = checkCorrection(task);
      if (fault) return refuse(fault);
      const data = { incident, task: id, title: title.trim(), by: context.actor };
      return accept({ type: 'IncidentTaskCorrected', data });
    },

    TakeIncidentTask({ task: id, minutes }: TakeIncidentTask, state, context: ResponseContext) {
      const { task, data } = requireUnfinishedTask(id, state, context);
      if (task.state === 'taken') throw rejections.TaskTaken({ by: task.by });
      const reportBy = after(context.now, { minutes });
      return acceptWithNextDue(state, {
        type: 'IncidentTaskTaken',
        data: { ...data, reportBy, ...findAnswered(context) },
      });
    },

    ReportOnIncidentTask({ task, report, minutes }: ReportOnIncidentTask, state, context: ResponseContext) {
      const data = { ...requireOwnTask(task, state, context), report, reportBy: after(context.now, { minutes }) };
      return acceptWithNextDue(state, { type: 'IncidentTaskReported', data });
    },

    /** Any member may finish a task, since the person who did the work often has no hand free for a phone. */
    FinishIncidentTask({ task, report }: FinishIncidentTask, state, context: ResponseContext) {
      const { task: before, data } = requireUnfinishedTask(task, state, context);
      const resumed = before.state === 'taken' ? findResumed(context) : {};
      return acceptWithNextDue(state, {
        type: 'IncidentTaskFinished',
        data: { ...data, ...defined({ report }), ...resumed },
      });
    },

    GiveBackIncidentTask: ({ task }: GiveBackIncidentTask, state, context: ResponseContext) =>
      acceptWithNextDue(state, {
        type: 'IncidentTaskGivenBack',
        data: { ...requireOwnTask(task, state, context), ...findResumed(context) },
      }),

    ReleaseResponder(
      { incident, person: by }: ReleaseResponder,
      state,
      context: ResponseContext,
    ): Decision<ResponseEvent> {
      const data = { incident, by, because: 'left', ...findResumed(context) } as const;
      const held = Object.entries(state.tasks).filter(([, task]) => task.state === 'taken' && task.by === by);
      const given = held.map(([task, { title }]): TaskEvent => ({
        type: 'IncidentTaskGivenBack',
        data: { ...data, task, title },
      }));
      const turned = state.coming.includes(by) ? [{ type: 'ResponderTurnedBack', data } as const] : [];
      if (given.length + turned.length === 0)
        return refuse(rejections.NotYourTask(), undertakingSettledEvent(responderKey(incident, by)));
      return accept<ResponseEvent>(...withNextDue(state, given), ...turned);
    },

    ReopenOverdueTasks(_: ReopenOverdueTasks, state, context: ResponseContext) {
      const { incident } = requireOpenIncident(context.incident);
      const overdue = Object.entries(state.tasks).flatMap(([id, task]): TaskEvent[] => {
        if (task.state !== 'taken' || context.now < task.reportBy) return [];
        const { title, by, reportBy } = task;
        return [
          { type: 'IncidentTaskOverdue', data: { incident, task: id, title, by, reportBy, ...findResumed(context) } },
        ];
      });
      if (context.actor !== SYSTEM_ACTOR || overdue.length === 0) return refuse(rejections.NoTaskOverdue());
      return acceptWithNextDue(state, ...overdue);
    },
  },
});
