// Everything that happened in an incident, in order, for its printed account.
import type { HoldTables, Theft } from '#custody';
import type { Instant, Quantity } from '#kernel';
import type { SabotageRow } from '../../defence-log/index.ts';
import { listIncidentTasks, listResponders, type ResponseTables } from '../../response/index.ts';
import type { IncidentEntries, IncidentRow } from '../index.ts';
import { describeAlarm } from './known.tsx';
import { describeGoods, type Losses } from './losses.tsx';

interface Moment {
  readonly at: Instant;
  readonly what: string;
  /** Somebody's own words. */
  readonly said?: string | null;
}

export interface TimelineSources extends IncidentEntries, Losses {
  readonly parts: readonly IncidentRow[];
  readonly reports: readonly SabotageRow[];
  readonly outdatedNotes: readonly string[];
  readonly response: ResponseTables;
  readonly holds: HoldTables;
}

function listSightings({ visit, alarms, notes, reports, outdatedNotes }: TimelineSources): Moment[] {
  const { timeline: words, known } = visit.words.incidents;
  return [
    ...reports.flatMap(({ occurredAt: at, reporter }) =>
      at ? { at, what: words.happened({ name: visit.name(reporter) }) } : [],
    ),
    ...alarms.map((alarm) => ({ at: alarm.tappedAt ?? alarm.at, what: `${describeAlarm(visit, alarm)}.` })),
    ...notes.map(({ key, at, by, text, evidence }) => {
      const what = words[evidence.length > 0 ? 'photo' : 'note']({ name: visit.capitalisedName(by) });
      return outdatedNotes.includes(key) ? { at, what: `${what} ${known.outdated}` } : { at, what, said: text };
    }),
  ];
}

function listResponse({ visit, response, holds }: TimelineSources, incident: IncidentRow): Moment[] {
  const { setOut, task, hold } = visit.words.incidents.timeline;
  const named = (by: string | null) => ({ name: visit.capitalisedName(by ?? '') });
  const done = listIncidentTasks(response, incident).filter(({ state }) => state === 'done');
  const ordered = [...holds.hold.scan({ incident: incident.key })];
  return [
    ...listResponders(response, incident).map(({ at, by }) => ({ at, what: setOut(named(by)) })),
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

export function listTimeline(sources: TimelineSources): Moment[] {
  const { visit, row, parts, thefts } = sources;
  const { closed } = visit.words.incidents.timeline;
  return [
    ...listSightings(sources),
    ...[row, ...parts].flatMap((incident) => listResponse(sources, incident)),
    ...thefts.flatMap((theft) => listBookings(sources, theft)),
    ...(row.closedAt ? [{ at: row.closedAt, what: closed({ name: visit.capitalisedName(row.closedBy ?? '') }) }] : []),
  ].toSorted((a, b) => a.at.localeCompare(b.at));
}
