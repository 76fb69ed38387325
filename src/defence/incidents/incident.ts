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
  type MovedAlarms,
  type RaisedAlarm,
  type Remainder,
  type Site,
} from './incident.events.ts';
import { findingOf } from './standing.ts';

export const INCIDENT_STATES = ['open', ...INCIDENT_ENDINGS] as const;
export type IncidentState = (typeof INCIDENT_STATES)[number];

/** An alarm goes no further once nobody has been on it for this long. So a restore wakes nobody for an old one. */
export const ESCALATION_LIMIT = { hours: 1 };

/**
 * Repeat alarms within this time alert nobody. Five people who see the same smoke should not make every phone ring five
 * times.
 */
export const QUIET_PERIOD = { minutes: 10 };

export interface EscalatingAlarm extends Pick<Alarm, 'kind' | 'by' | 'device' | 'reading'> {
  readonly escalatesTo: EscalationStep;
  /** When it arrived. `raisedAt` is earlier if a phone sent it late. */
  readonly at: Instant;
  readonly raisedAt: Instant;
  /** For a resent alarm, the wrong time that it had. Answers from then still count. */
  readonly misdatedAt?: Instant;
}

export interface KnownAlarm extends RaisedAlarm {
  /** Set for a sabotage report, whether or not it raised the alarm. */
  readonly isReport?: true;
  /** The contacts who were alerted to it, at any of its places. */
  readonly alerted: readonly string[];
  /** Who last said where it is, if anybody did after it was raised. */
  readonly locatedBy?: string;
}

interface Move {
  readonly at: Instant;
  readonly position: number;
  /** Absent for a move from before format 10. */
  readonly moved?: MovedAlarms;
}

/** The member or device that an alarm comes from. */
export const raiserOf = ({ by, lockedPhoneOf }: Pick<Alarm, 'by' | 'lockedPhoneOf'>): string => lockedPhoneOf ?? by;

/** Whoever taps a button twice has raised one alarm. */
export const isSameAlarm = (one: Pick<Alarm, 'by' | 'lockedPhoneOf' | 'kind'>, other: typeof one): boolean =>
  one.kind === other.kind && raiserOf(one) === raiserOf(other);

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
  /** Its alarms and reports, oldest first. */
  readonly alarms: readonly KnownAlarm[];
  /** The alarms that were split off, each with the incident that it opened. */
  readonly departed: readonly (RaisedAlarm & { readonly to: string })[];
  /** Everybody who raised an alarm or added a report, in order. */
  readonly raisers: readonly string[];
  /** The raisers without devices and locked phones. */
  readonly raisingMembers: readonly string[];
  /** The authors of its sabotage reports. */
  readonly reporters: readonly string[];
  /** The contacts listed in any of the incident's alarms at its present place. */
  readonly contacts: readonly string[];
  /** When people were last alerted to each kind of alarm. */
  readonly alertedAt: Readonly<Partial<Record<IncidentKind, Instant>>>;
  /** For each kind, whether it was a device that last alerted them. */
  readonly alertedByDevice?: Readonly<Partial<Record<IncidentKind, boolean>>>;
  /** The alarms that go further if nobody answers: of each kind, the latest and those of the hour before it. */
  readonly escalating: readonly EscalatingAlarm[];
  /** Each correction of its place. */
  readonly moves: readonly Move[];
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

function addEscalating(
  before: readonly EscalatingAlarm[],
  alarm: RaisedAlarm & Pick<EscalatingAlarm, 'misdatedAt'>,
): readonly EscalatingAlarm[] {
  const { kind, escalatesTo, at, tappedAt = at, device, reading, misdatedAt } = alarm;
  if (!escalatesTo) return before;
  const others = before.filter((one) => one.kind !== kind || at < after(one.at, ESCALATION_LIMIT));
  return [
    ...others,
    { kind, by: raiserOf(alarm), escalatesTo, at, raisedAt: tappedAt, ...defined({ device, reading, misdatedAt }) },
  ];
}

