// Everything that happened in an incident, in order, for its printed account. Its page and its replay show
// the part that says who was alerted and who answered.
import type { HoldTables, Theft } from '#custody';
import type { Quantity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { SabotageRow } from '#defence/defence-log';
import { listIncidentTasks, type ResponseTables } from '#defence/response';
import type { IncidentEntries, IncidentRow } from '#defence/incidents';
import { describeAlarm, describeDeparture, type Moment, describeRepeats, joinRepeats } from './known.tsx';
import { describeGoods, type Losses } from './losses.tsx';

export interface TimelineSources extends IncidentEntries, Losses {
  readonly parts: readonly IncidentRow[];
  readonly reports: readonly SabotageRow[];
  readonly outdatedNotes: readonly string[];
  readonly response: ResponseTables;
  readonly holds: HoldTables;
  readonly callout: readonly Moment[];
}

/**
 * Who was alerted to an incident and its parts, when the alarm went further, and who answered or turned back.
 * @param alertings each with its log position
 */
export function listCallout(
  visit: Visit,
  { answer, escalation, task: tasks }: ResponseTables,
  incidents: readonly string[],
  alertings: readonly (Moment & { readonly since: number })[],
): Moment[] {
  const { timeline: words } = visit.words.incidents;
  const responses = incidents.flatMap((incident) => [
    ...Array.from(escalation.scan({ incident }), ({ at, since, to }) => ({ at, since, what: words.escalated[to] })),
    ...Array.from(answer.scan({ incident }), ({ at, since, act, by, task }) => {
      const said = task && tasks.require(task).title;
      return { at, since, what: words[act]({ name: visit.capitalisedName(by) }), said };
    }),
  ]);
  return [...alertings, ...responses].toSorted((a, b) => a.since - b.since);
}

function listSightings({ visit, alarms, departures, notes, reports, outdatedNotes }: TimelineSources): Moment[] {
  const { timeline: words, known } = visit.words.incidents;
  return [
    ...reports.flatMap(({ occurredAt: at, reporter }) =>
      at ? { at, what: words.happened({ name: visit.name(reporter) }) } : [],
    ),
    ...joinRepeats(alarms).map((alarm) => ({
      at: alarm.tappedAt ?? alarm.at,
      what: `${describeAlarm(visit, alarm)}.${describeRepeats(visit, alarm)}`,
    })),
    ...departures.map((one) => ({ at: one.at, what: `${describeDeparture(visit, one)}.` })),
    ...notes.map(({ key, at, by, text, evidence, isWithdrawn }) => {
      const what = words[evidence.length > 0 ? 'photo' : 'note']({ name: visit.capitalisedName(by) });
      if (isWithdrawn) return { at, what: `${what} ${visit.words.defence.withdrawn}.` };
      return outdatedNotes.includes(key) ? { at, what: `${what} ${known.outdated}` } : { at, what, said: text };
    }),
  ];
}

function listResponse({ visit, response, holds }: TimelineSources, incident: IncidentRow): Moment[] {
  const { task, hold } = visit.words.incidents.timeline;
  const named = (by: string | null) => ({ name: visit.capitalisedName(by ?? '') });
  const done = listIncidentTasks(response, incident).filter(({ state }) => state === 'done');
  const ordered = [...holds.hold.scan({ incident: incident.key })];
  return [
    ...done.map(({ changedAt, by, title }) => ({ at: changedAt, what: task(named(by)), said: title })),
    ...ordered.map(({ orderedAt, location }) => ({ at: orderedAt, what: hold({ place: location }) })),
  ];
}

function listBookings(losses: Losses, theft: Theft): Moment[] {
  const { stolen, recovered } = losses.visit.words.incidents.timeline;
  const booked = (by: string, part: Quantity) => ({
    name: losses.visit.name(by),
    goods: describeGoods(losses, theft, part),
  });
  return [
    { at: theft.at, what: stolen(booked(theft.by, theft.taken)), said: theft.reason },
    ...theft.recoveries.map(({ at, by, quantity }) => ({ at, what: recovered(booked(by, quantity)) })),
  ];
}

function listEndings({ visit, row }: TimelineSources): Moment[] {
  const { timeline: words, finding } = visit.words.incidents;
  const steps = [
    [row.reopenedAt, row.reopenedBy, words.reopened],
    [row.closedAt, row.closedBy, row.state === 'false-alarm' ? words.falseAlarm : words.closed],
    [row.agreedAt, row.agreedBy, finding.agreed[row.isAccident ? 'accident' : 'false-alarm']],
  ] as const;
  return steps.flatMap(([at, by, tell]) => (at && by ? { at, what: tell({ name: visit.capitalisedName(by) }) } : []));
}

export function listTimeline(sources: TimelineSources): Moment[] {
  const { row, parts, thefts } = sources;
  return [
    ...listSightings(sources),
    ...sources.callout,
    ...[row, ...parts].flatMap((incident) => listResponse(sources, incident)),
    ...thefts.flatMap((theft) => listBookings(sources, theft)),
    ...listEndings(sources),
  ].toSorted((a, b) => a.at.localeCompare(b.at));
}
