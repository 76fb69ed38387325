// The events of an incident's countdown and tasks, and of who is coming. Only members see them.
import { reword, trackWords } from '#community';
import { describeEvents, type Event, type Instant, type LoadNow, type Placed } from '#kernel';
import type { Encrypted } from '#runtime';
import type { EscalationStep, IncidentKind } from '../incidents/index.ts';

/**
 * The stream of an incident's countdown and tasks. It is separate from the incident's own stream, so that task updates
 * never delay an alarm.
 */
export const responseStream = (incident: string): string => `response-${incident}`;

export const responderKey = (incident: string, person: string): string => `${incident}/${person}`;

export interface OfTask {
  readonly incident: string;
  readonly task: string;
  /** What is to be done. */
  readonly title: string;
  /** The person who acted. In `IncidentTaskOverdue`, the person who had taken the task. */
  readonly by: string;
  /**
   * The earliest report deadline among all the incident's tasks after this event. The service checks for overdue tasks
   * at that time.
   */
  readonly nextDue?: Instant;
}

interface Answer {
  /** The kinds of alarm that it answers. Before format 9, an answer covered every kind. */
  readonly kinds?: readonly IncidentKind[];
}

interface AnswerWithdrawn {
  /** The incidents, this one and any joined to it, whose alarms go further again unless somebody else answers. */
  readonly resumes?: readonly string[];
  /** Set if the service did this because `by` left. */
  readonly because?: 'left';
}

export type TaskEvent =
  | Event<'IncidentTaskAdded', OfTask>
  | Event<'IncidentTaskTaken', OfTask & Answer & { readonly reportBy: Instant }>
  | Event<'IncidentTaskReported', OfTask & { readonly report: Encrypted; readonly reportBy: Instant }>
  | Event<'IncidentTaskFinished', OfTask & Pick<AnswerWithdrawn, 'resumes'> & { readonly report?: Encrypted }>
  | Event<'IncidentTaskGivenBack', OfTask & AnswerWithdrawn>
  | Event<'IncidentTaskOverdue', OfTask & Pick<AnswerWithdrawn, 'resumes'> & { readonly reportBy: Instant }>;

/** Not a `TaskEvent`, because it leaves the task's state and deadline as they are. */
type TaskCorrected = Event<'IncidentTaskCorrected', Omit<OfTask, 'nextDue'>>;

type CountdownEvent =
  | Event<
      'CountdownSet',
      { readonly incident: string; readonly by: string; readonly endsAt: Instant; readonly loss: string }
    >
  | Event<'CountdownStopped', { readonly incident: string; readonly by: string }>;

type ResponderEvent =
  | Event<'ResponderSetOut', { readonly incident: string; readonly by: string } & Answer>
  | Event<'ResponderTurnedBack', { readonly incident: string; readonly by: string } & AnswerWithdrawn>;

/** Nobody answered an alarm, so more people are alerted. */
export type AlarmEscalated = Event<
  'AlarmEscalated',
  {
    readonly incident: string;
    readonly kind: IncidentKind;
    /** `officers` are the contacts, keepers and stewards, and whoever raised it. */
    readonly to: EscalationStep;
    /** The last step that this alarm can take. */
    readonly escalatesTo: EscalationStep;
    /** Who raised the alarm. For a locked phone, its owner, and for a device, its key. */
    readonly by: string;
    /** The name of that device, and what it has measured. */
    readonly device?: string;
    readonly reading?: string;
    /** The contacts of the incident's site. */
    readonly contacts: readonly string[];
    readonly location?: string;
    /** When the alarm was raised. */
    readonly raisedAt: Instant;
  }
>;

export type ResponseEvent = TaskEvent | TaskCorrected | CountdownEvent | ResponderEvent | AlarmEscalated;

const visibility = 'community';

const keepTaskWords = trackWords<ResponseEvent>({
  name: 'task-words',
  evolve(state, { type, data, position }) {
    if (type === 'IncidentTaskCorrected') return reword(state, position, data.task, [data.title]);
    return state;
  },
});

const withoutWithdrawn = ({ data: { incident, task, title }, position }: Placed<OfTask>, load: LoadNow) => ({
  title: keepTaskWords(load, responseStream(incident), task, position)(title),
});

export const responseEvents = describeEvents<ResponseEvent>({
  ResponderSetOut: { wire: 'incidents.responder-set-out.v1', visibility },
  ResponderTurnedBack: { wire: 'incidents.responder-turned-back.v1', visibility },
  AlarmEscalated: { wire: 'incidents.alarm-escalated.v1', visibility },
  CountdownSet: { wire: 'incidents.countdown-set.v1', visibility },
  CountdownStopped: { wire: 'incidents.countdown-stopped.v1', visibility },
  IncidentTaskAdded: { wire: 'incidents.task-added.v1', visibility, withoutWithdrawn },
  IncidentTaskCorrected: { wire: 'incidents.task-corrected.v1', visibility, withoutWithdrawn },
  IncidentTaskTaken: { wire: 'incidents.task-taken.v1', visibility, withoutWithdrawn },
  IncidentTaskReported: { wire: 'incidents.task-reported.v1', visibility, withoutWithdrawn },
  IncidentTaskFinished: { wire: 'incidents.task-finished.v1', visibility, withoutWithdrawn },
  IncidentTaskGivenBack: { wire: 'incidents.task-given-back.v1', visibility, withoutWithdrawn },
  IncidentTaskOverdue: { wire: 'incidents.task-overdue.v1', visibility, withoutWithdrawn },
});
