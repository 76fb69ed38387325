// The view of incidents with their alarms, notes and thefts, plus alarm plans and the emergency number.
import { compareWordings, wordingColumns, wordingsTable } from '#community';
import { instantOf, type Recorded } from '#kernel';
import { facts, json, oneOf, redactRows, temporal, view, type RowsOf } from '#runtime';
import { sceneOf, type IncidentEvent, type IncidentKind, type Remainder, type Site } from './incident.events.ts';
import { union, type IncidentState } from './incident.ts';
import { isEmptyPlan, type PlanEvent } from './alarm-plan.ts';
import { findingOf, withoutSuspicion } from './standing.ts';
import type { TheftLinkEvent } from './theft-link.ts';

const tables = {
  incident: temporal(
    {
      kind: oneOf<IncidentKind>(),
      /** The distinct kinds of the incident's alarms. */
      kinds: json<readonly IncidentKind[]>(),
      scene: 'text',
      place: 'text?',
      facility: 'text?',
      location: 'text?',
      by: 'text',
      device: 'text?',
      state: oneOf<IncidentState>(),
      openedAt: 'instant',
      closedAt: 'instant?',
      closedBy: 'text?',
      cause: 'text?',
      lost: 'text?',
      change: 'text?',
      partOf: 'text?',
      isAccident: 'boolean',
      movedAt: 'integer?',
      agreedAt: 'instant?',
      agreedBy: 'text?',
      reopenedAt: 'instant?',
      reopenedBy: 'text?',
    },
    [['state'], ['scene'], ['partOf']],
    { text: ['kind', 'location', 'cause', 'lost', 'change'], code: 'kind' },
  ),
  /** The incidents that stand as an accident or a false alarm, with the kinds that reopening gives them back. */
  finding: temporal(
    {
      by: 'text',
      at: 'instant',
      agreedBy: json<readonly string[]>(),
      /** Whether sabotage was reported, and the finding is not agreed yet. */
      isAwaited: 'boolean',
      kind: oneOf<IncidentKind>(),
      kinds: json<readonly IncidentKind[]>(),
    },
    [['isAwaited']],
  ),
  /** One row for each alarm, and for each report that was added without one, keyed by its log position. */
  alarm: temporal(
    {
      incident: 'text',
      kind: oneOf<IncidentKind>(),
      by: 'text',
      contacts: json<readonly string[]>(),
      repeats: 'boolean',
      sabotage: 'text?',
      tappedAt: 'instant?',
      at: 'instant',
      location: 'text?',
      passedOn: 'boolean',
      lockedPhoneOf: 'text?',
      device: 'text?',
      reading: 'text?',
      isReportOnly: 'boolean',
    },
    [['incident'], ['sabotage']],
  ),
  /** The alarms that were moved away from an incident. `to` is the incident that they were in afterwards. */
  departure: facts(
    {
      incident: 'text',
      to: 'text',
      kinds: json<readonly IncidentKind[]>(),
      by: 'text',
      location: 'text',
      at: 'instant',
    },
    [['incident']],
  ),
  /** Members' notes on incidents, keyed by log position. The text is encrypted. */
  note: temporal(
    {
      incident: 'text',
      by: 'text',
      text: 'text?',
      evidence: json<readonly string[]>(),
      at: 'instant',
      isWithdrawn: 'boolean',
    },
    [['incident']],
  ),
  /** The thefts that belong to incidents, keyed by the log position of their booking. */
  theft: temporal({ incident: 'text', lot: 'text' }, [['incident']]),
  /** Every wording of each incident's closing note. */
  wording: wordingsTable({ cause: 'text', lost: 'text?', change: 'text?' }),
  /** Alarm plans, keyed by place or facility id. `call` and `phone` are encrypted. */
  plan: temporal({ contacts: json<readonly string[]>(), firstStep: 'text?', call: 'text?', phone: 'text?' }),
  /** The public emergency number. This table has at most one row. */
  emergency: temporal({ number: 'text' }),
};

export const EMERGENCY_ROW = 'public';

