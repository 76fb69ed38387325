// Queries on incidents and alarm plans. Only members may read them; the emergency number is public.
import type { WordsReader } from '#community';
import { listTheftsOfLot, type HeapTables, type Theft } from '#custody';
import { after, maySee, type Instant, type Viewer } from '#kernel';
import type { Page, ReaderOf } from '#runtime';
import { mayAgree } from './finding.decider.ts';
import { OFFICER_ROLES, union, type IncidentState } from './incident.ts';
import { EMERGENCY_ROW, type incidentsView } from './incidents.view.ts';
import { findingOf, mayReadWords, withoutSuspicion } from './standing.ts';

export type IncidentTables = ReaderOf<typeof incidentsView.tables>;
type RowIn<T extends keyof IncidentTables> = NonNullable<ReturnType<IncidentTables[T]['get']>>;

type Decrypt = WordsReader['open'];

export type IncidentRow = RowIn<'incident'>;
export type AlarmRow = RowIn<'alarm'>;
export type DepartureRow = RowIn<'departure'>;
export type NoteRow = RowIn<'note'>;
export type ClosingWording = RowIn<'wording'>;
export type IncidentTheft = Theft & { readonly incident: string };
export type PlanRow = RowIn<'plan'>;

export const maySeeIncidents = (viewer: Viewer): boolean => maySee(viewer, ['community']);

export const incidentById = (tables: IncidentTables, viewer: Viewer, id: string): IncidentRow | undefined =>
  maySeeIncidents(viewer) ? tables.incident.get(id) : undefined;

/** A page of incidents, newest first. Empty for non-members. */
export const listIncidents = (
  tables: IncidentTables,
  viewer: Viewer,
  where: { readonly state?: IncidentState; readonly scene?: string },
  asked: { readonly after?: string; readonly limit?: number } = {},
): Page<IncidentRow> =>
  maySeeIncidents(viewer) ? tables.incident.find({ where, order: 'newest', ...asked }) : { rows: [] };

/** What a read key gets: the kind, the state and the times. The rest could name a person or a place. */
export function toIncidentForKey(row: IncidentRow) {
  const { key, since, kind, kinds, state, openedAt, closedAt, partOf, isAccident, agreedAt, reopenedAt } = row;
  const shown = { key, since, kind, kinds, state, openedAt, closedAt, partOf, isAccident, agreedAt, reopenedAt };
  const places = { scene: null, place: null, facility: null, location: null, movedAt: null };
  const people = { by: null, device: null, closedBy: null, agreedBy: null, reopenedBy: null };
  const words = { cause: null, lost: null, change: null };
  return { ...shown, ...places, ...people, ...words } satisfies Record<keyof IncidentRow, unknown>;
}

/** If so, closing this one is no all-clear for its place. An older one that nobody has closed does not count. */
export const hasNewerOpenIncident = ({ incident }: IncidentTables, { scene, openedAt }: IncidentRow): boolean =>
  incident.find({ where: { scene, state: 'open' } }).rows.some((other) => other.openedAt >= openedAt);

/** The incidents that have become part of this one. */
export const listIncidentParts = (tables: IncidentTables, { key }: IncidentRow): IncidentRow[] => [
  ...tables.incident.scan({ partOf: key }),
];

/** Adds the kinds of its parts to an incident, as the pages show it. */
export const withKindsOfParts = (tables: IncidentTables, row: IncidentRow): IncidentRow => ({
  ...row,
  kinds: union(
    row.kinds,
    listIncidentParts(tables, row).flatMap(({ kinds }) => kinds),
  ),
});

/** The incident as the pages show it: a part leads to the whole. */
export const wholeIncidentOf = (tables: IncidentTables, row: IncidentRow): IncidentRow =>
  withKindsOfParts(tables, row.partOf === null ? row : tables.incident.require(row.partOf));

/** Like `listIncidents`, but an incident and its parts are one row. */
export function listWholeIncidents(...query: Parameters<typeof listIncidents>): Page<IncidentRow> {
  const [tables] = query;
  const page = listIncidents(...query);
  return { ...page, rows: page.rows.flatMap((row) => (row.partOf === null ? withKindsOfParts(tables, row) : [])) };
}

/** Alarms and notes are keyed by their log position. */
const byKey = (a: { readonly key: string }, b: { readonly key: string }): number => Number(a.key) - Number(b.key);

