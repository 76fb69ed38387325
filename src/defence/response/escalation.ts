// An alarm that nobody answers goes further: to keepers and stewards, and then to all members.
import type { LoadNow } from '#community';
import { undertakingSettledEvent, type UndertakingEvent } from '#governance';
import { accept, after, decider, defined, instantOf, laterOf, type Act, type Fold, type Instant } from '#kernel';
import {
  ESCALATION_LIMIT,
  loadIncidentsTogether,
  type EscalatingAlarm,
  type EscalationStep,
  type KnownIncident,
  INCIDENT_KINDS,
  type IncidentKind,
} from '../incidents/index.ts';
import type { EscalateAlarms } from './response.commands.ts';
import { responseStream, type AlarmEscalated, type ResponseEvent } from './response.events.ts';

/** Each wait starts at the step before, so that an outage never sends two steps at once. */
export const WAIT_BEFORE = { officers: { minutes: 5 }, members: { minutes: 10 } } as const;

/** An answer covers repeats for this long after it. So does a step, or repeated alarms would bring it every ten minutes. */
const COVER = { hours: 1 };

/** An incident may be left open long after it is over. Whoever then turns back, or leaves the town, must wake nobody. */
const OLDEST_ALARM = { days: 1 };

type Step = Pick<AlarmEscalated['data'], 'kind' | 'to' | 'escalatesTo'> & {
  readonly at: Instant;
  readonly position: number;
};

interface Answer {
  /** The person who set out, or the task that was taken. */
  readonly key: string;
  readonly kinds: readonly IncidentKind[] | undefined;
  readonly at: Instant;
  readonly position: number;
  /** When it was taken back, its task was done or became overdue, or its incident moved. */
  readonly endedAt?: Instant | undefined;
}

interface Responses {
  readonly answers: readonly Answer[];
  readonly steps: readonly Step[];
}

const answerKeyOf = ({ by, task = by }: { readonly by: string; readonly task?: string }): string => task;

const answersFold: Fold<ResponseEvent, Responses> = {
  name: 'answers',
  initial: { answers: [], steps: [] },
  evolve(state, { type, data, time, position }) {
    const at = instantOf(time);
    if (type === 'ResponderSetOut' || type === 'IncidentTaskTaken')
      return { ...state, answers: [...state.answers, { key: answerKeyOf(data), kinds: data.kinds, at, position }] };
    if (
      type === 'ResponderTurnedBack' ||
      type === 'IncidentTaskGivenBack' ||
      type === 'IncidentTaskOverdue' ||
      type === 'IncidentTaskFinished'
    ) {
      // After an outage or a restore, the service notices an overdue task long after its helper fell silent.
      const endedAt = type === 'IncidentTaskOverdue' ? data.reportBy : at;
      const end = (one: Answer) => (one.key === answerKeyOf(data) ? { endedAt, ...one } : one);
      return { ...state, answers: state.answers.map(end) };
    }
    if (type === 'AlarmEscalated') {
      const { kind, to, escalatesTo } = data;
      return { ...state, steps: [...state.steps, { kind, to, escalatesTo, at, position }] };
    }
    return state;
  },
};

/** An open incident and all that are joined with it. They share their answers and their steps. */
export interface Escalation extends Responses {
  readonly incidents: readonly KnownIncident[];
}

export function loadEscalation(id: string, load: LoadNow): Escalation {
  const incidents = loadIncidentsTogether(id, load);
  const own = incidents.map(({ incident, moves }) => {
    const { answers, steps } = load(answersFold, responseStream(incident));
    return { answers: answers.map((answer) => endAtMove(answer, moves)), steps };
  });
  const all = [...incidents.flatMap((one) => loadCarriedOver(one, incidents, load) ?? []), ...own];
  return { incidents, answers: all.flatMap(({ answers }) => answers), steps: all.flatMap(({ steps }) => steps) };
}

/**
 * What alarms bring along from the wrong place. Their time there counts as an answer that ends with the move. So their
 * wait and their hour start again, unless that would hold up the same alarm at the new place. Steps that were taken
 * for them in other incidents count as taken at the move, whose message goes to the same people.
 */
function loadCarriedOver(incident: KnownIncident, all: readonly KnownIncident[], load: LoadNow): Responses | undefined {
  const move = incident.moves.at(-1);
  if (!move?.moved) return undefined;
  const { at, moved } = move;
  const waiting = all
    .flatMap((other) => (other === incident ? [] : other.escalating))
    .filter((alarm) => alarm.at <= at && at < after(alarm.at, WAIT_BEFORE.officers));
  const answers = incident.escalating
    .filter((alarm) => alarm.at <= at && !waiting.some(({ kind }) => kind === alarm.kind))
    .map((alarm) => ({ key: '', kinds: [alarm.kind], at: alarm.at, position: 0, endedAt: at }));
  const steps = moved.formerIncidents
    .flatMap((former) => (former === incident.incident ? [] : load(answersFold, responseStream(former)).steps))
    .filter((step) => step.at >= moved.since && step.at <= at);
  return { answers, steps: steps.map((step) => ({ ...step, at })) };
}

/** An answer was for the place that the incident had then. */
function endAtMove(answer: Answer, moves: KnownIncident['moves']): Answer {
  const move = moves.find(({ position }) => position > answer.position);
  return move ? { ...answer, endedAt: [answer.endedAt ?? move.at, move.at].toSorted()[0] } : answer;
}

type Raised = Pick<EscalatingAlarm, 'kind' | 'at' | 'misdatedAt'>;

