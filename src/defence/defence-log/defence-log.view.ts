// The defence log view: refused requests, denied offers, evidence, and sabotage reports with their corroborations.
import { instantOf, msOf } from '#kernel';
import { temporal, view, type RowsOf } from '#runtime';
import type { AttemptEvent } from '#custody';
import type { CharterEvent, EvidenceEvent, PartyEvent } from '#community';
import { addEntry, dayCountTables, setTimeZone, type Group } from '../day-counts/index.ts';
import type { Alarm, IncidentEvent } from '../incidents/index.ts';
import type { SabotageEvent } from '../sabotage/sabotage.ts';

/** Columns shared by refused requests and denied offers. */
const refusalColumns = {
  lot: 'text',
  material: 'text',
  /** The amount, as an exact decimal in the row's `unit`, which is a UN/CEFACT code. */
  amount: 'text',
  unit: 'text',
  passes: 'text?',
  /** Every clause that denied the transfer, as `[{ protocol, clause, words }]`. */
  clauses: 'json',
  /** Every barrier that blocked the transfer, as `[{ barrier, words }]`. */
  barriers: 'json',
  charterRevision: 'integer',
  /** The id of the person who made the request or offer. */
  actor: 'text',
  at: 'instant',
} as const;

const tables = {
  /** Refused requests, keyed by attempt id. */
  attempt: temporal({ ...refusalColumns, lot: 'text?', kind: 'text', act: 'text', party: 'text', transfer: 'text?' }, [
    ['party'],
    ['lot'],
    ['party', 'lot'],
  ]),
  /**
   * Each party's running count of refused requests, keyed by party id. `under` breaks the count down by protocol and
   * barrier. To count a period, subtract the count at its start.
   */
  attempts: temporal({ all: 'integer', under: 'json' }),
  /** Offers that a protocol or a barrier denied, keyed by attempt id. */
  deniedOffer: temporal({ ...refusalColumns, from: 'text', intendedReceiver: 'text', request: 'text?' }, [
    ['from'],
    ['lot'],
    ['intendedReceiver'],
  ]),
  /** Uploaded evidence files, keyed by the file's hash. */
  evidence: temporal({ size: 'integer', mediaType: 'text', by: 'text', filedAt: 'instant' }),
  /** Sabotage reports, keyed by the report's id. The statement is encrypted. */
  sabotage: temporal(
    {
      facility: 'text?',
      reporter: 'text',
      statement: 'text',
      evidence: 'json',
      occurredAt: 'instant?',
      needed: 'integer',
      corroborations: 'integer',
      state: 'text',
      reportedAt: 'instant',
      confirmedAt: 'instant?',
      place: 'text?',
      location: 'text?',
      outcome: 'text?',
      awaitsWitnesses: 'boolean',
    },
    [['facility'], ['state'], ['facility', 'state'], ['awaitsWitnesses']],
  ),
  /** Witnesses' corroborations of sabotage reports, keyed by `<report id>/<person id>`. */
  corroboration: temporal({ sabotage: 'text', by: 'text', statement: 'text?', at: 'instant' }, [['sabotage']]),
  /** The members who said that they saw nothing, keyed like `corroboration`. */
  declined: temporal({ at: 'instant' }),
  /** The ids of each incident's sabotage reports, keyed by the incident's id. */
  incidentReports: temporal({ ids: 'json' }),
  /** The ids of the outside parties. */
  outsider: temporal({}),
  ...dayCountTables,
};

type Rows = RowsOf<typeof tables>;
type Attempted = Extract<AttemptEvent, { type: 'SiphonAttempted' }>['data'];

/** The codes of the protocols and the ids of the barriers that refused a request or an offer, each once. */
export const listDecidingRules = ({ clauses, barriers = [] }: Pick<Attempted, 'clauses' | 'barriers'>): string[] => [
  ...new Set([...clauses.map(({ protocol }) => protocol), ...barriers.map(({ barrier }) => barrier)]),
];

const groupOfRefusal = (rows: Rows, party: string, refusal: AttemptEvent['data']): Group => ({
  party,
  isOutside: rows.outsider.current(party) && true,
  material: refusal.material,
  rules: listDecidingRules(refusal),
});