type AlarmEvent = Recorded<Extract<IncidentEvent, { type: 'IncidentOpened' | 'AlarmJoined' }>>;

function addAlarm({ type, data, position, time }: AlarmEvent, rows: RowsOf<typeof tables>): void {
  const {
    incident,
    kind,
    by,
    contacts,
    sabotage = null,
    tappedAt = null,
    location = null,
    lockedPhoneOf = null,
    device = null,
    reading = null,
  } = data;
  const repeats = type === 'AlarmJoined' && data.repeats;
  const passedOn = type === 'AlarmJoined' && data.passedOn === true;
  const row = { incident, kind, by, contacts, repeats, sabotage, tappedAt, location, passedOn, lockedPhoneOf };
  rows.alarm.open(String(position), { ...row, device, reading, isReportOnly: false, at: instantOf(time) });
}

type NoteEvent = Recorded<Extract<IncidentEvent, { type: 'IncidentClosed' | 'ClosingNoteCorrected' }>>;

function addFinding(rows: RowsOf<typeof tables>, incident: string, by: string, time: number): void {
  if (rows.finding.current(incident)) return;
  const { kind, kinds } = rows.incident.require(incident);
  const isAwaited = kinds.includes('sabotage');
  rows.finding.open(incident, { by, at: instantOf(time), agreedBy: [], isAwaited, kind, kinds });
  rows.incident.change(incident, { kind: withoutSuspicion(kind), kinds: union(kinds.map(withoutSuspicion), []) });
}

function removeFinding(rows: RowsOf<typeof tables>, incident: string): void {
  const finding = rows.finding.current(incident);
  if (!finding) return;
  rows.incident.change(incident, { kind: finding.kind, kinds: finding.kinds, agreedAt: null, agreedBy: null });
  rows.finding.close(incident);
}

const toFirstAlarmColumns = ({ kind, by, device, at }: Remainder['first']) => ({
  kind,
  by,
  device: device ?? null,
  openedAt: at,
});

const OPEN = {
  state: 'open',
  closedAt: null,
  closedBy: null,
  cause: null,
  lost: null,
  change: null,
  isAccident: false,
  agreedAt: null,
  agreedBy: null,
} as const;

function openIncident(
  rows: RowsOf<typeof tables>,
  incident: string,
  { first, kinds }: Omit<Remainder, 'incident'>,
  site: Site,
): void {
  const { place = null, facility = null, location = null } = site;
  rows.incident.open(incident, {
    ...toFirstAlarmColumns(first),
    kinds,
    scene: sceneOf(site, first.kind),
    place,
    facility,
    location,
    partOf: null,
    movedAt: null,
    ...OPEN,
    reopenedAt: null,
    reopenedBy: null,
  });
}

function writeClosingNote({ data, time }: NoteEvent, rows: RowsOf<typeof tables>): void {
  const { incident, by, cause, lost = null, change = null, isAccident = false } = data;
  rows.incident.change(incident, { cause, lost, change, isAccident });
  rows.wording.add({ ...wordingColumns(incident, by, time), cause, lost, change });
  if (findingOf(rows.incident.require(incident))) addFinding(rows, incident, by, time);
  else removeFinding(rows, incident);
}