const covers = (at: Instant, alarm: Raised): boolean => alarm.at < after(at, COVER);

/** `kinds` leaves out an old alarm that had somebody on it. Whoever joins them is on it too. */
const isAbout = ({ kinds, at }: Answer, alarm: Raised): boolean =>
  (kinds?.includes(alarm.kind) ?? true) || at >= after(alarm.at, COVER);

const listAnswersTo = ({ answers }: Escalation, alarm: Raised): Answer[] =>
  answers.filter(
    (answer) => isAbout(answer, alarm) && covers(answer.at, { ...alarm, at: alarm.misdatedAt ?? alarm.at }),
  );

export const isAnswered = (escalation: Escalation, alarm: Raised): boolean =>
  listAnswersTo(escalation, alarm).some(({ endedAt }) => !endedAt);

/** Somebody who is on the way answers again only if another alarm has nobody on it. */
export const hasAnsweredAll = (escalation: Escalation, person: string): boolean =>
  escalation.answers.some(({ key, endedAt }) => key === person && !endedAt) && !hasUnansweredAlarm(escalation);

export const hasUnansweredAlarm = (escalation: Escalation): boolean =>
  escalation.incidents.some(({ escalating }) => escalating.some((alarm) => !isAnswered(escalation, alarm)));

/** What an answer is about now. It leaves out the morning's fire, if that was answered then. */
export function listKindsToAnswer(escalation: Escalation, now: Instant): IncidentKind[] {
  const alarms = escalation.incidents.flatMap(({ escalating, alertedAt }): Raised[] => [
    ...escalating,
    ...INCIDENT_KINDS.flatMap((kind) => (alertedAt[kind] ? { kind, at: alertedAt[kind] } : [])),
  ]);
  const current = alarms.filter((alarm) => now < after(alarm.at, COVER) || !isAnswered(escalation, alarm));
  return [...new Set(current.map(({ kind }) => kind))];
}

/**
 * When an alarm stops going further: an hour after it arrived, or after its last answer ended. An answer that came later
 * than that does not revive it.
 */
function findLimit(escalation: Escalation, alarm: EscalatingAlarm): Instant {
  const oldest = after(alarm.at, OLDEST_ALARM);
  let limit = after(alarm.at, ESCALATION_LIMIT);
  for (const { at, endedAt = oldest } of listAnswersTo(escalation, alarm).toSorted((a, b) => a.position - b.position))
    if (at < limit) limit = laterOf(limit, after(endedAt, ESCALATION_LIMIT));
  return limit < oldest ? limit : oldest;
}

/** The incidents that have an alarm which can still go further. */
export const listStillEscalating = (escalation: Escalation, now: Instant): string[] =>
  escalation.incidents
    .filter(({ escalating }) => escalating.some((alarm) => now < findLimit(escalation, alarm)))
    .map(({ incident }) => incident);

export interface NextStep {
  readonly incident: KnownIncident;
  readonly alarm: EscalatingAlarm;
  readonly to: EscalationStep;
  readonly due: Instant;
}

/** For an alarm that has nobody on it. Its five minutes start again when it loses its last answer. */
function findNextStep(escalation: Escalation, alarm: EscalatingAlarm): Pick<NextStep, 'to' | 'due'> | undefined {
  const { steps } = escalation;
  const isLastStep = alarm.escalatesTo === 'officers' || steps.some(({ to }) => to === 'members');
  // All members are woken only for an alarm that the officers' step could still have been about.
  const leadsOn = ({ escalatesTo, at }: Step) =>
    escalatesTo === 'members' && alarm.at <= after(at, WAIT_BEFORE.members);
  const taken = steps.findLast(
    (step) =>
      step.to === 'officers' && step.kind === alarm.kind && (isLastStep ? covers(step.at, alarm) : leadsOn(step)),
  );
  const ends = listAnswersTo(escalation, alarm).flatMap(({ endedAt }) => endedAt ?? []);
  const aloneSince = ends.reduce(laterOf, alarm.at);
  const resumesAt = after(aloneSince, WAIT_BEFORE.officers);
  if (!taken) return { to: 'officers', due: resumesAt };
  if (!isLastStep) return { to: 'members', due: laterOf(resumesAt, after(taken.at, WAIT_BEFORE.members)) };
  // Those who were alerted have seen that somebody was on it. So the officers must hear when nobody is any more.
  const lastTold = steps.filter(({ to, kind }) => to === 'members' || kind === alarm.kind).map(({ at }) => at);
  const isNews = ends.some((end) => end >= lastTold.reduce(laterOf, alarm.at));
  return isNews ? { to: 'officers', due: resumesAt } : undefined;
}

/** What will happen unless somebody answers, earliest first. */
export const listNextSteps = (escalation: Escalation, now: Instant): NextStep[] =>
  escalation.incidents
    .flatMap((incident) =>
      incident.escalating.flatMap((alarm) => {
        const next = isAnswered(escalation, alarm) ? undefined : findNextStep(escalation, alarm);
        const tooLate = findLimit(escalation, alarm);
        return next && next.due < tooLate && now < tooLate ? { incident, alarm, ...next } : [];
      }),
    )
    .toSorted((a, b) => a.due.localeCompare(b.due));

function toEscalatedEvent({ incident: { incident, contacts, location }, alarm, to }: NextStep): AlarmEscalated {
  const { kind, escalatesTo, by, raisedAt, device, reading } = alarm;
  const data = { incident, kind, to, escalatesTo, by, contacts, ...defined({ location, device, reading }), raisedAt };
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
