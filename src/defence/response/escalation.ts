// An alarm that nobody answers goes further: to keepers and stewards, and then to all members.
import type { LoadNow } from '#community';
import { undertakingSettledEvent, type UndertakingEvent } from '#governance';
import { accept, after, decider, defined, instantOf, type Act, type Fold, type Instant } from '#kernel';
import {
  ESCALATION_LIMIT,
  incidentFold,
  incidentStream,
  loadIncidentParts,
  type EscalatingAlarm,
  type EscalationStep,
  type KnownIncident,
} from '../incidents/index.ts';
import type { EscalateAlarms } from './response.commands.ts';
import { responseStream, type AlarmEscalated, type ResponseEvent } from './response.events.ts';

/** Each wait starts at the step before, so that an outage never sends two steps at once. */
export const WAIT_BEFORE = { officers: { minutes: 5 }, members: { minutes: 10 } } as const;

/** An answer covers the alarms of this long after it. So does a step, or a sensor would repeat it every ten minutes. */
const COVER = { hours: 1 };

type Step = Pick<AlarmEscalated['data'], 'kind' | 'to' | 'escalatesTo'> & { readonly at: Instant };

interface Answers {
  /** When each answer that still stands was given, by the person who set out, or the task that was taken. */
  readonly answeredAt: Readonly<Record<string, Instant>>;
  /** When an answer was last taken back, by the incident whose five minutes then started again. */
  readonly resumedAt: Readonly<Record<string, Instant>>;
  readonly steps: readonly Step[];
}

const answerKeyOf = ({ by, task = by }: { readonly by: string; readonly task?: string }): string => task;

const answersFold: Fold<ResponseEvent, Answers> = {
  name: 'answers',
  initial: { answeredAt: {}, resumedAt: {}, steps: [] },
  evolve(state, { type, data, time }) {
    const at = instantOf(time);
    if (type === 'ResponderSetOut' || type === 'IncidentTaskTaken')
      return { ...state, answeredAt: { ...state.answeredAt, [answerKeyOf(data)]: at } };
    if (type === 'ResponderTurnedBack' || type === 'IncidentTaskGivenBack') {
      const { [answerKeyOf(data)]: _gone, ...answeredAt } = state.answeredAt;
      const resumed = Object.fromEntries((data.resumes ?? []).map((incident) => [incident, at]));
      return { ...state, answeredAt, resumedAt: { ...state.resumedAt, ...resumed } };
    }
    if (type === 'AlarmEscalated') {
      const { kind, to, escalatesTo } = data;
      return { ...state, steps: [...state.steps, { kind, to, escalatesTo, at }] };
    }
    return state;
  },
};

/** An open incident and all that are joined with it. They share their answers and their steps. */
export interface Escalation {
  readonly incidents: readonly KnownIncident[];
  readonly answers: readonly Answers[];
}

export function loadEscalation(id: string, load: LoadNow): Escalation {
  const own = load(incidentFold, incidentStream(id));
  const whole = own.status === 'open' && own.partOf ? load(incidentFold, incidentStream(own.partOf)) : own;
  const incidents = whole.status === 'open' ? [whole, ...loadIncidentParts(whole, load)] : [];
  return { incidents, answers: incidents.map(({ incident }) => load(answersFold, responseStream(incident))) };
}

const covers = (at: Instant, alarm: EscalatingAlarm): boolean => alarm.at < after(at, COVER);

const isAnswered = ({ answers }: Escalation, alarm: EscalatingAlarm): boolean =>
  answers.some(({ answeredAt }) => Object.values(answeredAt).some((at) => covers(at, alarm)));

/** If so, even somebody who set out earlier may answer again. */
export const hasUnansweredAlarm = (escalation: Escalation): boolean =>
  escalation.incidents.some(({ escalating }) => escalating.some((alarm) => !isAnswered(escalation, alarm)));

/** The incidents that have an alarm which is recent enough to go further. */
export const listStillEscalating = ({ incidents }: Escalation, now: Instant): string[] =>
  incidents
    .filter(({ escalating }) => escalating.some(({ raisedAt }) => now < after(raisedAt, ESCALATION_LIMIT)))
    .map(({ incident }) => incident);

export interface NextStep {
  readonly incident: KnownIncident;
  readonly alarm: EscalatingAlarm;
  readonly to: EscalationStep;
  readonly due: Instant;
}

function findNextStep({ answers }: Escalation, incident: string, alarm: EscalatingAlarm) {
  const steps = answers.flatMap((one) => one.steps);
  const isLastStep = alarm.escalatesTo === 'officers' || steps.some(({ to }) => to === 'members');
  // All members are woken only for an alarm that the officers' step could still have been about.
  const leadsOn = ({ escalatesTo, at }: Step) =>
    escalatesTo === 'members' && alarm.at <= after(at, WAIT_BEFORE.members);
  const taken = steps.findLast(
    (step) =>
      step.to === 'officers' && step.kind === alarm.kind && (isLastStep ? covers(step.at, alarm) : leadsOn(step)),
  );
  if (taken && isLastStep) return undefined;
  const to: EscalationStep = taken ? 'members' : 'officers';
  const usual = after(taken?.at ?? alarm.at, WAIT_BEFORE[to]);
  const resumed = answers
    .flatMap(({ resumedAt }) => resumedAt[incident] ?? [])
    .map((at) => after(at, WAIT_BEFORE.officers));
  return { to, due: resumed.reduce((latest, one) => (one > latest ? one : latest), usual) };
}

/** What will happen unless somebody answers, earliest first. */
export const listNextSteps = (escalation: Escalation, now: Instant): NextStep[] =>
  escalation.incidents
    .flatMap((incident) =>
      incident.escalating.flatMap((alarm) => {
        const next = isAnswered(escalation, alarm) ? undefined : findNextStep(escalation, incident.incident, alarm);
        const tooLate = after(alarm.raisedAt, ESCALATION_LIMIT);
        return next && next.due < tooLate && now < tooLate ? { incident, alarm, ...next } : [];
      }),
    )
    .toSorted((a, b) => a.due.localeCompare(b.due));

function toEscalatedEvent({ incident: { incident, contacts, location }, alarm, to }: NextStep): AlarmEscalated {
  const { kind, escalatesTo, by, raisedAt } = alarm;
  const data = { incident, kind, to, escalatesTo, by, contacts, ...defined({ location }), raisedAt };
  return { type: 'AlarmEscalated', data };
}

export const escalationDecider = decider<AlarmEscalated | UndertakingEvent, null>()({
  name: 'escalating',
  initial: null,
  evolve: () => null,
  decide: {
    /** A timer only says when to look. Alarms that are due together share a message: one for each kind, or to all members. */
    EscalateAlarms({ timer }: EscalateAlarms, _: null, { escalation, now }: Act & { readonly escalation: Escalation }) {
      const due = listNextSteps(escalation, now).filter((step) => step.due <= now);
      const taken = [...Map.groupBy(due, ({ to, alarm }) => (to === 'members' ? to : alarm.kind)).values()].flatMap(
        (alike) => alike.find(({ alarm }) => alarm.escalatesTo === 'members') ?? alike.slice(0, 1),
      );
      return accept<AlarmEscalated | UndertakingEvent>(undertakingSettledEvent(timer), ...taken.map(toEscalatedEvent));
    },
  },
});
