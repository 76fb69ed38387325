// Everything that happened in an incident, in order, for its printed account.
import type { HoldTables } from '#custody';
import type { Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { SabotageRow } from '../../defence-log/index.ts';
import { listIncidentTasks, listResponders, type ResponseTables } from '../../response/index.ts';
import { listOutdatedNotes } from '../../sabotage/pages/draft.ts';
import type { IncidentEntries, IncidentRow } from '../index.ts';
import { describeAlarm } from './known.tsx';
import { describeGoods, type Losses } from './losses.tsx';

export interface Moment {
  readonly at: Instant;
  readonly what: string;
  /** Somebody's own words. */
  readonly said?: string | null;
}

export interface TimelineSources extends IncidentEntries, Losses {
  readonly parts: readonly IncidentRow[];
  readonly reports: readonly SabotageRow[];
  readonly response: ResponseTables;
  readonly holds: HoldTables;
}

function listSightings(sources: TimelineSources): Moment[] {
  const { visit, alarms, notes, reports } = sources;
  const { timeline: words, known } = visit.words.incidents;
  const outdated = reports.flatMap((report) => listOutdatedNotes(sources, report));
  return [
    ...reports.flatMap(({ occurredAt: at, reporter }) =>
      at ? { at, what: words.happened({ name: visit.name(reporter) }) } : [],
    ),
    ...alarms.map((alarm) => ({ at: alarm.tappedAt ?? alarm.at, what: `${describeAlarm(visit, alarm)}.` })),
    ...notes.map(({ key, at, by, text, evidence }) => {
      const what = words[evidence.length > 0 ? 'photo' : 'note']({ name: visit.capitalisedName(by) });
      return outdated.includes(key) ? { at, what: `${what} ${known.outdated}` } : { at, what, said: text };
    }),
  ];
}

function listResponse(visit: Visit, incident: IncidentRow, { response, holds }: TimelineSources): Moment[] {
  const { timeline: words } = visit.words.incidents;
  const done = listIncidentTasks(response, incident).filter(({ state }) => state === 'done');
  return [
    ...listResponders(response, incident).map(({ at, by }) => ({
      at,
      what: words.setOut({ name: visit.capitalisedName(by) }),
    })),
    ...done.map(({ changedAt: at, by, title }) => ({
      at,
      what: words.task({ name: visit.capitalisedName(by ?? '') }),
      said: title,
    })),
    ...[...holds.hold.scan({ incident: incident.key })].map(({ orderedAt: at, location: place }) => ({
      at,
      what: words.hold({ place }),
    })),
  ];
}

function listLosses(losses: Losses): Moment[] {
  const { visit, thefts } = losses;
  const { timeline: words } = visit.words.incidents;
  return thefts.flatMap((theft) => [
    {
      at: theft.at,
      what: words.stolen({ goods: describeGoods(losses, theft), name: visit.name(theft.by) }),
      said: theft.reason,
    },
    ...theft.recoveries.map(({ at, by, quantity }) => ({
      at,
      what: words.recovered({ goods: describeGoods(losses, theft, quantity), name: visit.name(by) }),
    })),
  ]);
}

export function listTimeline(sources: TimelineSources): Moment[] {
  const { visit, row, parts } = sources;
  const { closedAt, closedBy } = row;
  const closing = closedAt && {
    at: closedAt,
    what: visit.words.incidents.timeline.closed({ name: visit.capitalisedName(closedBy ?? '') }),
  };
  return [
    ...listSightings(sources),
    ...[row, ...parts].flatMap((incident) => listResponse(visit, incident, sources)),
    ...listLosses(sources),
    ...(closing ? [closing] : []),
  ].toSorted((a, b) => a.at.localeCompare(b.at));
}