function toKnownAlarm(alarm: Omit<Alarm, 'incident'>, time: number, position: number): KnownAlarm {
  const { kind, by, contacts, tappedAt, lockedPhoneOf, device, reading, escalatesTo, sabotage } = alarm;
  return {
    key: String(position),
    kind,
    by,
    at: instantOf(time),
    alerted: contacts,
    ...defined({ tappedAt, lockedPhoneOf, device, reading, escalatesTo }),
    ...(sabotage !== undefined && { isReport: true }),
  };
}

/** A repeat alerts nobody, and may rely on the alarm before it to go further. It goes as far if the two are parted. */
function asRepeat(alarm: KnownAlarm, { escalating }: KnownIncident): KnownAlarm {
  const repeated = escalating.findLast(({ kind, at }) => kind === alarm.kind && alarm.at < after(at, QUIET_PERIOD));
  const reach = repeated && (alarm.lockedPhoneOf === undefined ? repeated.escalatesTo : 'officers');
  return { ...defined({ escalatesTo: reach }), ...alarm, alerted: [] };
}

const raisingMemberOf = ({ by, device, lockedPhoneOf }: RaisedAlarm): string[] =>
  (device ?? lockedPhoneOf) ? [] : [by];

/** The fields that list an incident's alarms and who raised them. */
const withAlarms = (alarms: readonly KnownAlarm[]) => ({
  alarms,
  kinds: [...new Set(alarms.map(({ kind }) => kind))],
  raisers: [...new Set(alarms.map(({ by }) => by))],
});

const reporterOf = ({ by, sabotage }: Alarm): string[] => (sabotage === undefined ? [] : [by]);

/** A correction that only rewords a finding keeps its agreement. */
function withClosingNote(state: KnownIncident, { by, isAccident }: DataOf<'ClosingNoteCorrected'>): KnownIncident {
  if (!findingOf({ state: state.status, isAccident })) return { ...state, finding: undefined };
  return { ...state, finding: state.finding ?? { by, agreedBy: [], isAgreed: false } };
}

function addAlarm(state: KnownIncident, alarm: DataOf<'AlarmJoined'>, time: number, position: number): KnownIncident {
  const { kind, contacts, repeats, moved } = alarm;
  const isFromDevice = (moved ?? alarm).device !== undefined;
  return {
    ...state,
    lastAlarmAt: instantOf(time),
    closedAt: undefined,
    contacts: union(state.contacts, contacts),
    alertedAt: repeats ? state.alertedAt : { ...state.alertedAt, [kind]: instantOf(time) },
    ...(!repeats && { alertedByDevice: { ...state.alertedByDevice, [kind]: isFromDevice } }),
    ...(alarm.passedOn ? passOn(state, alarm, time, position) : raise(state, alarm, time, position)),
  };
}

function raise(state: KnownIncident, data: DataOf<'AlarmJoined'>, time: number, position: number) {
  const alarm = toKnownAlarm(data, time, position);
  const misdatedAt = data.isResent && state.escalating.findLast(({ kind }) => kind === data.kind)?.at;
  return {
    ...withAlarms([...state.alarms, data.repeats ? asRepeat(alarm, state) : alarm]),
    raisingMembers: union(state.raisingMembers, raisingMemberOf(alarm)),
    reporters: union(state.reporters, reporterOf(data)),
    escalating: addEscalating(state.escalating, { ...alarm, ...defined({ misdatedAt }) }),
  };
}

function passOn(state: KnownIncident, data: DataOf<'AlarmJoined'>, time: number, position: number) {
  const { by, contacts, correctsPlace, moved } = data;
  const alerted = union(moved?.formerContacts ?? [], contacts);
  return {
    alarms: state.alarms.map((alarm) => ({ ...alarm, alerted, locatedBy: by })),
    ...(correctsPlace && {
      contacts,
      moves: [...state.moves, { at: instantOf(time), position, ...defined({ moved }) }],
    }),
  };
}

function relocate(
  state: KnownIncident,
  { place, facility, location, partOf, by }: DataOf<'IncidentLocated'>,
): KnownIncident {
  const { place: _place, facility: _facility, ...rest } = state;
  return { ...rest, ...defined({ place, facility, location }), partOf, locatedBy: by };
}