export const incidentsView = view<IncidentEvent | PlanEvent | TheftLinkEvent>()({
  name: 'incidents',
  version: 10,
  tables,
  withoutWithdrawn(past, present, viewer) {
    const { replacementOf, wordings } = compareWordings(past.wording, present.wording, viewer);
    return {
      wording: wordings,
      incident: redactRows(past.incident, (row) => {
        const { cause, lost, change } = (row.cause !== null && replacementOf(row.key)) || row;
        return { ...row, cause, lost, change, agreedAt: row.agreedAt ?? present.incident.require(row.key).agreedAt };
      }),
      note: redactRows(past.note, (row) => {
        const { text, isWithdrawn } = row.by === viewer.person ? row : present.note.require(row.key);
        return { ...row, text, isWithdrawn };
      }),
    };
  },
  project: {
    IncidentOpened(event, rows) {
      const { data, time } = event;
      openIncident(rows, data.incident, { first: { ...data, at: instantOf(time) }, kinds: [data.kind] }, data);
      addAlarm(event, rows);
    },
    AlarmJoined(event, rows) {
      const { incident, kind, by, location = '', passedOn, correctsPlace, wasPartOf, moved } = event.data;
      const { kinds } = rows.incident.require(incident);
      if (!passedOn) rows.incident.change(incident, { kinds: union(kinds, [kind]) });
      if (correctsPlace) rows.incident.change(incident, { movedAt: event.position });
      if (wasPartOf) {
        const at = instantOf(event.time);
        rows.departure.add({ incident: wasPartOf, to: incident, kinds: moved?.kinds ?? [kind], by, location, at });
      }
      addAlarm(event, rows);
    },
    IncidentSplit({ data: { incident, alarms, left } }, rows) {
      const [first] = alarms;
      if (first) openIncident(rows, incident, { first, kinds: [...new Set(alarms.map(({ kind }) => kind))] }, {});
      for (const { key } of alarms) rows.alarm.change(key, { incident });
      for (const one of left)
        rows.incident.change(one.incident, { ...toFirstAlarmColumns(one.first), kinds: one.kinds });
    },
    IncidentReportAdded({ data, position, time }, rows) {
      const { incident } = data;
      const { kinds, location } = rows.incident.require(incident);
      const silent = {
        contacts: [],
        repeats: true,
        tappedAt: null,
        passedOn: false,
        lockedPhoneOf: null,
        device: null,
        reading: null,
      };
      const row = { ...data, ...silent, location, isReportOnly: true, at: instantOf(time) };
      rows.incident.change(incident, { kinds: union(kinds, ['sabotage']) });
      rows.alarm.open(String(position), { ...row, kind: 'sabotage' });
    },
    TheftLinked: ({ data: { theft, incident, lot } }, rows) => rows.theft.open(String(theft), { incident, lot }),
    TheftUnlinked: ({ data }, rows) => rows.theft.close(String(data.theft)),
    IncidentLocated: (
      { data: { incident, scene, place = null, facility = null, location = null, partOf = null } },
      rows,
    ) => rows.incident.change(incident, { scene, place, facility, location, partOf }),
    IncidentNoteAdded: ({ data: { incident, by, text = null, evidence }, position, time }, rows) =>
      rows.note.open(String(position), { incident, by, text, evidence, at: instantOf(time), isWithdrawn: false }),
    IncidentNoteWithdrawn: ({ data }, rows) => rows.note.change(String(data.note), { text: null, isWithdrawn: true }),
    IncidentClosed(event, rows) {
      const { incident, by, outcome } = event.data;
      rows.incident.change(incident, { state: outcome, closedAt: instantOf(event.time), closedBy: by });
      writeClosingNote(event, rows);
    },
    ClosingNoteCorrected: writeClosingNote,
    IncidentFindingAgreed({ data: { incident, by, isFinal }, time }, rows) {
      const { agreedBy, isAwaited } = rows.finding.require(incident);
      rows.finding.change(incident, { agreedBy: [...agreedBy, by], isAwaited: isAwaited && !isFinal });
      if (isFinal) rows.incident.change(incident, { agreedAt: instantOf(time), agreedBy: by });
    },
    IncidentReopened({ data: { incident, by }, time }, rows) {
      removeFinding(rows, incident);
      rows.incident.change(incident, { ...OPEN, reopenedAt: instantOf(time), reopenedBy: by });
    },
    AlarmPlanSaved({ data }, rows) {
      const { site, contacts, firstStep = null, call = null, phone = null } = data;
      if (rows.plan.current(site)) rows.plan.close(site);
      if (!isEmptyPlan(data)) rows.plan.open(site, { contacts, firstStep, call, phone });
    },
    EmergencyNumberSet({ data }, rows) {
      rows.emergency.put(EMERGENCY_ROW, data);
    },
  },
});
