// The state of an incident, folded from its events, and who is alerted by its alarms.
import { listActiveHolders, type CommunityTables, type Correctable } from '#community';
import { defined, ignoreUnknown, instantOf, type Fold, type Instant, type Recorded, after } from '#kernel';
import {
  INCIDENT_ENDINGS,
  sceneOf,
  type Alarm,
  type EscalationStep,
  type IncidentEvent,
  type IncidentKind,
  type Site,
} from './incident.events.ts';
import { findingOf } from './standing.ts';

export const INCIDENT_STATES = ['open', ...INCIDENT_ENDINGS] as const;
export type IncidentState = (typeof INCIDENT_STATES)[number];

/** An alarm goes no further once nobody has been on it for this long. So a restore wakes nobody for an old one. */
export const ESCALATION_LIMIT = { hours: 1 };

export interface EscalatingAlarm extends Pick<Alarm, 'kind' | 'by' | 'device' | 'reading'> {
  readonly escalatesTo: EscalationStep;
  /** When it arrived. `raisedAt` is earlier if a phone sent it late. */
  readonly at: Instant;
  readonly raisedAt: Instant;
}

/** Who can close any incident. */
export const OFFICER_ROLES = ['keeper', 'steward', 'guardian'] as const;

/** That an incident was an accident or a false alarm. */
export interface MadeFinding {
  /** Who closed it so, or corrected its closing note to say so. */
  readonly by: string;
  readonly agreedBy: readonly string[];
  readonly isAgreed: boolean;
}

export interface KnownIncident extends Site {
  readonly status: IncidentState;
  readonly incident: string;
  /** The kind of the first alarm. */
  readonly kind: IncidentKind;
  /** The kinds of its alarms and reports. */
  readonly kinds: readonly IncidentKind[];
  readonly lastAlarmAt: Instant;
  /** Everybody who raised an alarm or added a report, in order. */
  readonly raisers: readonly string[];
  /** The raisers without devices and locked phones. */
  readonly raisingMembers: readonly string[];
  /** The authors of its sabotage reports. */
  readonly reporters: readonly string[];
  /** The contacts listed in any of the incident's alarms. */
  readonly contacts: readonly string[];
  /** When people were last alerted to each kind of alarm. */
  readonly alertedAt: Readonly<Partial<Record<IncidentKind, Instant>>>;
  /** For each kind, whether it was a device that last alerted them. */
  readonly alertedByDevice?: Readonly<Partial<Record<IncidentKind, boolean>>>;
  /** The alarms that go further if nobody answers: of each kind, the latest and those of the hour before it. */
  readonly escalating: readonly EscalatingAlarm[];
  /** Whether a sabotage report, a device or another member's alarm has named its place, which can then no longer be changed. */
  readonly isPlaceConfirmed: boolean;
  /** Each correction of its place. */
  readonly moves: readonly { readonly at: Instant; readonly position: number }[];
  /** Who last said where it is, if anybody did after the alarm. */
  readonly locatedBy?: string;
  /** The incident that was already open where this one was located. The two are shown and closed together. */
  readonly partOf?: string | undefined;
  /** The incidents that have become part of this one, including any that were moved away again. */
  readonly joinedBy: readonly string[];
  /** Reopening keeps it, so that a doubt about an old incident does not mute its device. */
  readonly closedAt?: Instant | undefined;
  /** Who closed it, and how often the note was corrected. Undefined while it is open. */
  readonly closing?: (Correctable & { readonly by: string }) | undefined;
  readonly finding?: MadeFinding | undefined;
}

export type Incident = { readonly status: 'absent' } | KnownIncident;

export const union = <T>(some: readonly T[], others: readonly T[]): T[] => [...new Set([...some, ...others])];

type DataOf<T> = Extract<IncidentEvent, { type: T }>['data'];

function addEscalating(before: readonly EscalatingAlarm[], alarm: Alarm, time: number) {
  const { kind, by, lockedPhoneOf, escalatesTo, tappedAt, device, reading } = alarm;
  if (!escalatesTo) return before;
  const at = instantOf(time);
  const others = before.filter((one) => one.kind !== kind || at < after(one.at, ESCALATION_LIMIT));
  return [
    ...others,
    { kind, by: lockedPhoneOf ?? by, escalatesTo, at, raisedAt: tappedAt ?? at, ...defined({ device, reading }) },
  ];
}

const raisingMemberOf = ({ by, device, lockedPhoneOf }: Alarm): string[] => ((device ?? lockedPhoneOf) ? [] : [by]);

const reporterOf = ({ by, sabotage }: Alarm): string[] => (sabotage === undefined ? [] : [by]);

/** A correction that only rewords a finding keeps its agreement. */
function withClosingNote(state: KnownIncident, { by, isAccident }: DataOf<'ClosingNoteCorrected'>): KnownIncident {
  if (!findingOf({ state: state.status, isAccident })) return { ...state, finding: undefined };
  return { ...state, finding: state.finding ?? { by, agreedBy: [], isAgreed: false } };
}

function addAlarm(state: KnownIncident, alarm: DataOf<'AlarmJoined'>, time: number, position: number): KnownIncident {
  const { by, kind, contacts, location, sabotage, repeats, passedOn, correctsPlace } = alarm;
  const confirmsPlace = !passedOn && location !== undefined && (sabotage !== undefined || by !== state.raisers[0]);
  return {
    ...state,
    kinds: union(state.kinds, [kind]),
    lastAlarmAt: instantOf(time),
    raisers: passedOn ? state.raisers : union(state.raisers, [by]),
    raisingMembers: passedOn ? state.raisingMembers : union(state.raisingMembers, raisingMemberOf(alarm)),
    reporters: union(state.reporters, reporterOf(alarm)),
    closedAt: undefined,
    contacts: union(state.contacts, contacts),
    alertedAt: repeats ? state.alertedAt : { ...state.alertedAt, [kind]: instantOf(time) },
    ...(!repeats && { alertedByDevice: { ...state.alertedByDevice, [kind]: alarm.device !== undefined } }),
    escalating: addEscalating(state.escalating, alarm, time),
    moves: correctsPlace ? [...state.moves, { at: instantOf(time), position }] : state.moves,
    isPlaceConfirmed: state.isPlaceConfirmed || confirmsPlace,
  };
}