/** Adds an attempt to the party's running totals. */
function countAttempt(rows: Rows, attempt: Attempted): void {
  const { party } = attempt;
  const before = rows.attempts.current(party);
  const under: Record<string, number> = { ...(before?.under as Readonly<Record<string, number>> | undefined) };
  for (const rule of listDecidingRules(attempt)) under[rule] = (under[rule] ?? 0) + 1;
  if (before) rows.attempts.change(party, { all: before.all + 1, under });
  else rows.attempts.open(party, { all: 1, under });
}

const reportsOfIncident = (rows: Rows, incident: string) =>
  rows.incidentReports.cell(incident, 'ids') as readonly string[] | undefined;

function linkReportToIncident({ data: { incident, sabotage } }: { readonly data: Alarm }, rows: Rows): void {
  if (sabotage === undefined) return;
  const ids = reportsOfIncident(rows, incident);
  if (ids) rows.incidentReports.change(incident, { ids: [...ids, sabotage] });
  else rows.incidentReports.open(incident, { ids: [sabotage] });
}

export const corroborationKey = (sabotage: string, by: string): string => `${sabotage}/${by}`;

type DefenceEvent = AttemptEvent | CharterEvent | EvidenceEvent | IncidentEvent | PartyEvent | SabotageEvent;

export const defenceLogView = view<DefenceEvent>()({
  name: 'defence-log',
  version: 9,
  tables,
  project: {
    CommunityFounded: ({ data }, rows) => setTimeZone(rows, data.timeZone),
    PartyRegistered({ data: { party, kind } }, rows) {
      if (kind !== 'facility') rows.outsider.open(party, {});
    },

    SiphonAttempted({ data, time }, rows) {
      const {
        attempt,
        lot = null,
        quantity,
        passes = null,
        transfer = null,
        barriers = [],
        counts: _counts,
        ...rest
      } = data;
      addEntry(rows, { kind: 'attempt', id: attempt, time, group: groupOfRefusal(rows, data.party, data) });
      rows.attempt.open(attempt, { ...rest, ...quantity, lot, passes, transfer, barriers, at: instantOf(time) });
      countAttempt(rows, data);
    },
    OfferDenied({ data, time }, rows) {
      const { attempt, quantity, request = null, barriers = [], ...rest } = data;
      rows.deniedOffer.open(attempt, { ...rest, ...quantity, request, barriers, at: instantOf(time) });
      addEntry(rows, { kind: 'offer', id: attempt, time, group: groupOfRefusal(rows, data.intendedReceiver, data) });
    },
    EvidenceFiled: ({ data: { hash, ...filed }, time }, rows) =>
      rows.evidence.open(hash, { ...filed, filedAt: instantOf(time) }),

    SabotageReported({ data, time }, rows) {
      const { sabotage, occurredAt = null, facility = null, place = null, location = null, ...rest } = data;
      const waiting = { corroborations: 0, state: 'reported', confirmedAt: null, outcome: null, awaitsWitnesses: true };
      const reported = { ...rest, occurredAt, facility, place, location, ...waiting };
      rows.sabotage.open(sabotage, { ...reported, reportedAt: instantOf(time) });
      const happened = occurredAt === null ? time : msOf(occurredAt);
      addEntry(rows, { kind: 'sabotage', id: sabotage, time: happened, group: { party: data.facility } });
    },
    SabotageCorroborated({ data, time }, rows) {
      const { sabotage, by, statement = null } = data;
      rows.corroboration.open(corroborationKey(sabotage, by), { sabotage, by, statement, at: instantOf(time) });
      rows.sabotage.change(sabotage, { corroborations: (rows.sabotage.current(sabotage)?.corroborations ?? 0) + 1 });
    },
    SabotageEvidenceAdded({ data: { sabotage, evidence } }, rows) {
      const before = (rows.sabotage.current(sabotage)?.evidence ?? []) as readonly string[];
      rows.sabotage.change(sabotage, { evidence: [...before, ...evidence] });
    },
    SabotageConfirmed: ({ data, time }, rows) =>
      rows.sabotage.change(data.sabotage, { state: 'confirmed', confirmedAt: instantOf(time), awaitsWitnesses: false }),
    CorroborationDeclined: ({ data: { sabotage, by }, time }, rows) =>
      rows.declined.open(corroborationKey(sabotage, by), { at: instantOf(time) }),
    IncidentOpened: linkReportToIncident,
    AlarmJoined: linkReportToIncident,
    IncidentClosed({ data: { incident, outcome } }, rows) {
      for (const sabotage of reportsOfIncident(rows, incident) ?? [])
        rows.sabotage.change(sabotage, { outcome, awaitsWitnesses: false });
    },
  },
});