function open(incident: string, first: KnownAlarm, later: readonly KnownAlarm[] = []): KnownIncident {
  const alarms = [first, ...later];
  return {
    status: 'open',
    incident,
    kind: first.kind,
    ...withAlarms(alarms),
    departed: [],
    lastAlarmAt: first.at,
    alertedAt: {},
    escalating: alarms.reduce(addEscalating, []),
    raisingMembers: union(alarms.flatMap(raisingMemberOf), []),
    reporters: first.isReport ? [first.by] : [],
    contacts: first.alerted,
    joinedBy: [],
    moves: [],
  };
}

/** If an alarm leaves, somebody else's repeat of it goes further in its stead, and at the same times. */
function handOver(gone: EscalatingAlarm, staying: readonly KnownAlarm[]): readonly EscalatingAlarm[] {
  const repeat = staying.find(({ kind, at, escalatesTo }) => kind === gone.kind && at >= gone.at && escalatesTo);
  if (!repeat || repeat.at >= after(gone.at, QUIET_PERIOD)) return [];
  return addEscalating([], repeat).map((alarm) => ({ ...alarm, at: gone.at }));
}

function removeAlarms(
  state: KnownIncident,
  split: DataOf<'IncidentSplit'>,
  { first, kinds }: Remainder,
): KnownIncident {
  const keys = new Set(split.alarms.map(({ key }) => key));
  const gone = state.alarms.filter(({ key }) => keys.has(key));
  const staying = state.alarms.filter(({ key }) => !keys.has(key));
  const hasGone = (alarm: EscalatingAlarm) => gone.some((one) => isSameAlarm(one, alarm));
  return {
    ...state,
    kind: first.kind,
    ...withAlarms(staying),
    departed: [...state.departed, ...gone.map((alarm) => ({ ...alarm, to: split.incident }))],
    raisingMembers: union(staying.flatMap(raisingMemberOf), []),
    // The next alarm of a kind that has left is no repeat.
    alertedAt: Object.fromEntries(
      kinds.flatMap((kind) => (state.alertedAt[kind] ? [[kind, state.alertedAt[kind]]] : [])),
    ),
    escalating: state.escalating.flatMap((alarm) => (hasGone(alarm) ? handOver(alarm, staying) : alarm)),
  };
}

function followSplit(state: Incident, split: DataOf<'IncidentSplit'>): Incident {
  if (state.status === 'absent') {
    const [first, ...later] = split.alarms.map((alarm) => ({ ...alarm, alerted: [] }));
    return first ? open(split.incident, first, later) : state;
  }
  const remainder = split.left.find(({ incident }) => incident === state.incident);
  return remainder ? removeAlarms(state, split, remainder) : state;
}

function evolve(state: Incident, { type, data, time, position }: Recorded<IncidentEvent>): Incident {
  if (type === 'IncidentOpened') {
    const { incident, kind, place, facility, location, device } = data;
    return {
      ...open(incident, toKnownAlarm(data, time, position)),
      ...defined({ place, facility, location }),
      alertedAt: { [kind]: instantOf(time) },
      ...(device !== undefined && { alertedByDevice: { [kind]: true } }),
    };
  }
  if (type === 'IncidentSplit') return followSplit(state, data);
  if (state.status === 'absent') return state;
  // The stream also has events about the incidents that join this one or leave it. Their alarms go out again as they join.
  if (data.incident !== state.incident) {
    if (type !== 'IncidentLocated' || data.partOf !== state.incident) return state;
    return { ...state, joinedBy: union(state.joinedBy, [data.incident]), lastAlarmAt: instantOf(time) };
  }
  switch (type) {
    case 'AlarmJoined':
      return addAlarm(state, data, time, position);
    case 'IncidentLocated':
      return relocate(state, data);
    case 'IncidentReportAdded': {
      const report = toKnownAlarm({ ...data, kind: 'sabotage', contacts: [] }, time, position);
      return { ...state, ...withAlarms([...state.alarms, report]), reporters: union(state.reporters, [data.by]) };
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
    case 'IncidentReopened': {
      const alarms = state.alarms.map(({ escalatesTo: _escalatesTo, ...alarm }) => alarm);
      return { ...state, status: 'open', closing: undefined, finding: undefined, alarms, escalating: [] };
    }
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
      case 'IncidentSplit':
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