function relocate(
  state: KnownIncident,
  { place, facility, location, partOf, by }: DataOf<'IncidentLocated'>,
): KnownIncident {
  const { place: _place, facility: _facility, ...rest } = state;
  return { ...rest, ...defined({ place, facility, location }), partOf, locatedBy: by };
}

function evolve(state: Incident, { type, data, time, position }: Recorded<IncidentEvent>): Incident {
  if (type === 'IncidentOpened') {
    const { incident, kind, by, contacts, place, facility, location, sabotage, device } = data;
    const site = { ...defined({ place, facility, location }), isPlaceConfirmed: (sabotage ?? device) !== undefined };
    const alarms = { kinds: [kind], lastAlarmAt: instantOf(time), alertedAt: { [kind]: instantOf(time) } };
    const escalating = addEscalating([], data, time);
    return {
      status: 'open',
      incident,
      kind,
      ...site,
      ...alarms,
      ...(device !== undefined && { alertedByDevice: { [kind]: true } }),
      escalating,
      raisers: [by],
      raisingMembers: raisingMemberOf(data),
      reporters: reporterOf(data),
      contacts,
      joinedBy: [],
      moves: [],
    };
  }
  if (state.status === 'absent') return state;
  // The stream also has events about the incidents that are part of this one. Their alarms go out again as they join.
  if (data.incident !== state.incident) {
    if (type !== 'IncidentLocated') return state;
    return { ...state, joinedBy: union(state.joinedBy, [data.incident]), lastAlarmAt: instantOf(time) };
  }
  switch (type) {
    case 'AlarmJoined':
      return addAlarm(state, data, time, position);
    case 'IncidentLocated':
      return relocate(state, data);
    case 'IncidentReportAdded': {
      const raisers = union(state.raisers, [data.by]);
      const reporters = union(state.reporters, [data.by]);
      return { ...state, kinds: union(state.kinds, ['sabotage']), raisers, reporters, isPlaceConfirmed: true };
    }
    case 'IncidentClosed': {
      const closing = { by: data.by, corrections: 0 };
      return withClosingNote({ ...state, status: data.outcome, closedAt: instantOf(time), closing }, data);
    }
    case 'ClosingNoteCorrected': {
      const { closing } = state;
      if (!closing) return state;
      return withClosingNote({ ...state, closing: { ...closing, corrections: closing.corrections + 1 } }, data);
    }
    case 'IncidentFindingAgreed': {
      const { finding } = state;
      if (!finding) return state;
      return { ...state, finding: { ...finding, agreedBy: [...finding.agreedBy, data.by], isAgreed: data.isFinal } };
    }
    case 'IncidentReopened':
      return { ...state, status: 'open', closing: undefined, finding: undefined, escalating: [] };
    case 'IncidentNoteAdded':
    case 'IncidentNoteWithdrawn':
      return state;
    default:
      return ignoreUnknown(state, type);
  }
}

export const incidentFold: Fold<IncidentEvent, Incident> = { name: 'incident', initial: { status: 'absent' }, evolve };

interface OpenAtScene {
  /** Undefined until the first incident there. */
  readonly scene?: string;
  /** The ids of the incidents that are open there, oldest first, without those that are part of another. */
  readonly open: readonly string[];
}

/** Tracks the incidents that are open at one alarm location (see `sceneOf`). */
export const sceneFold: Fold<IncidentEvent, OpenAtScene> = {
  name: 'scene',
  initial: { open: [] },
  evolve(state, { type, data }) {
    const others = state.open.filter((incident) => incident !== data.incident);
    switch (type) {
      case 'IncidentOpened':
        return { scene: sceneOf(data, data.kind), open: [...others, data.incident] };
      // Locating an incident touches the scene that it leaves, and the one that it moves to.
      case 'IncidentLocated':
        return data.formerScene === state.scene
          ? { ...state, open: others }
          : { scene: data.scene, open: [...others, data.incident] };
      case 'IncidentClosed':
        return { ...state, open: others };
      // People have had the all-clear, so a new alarm must not join a reopened incident as a repeat.
      case 'IncidentReopened':
      case 'IncidentFindingAgreed':
      case 'AlarmJoined':
      case 'IncidentReportAdded':
      case 'IncidentNoteAdded':
      case 'IncidentNoteWithdrawn':
      case 'ClosingNoteCorrected':
        return state;
      default:
        return ignoreUnknown(state, type);
    }
  },
};

export const listOfficers = (people: CommunityTables): string[] =>
  (['keeper', 'steward'] as const).flatMap((role) => listActiveHolders(people, role));

/**
 * The people to alert: the site's contacts, and also all keepers and stewards unless one of the contacts can be reached.
 * The person who raised the alarm is never included.
 */
export function peopleToAlert(
  { contacts, by }: Pick<Alarm, 'contacts' | 'by'>,
  people: CommunityTables,
  canBeReached: (person: string) => boolean,
): string[] {
  if (contacts.some(canBeReached)) return [...contacts];
  return union(contacts, listOfficers(people)).filter((person) => person !== by);
}