/** An incident's alarms, oldest first. */
export function listIncidentAlarms(tables: IncidentTables, row: IncidentRow): AlarmRow[] {
  const alarms = [...tables.alarm.scan({ incident: row.key })].toSorted(byKey);
  return findingOf(row) ? alarms.map((alarm) => ({ ...alarm, kind: withoutSuspicion(alarm.kind) })) : alarms;
}

/** A reopened incident is only in doubt. It is an emergency again once somebody raises the alarm. */
export function isEmergency(tables: IncidentTables, { key, state, reopenedAt }: IncidentRow): boolean {
  if (state !== 'open') return false;
  if (reopenedAt === null) return true;
  return Iterator.from(tables.alarm.scan({ incident: key })).some(
    ({ at, isReportOnly }) => !isReportOnly && at > reopenedAt,
  );
}

/** Somebody who cannot tell whether it was an accident is not asked for ever. The incident's page still offers it. */
const ASKED_TO_AGREE_FOR = { days: 30 };

/** The incidents with sabotage reports that were lately found to be none, and that wait for the viewer to agree. */
export function listFindingsToAgree(tables: IncidentTables, viewer: Viewer, now: Instant): IncidentRow[] {
  const { person, member, roles } = viewer;
  if (!member || person === undefined) return [];
  const isOfficer = OFFICER_ROLES.some((role) => roles.includes(role));
  const waiting = new Map<string, IncidentRow>();
  for (const finding of tables.finding.scan({ isAwaited: true })) {
    if (now >= after(finding.at, ASKED_TO_AGREE_FOR)) continue;
    const row = tables.incident.require(finding.key);
    const reporters = listIncidentAlarms(tables, row).flatMap(({ by, sabotage }) => (sabotage === null ? [] : by));
    const whole = wholeIncidentOf(tables, row);
    if (mayAgree(person, isOfficer, finding, reporters)) waiting.set(whole.key, whole);
  }
  return [...waiting.values()];
}

const decryptOrNull = (encrypted: string | null, open: Decrypt): string | null =>
  encrypted === null ? null : (open(encrypted) ?? null);

/** An incident's notes, decrypted, oldest first. */
export const listIncidentNotes = (
  tables: IncidentTables,
  { key, agreedAt }: IncidentRow,
  { viewer, open }: WordsReader,
): NoteRow[] =>
  Array.from(tables.note.scan({ incident: key }), (row) => ({
    ...row,
    text: mayReadWords(viewer, row.by, agreedAt) ? decryptOrNull(row.text, open) : null,
  }));

export interface IncidentEntries {
  readonly alarms: readonly AlarmRow[];
  readonly departures: readonly DepartureRow[];
  readonly notes: readonly NoteRow[];
}

/** The alarms and notes of an incident and its parts, oldest first. */
export function listIncidentEntries(tables: IncidentTables, row: IncidentRow, reader: WordsReader): IncidentEntries {
  const all = [row, ...listIncidentParts(tables, row)];
  return {
    alarms: all.flatMap((one) => listIncidentAlarms(tables, one)).toSorted(byKey),
    departures: all.flatMap(({ key }) => [...tables.departure.scan({ incident: key })]),
    notes: all.flatMap((one) => listIncidentNotes(tables, one, reader)).toSorted(byKey),
  };
}

/** The thefts that belong to an incident or its parts, as their bookings stand now. One that was struck out is gone. */
export const listIncidentThefts = (tables: IncidentTables, heaps: HeapTables, row: IncidentRow): IncidentTheft[] =>
  [row, ...listIncidentParts(tables, row)]
    .flatMap(({ key }) => [...tables.theft.scan({ incident: key })])
    .flatMap(({ key, lot, incident }) =>
      listTheftsOfLot(heaps, lot).flatMap((theft) => (String(theft.position) === key ? { ...theft, incident } : [])),
    );

/** The alarm plan of the first of `sites` that has one. */
export function findAlarmPlan(tables: IncidentTables, sites: readonly string[], open: Decrypt): PlanRow | undefined {
  const row = sites.map((site) => tables.plan.get(site)).find((plan) => plan !== undefined);
  return row && { ...row, call: decryptOrNull(row.call, open), phone: decryptOrNull(row.phone, open) };
}

export const findEmergencyNumber = (tables: IncidentTables): string | null =>
  tables.emergency.get(EMERGENCY_ROW)?.number ?? null;
