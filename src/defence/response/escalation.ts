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
  /** When each person set out, unless they have turned back. */
  readonly setOutAt: Readonly<Record<string, Instant>>;
  readonly taskTakenAt?: Instant;
  readonly turnedBackAt?: Instant;
  readonly steps: readonly Step[];
}

const answersFold: Fold<ResponseEvent, Answers> = {
  name: 'answers',
  initial: { setOutAt: {}, steps: [] },
  evolve(state, { type, data, time }) {
    const at = instantOf(time);
    if (type === 'ResponderSetOut') return { ...state, setOutAt: { ...state.setOutAt, [data.by]: at } };
    if (type === 'IncidentTaskTaken') return { ...state, taskTakenAt: at };
    if (type === 'ResponderTurnedBack') {
      const { [data.by]: _gone, ...setOutAt } = state.setOutAt;
      return { ...state, setOutAt, turnedBackAt: at };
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

const covers = (at: Instant | undefined, alarm: EscalatingAlarm): boolean =>
  at !== undefined && alarm.at < after(at, COVER);

const isAnswered = ({ answers }: Escalation, alarm: EscalatingAlarm): boolean =>
  answers.some(({ setOutAt, taskTakenAt }) =>
    [...Object.values(setOutAt), taskTakenAt].some((at) => covers(at, alarm)),
  );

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

function findNextStep({ answers }: Escalation, alarm: EscalatingAlarm): Pick<NextStep, 'to' | 'due'> | undefined {
  const steps = answers.flatMap((one) => one.steps);
  const goesAsFar = ({ escalatesTo }: Step) => escalatesTo === 'members' || alarm.escalatesTo === 'officers';
  const taken = steps.findLast(
    (step) => step.to === 'officers' && step.kind === alarm.kind && covers(step.at, alarm) && goesAsFar(step),
  );
  if (taken && (taken.escalatesTo === 'officers' || steps.some(({ to }) => to === 'members'))) return undefined;
  const to = taken ? 'members' : 'officers';
  const usual = after(taken?.at ?? alarm.at, WAIT_BEFORE[to]);
  const resumed = answers.flatMap(({ turnedBackAt }) =>
    turnedBackAt ? after(turnedBackAt, WAIT_BEFORE.officers) : [],
  );
  return { to, due: resumed.reduce((latest, one) => (one > latest ? one : latest), usual) };
}

/** What will happen unless somebody answers, earliest first. */
export const listNextSteps = (escalation: Escalation, now: Instant): NextStep[] =>
  escalation.incidents
    .flatMap((incident) =>
      incident.escalating.flatMap((alarm) => {
        const next = isAnswered(escalation, alarm) ? undefined : findNextStep(escalation, alarm);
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
    /** A timer only says when to look. One message to all members is enough, whatever alarms are due. */
    EscalateAlarms(
      { incident, timer }: EscalateAlarms,
      _: null,
      { escalation, now }: Act & { readonly escalation: Escalation },
    ) {
      const due = listNextSteps(escalation, now).filter(
        (step) => step.incident.incident === incident && step.due <= now,
      );
      const toMembers = due.find(({ to }) => to === 'members');
      const taken = due.filter((step) => step.to === 'officers' || step === toMembers);
      return accept<AlarmEscalated | UndertakingEvent>(undertakingSettledEvent(timer), ...taken.map(toEscalatedEvent));
    },
  },
});
