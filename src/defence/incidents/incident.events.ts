// The events of an incident: the alarms that open or join it, its place, notes, and its closing. Only members see them.
import { reword, trackWords } from '#community';
import { defined, describeEvents, type Event, type Instant, type LoadNow, type Placed } from '#kernel';
import type { Encrypted } from '#runtime';

export const incidentStream = (incident: string): string => `incident-${incident}`;

/** The alarm buttons, in display order. */
export const ALARM_KINDS = ['hurt', 'heat', 'leak', 'break-in', 'damage', 'other'] as const;
export const INCIDENT_KINDS = [...ALARM_KINDS, 'sabotage'] as const;
export type AlarmKind = (typeof ALARM_KINDS)[number];
export type IncidentKind = (typeof INCIDENT_KINDS)[number];

/** Whom an unanswered alarm goes to next: first keepers and stewards, then all members. */
export type EscalationStep = 'officers' | 'members';

export const INCIDENT_ENDINGS = ['closed', 'false-alarm'] as const;
export type IncidentEnding = (typeof INCIDENT_ENDINGS)[number];

/** Where an alarm was raised. All three fields are omitted if the alarm has no location. */
export interface Site {
  readonly place?: string;
  readonly facility?: string;
  /** The name of the place or facility at the time. */
  readonly location?: string;
}

/**
 * Returns an alarm's scene: the key that groups alarms into one incident. It is the place, or else the facility, or
 * else the kind of alarm.
 * So an alarm at a facility joins an incident at the place where that facility stands, and alarms without a location
 * are grouped by kind.
 */
export const sceneOf = ({ place, facility }: Site, kind: IncidentKind): string => place ?? facility ?? kind;

/**
 * The stream of one alarm location (see `sceneOf`). Opening, locating or closing an incident also writes to this stream, so that
 * alarms that race there end up in one incident.
 */
export const sceneStream = (scene: string): string => `scene-${scene}`;

export interface Alarm extends Site {
  readonly incident: string;
  readonly kind: IncidentKind;
  readonly by: string;
  /**
   * The site's contacts, without the person who raised the alarm. If the list is empty, or none of them can be reached,
   * all keepers and stewards are alerted.
   */
  readonly contacts: readonly string[];
  /** When the button was tapped. Set only if the phone sent the alarm late. */
  readonly tappedAt?: Instant;
  /** Set if a locked shared phone sent the alarm: its owner, or else another member on it. `by` is then the phone's id. */
  readonly lockedPhoneOf?: string;
  /** The name of the device that raised the alarm, if one did. `by` is then the id of its key. */
  readonly device?: string;
  /** What that device has measured, in words. */
  readonly reading?: string;
  /** The id of the sabotage report that raised the alarm, if any. */
  readonly sabotage?: string;
  /** How far the alarm goes if nobody answers. Without it, it goes no further. */
  readonly escalatesTo?: EscalationStep;
}

/** One tap on an alarm button, or one signal from a device. */
export interface RaisedAlarm extends Pick<
  Alarm,
  'kind' | 'by' | 'tappedAt' | 'lockedPhoneOf' | 'device' | 'reading' | 'escalatesTo'
> {
  /** The log position at which it was raised. */
  readonly key: string;
  /** When it arrived. */
  readonly at: Instant;
}

/** The alarms that go out again with their new place. `raisedAt`, `device` and `reading` are those of the most urgent. */
export interface MovedAlarms extends Pick<Alarm, 'device' | 'reading'> {
  readonly kinds: readonly IncidentKind[];
  readonly raisedAt: Instant;
  /** When the first of them arrived. */
  readonly since: Instant;
  /** The other incidents that they have been part of, or shown with. */
  readonly formerIncidents: readonly string[];
  /** The contacts of their earlier places. */
  readonly formerContacts: readonly string[];
}

/** What stays in an incident that alarms have left. `first` is the alarm or report that it now begins with. */
export interface Remainder {
  readonly incident: string;
  readonly kinds: readonly IncidentKind[];
  readonly first: Pick<RaisedAlarm, 'kind' | 'by' | 'device' | 'at'>;
}

export interface ClosingNote {
  /** For a false alarm, why it was false. */
  readonly cause: string;
  readonly lost?: string;
  readonly change?: string;
  /** Set if nobody did it on purpose. */
  readonly isAccident?: true;
}

export type IncidentEvent =
  | Event<'IncidentOpened', Alarm>
  /**
   * `repeats` is true if the same kind of alarm went out a few minutes ago, in which case nobody is alerted again.
   * `passedOn` marks an earlier alarm that goes out again, because the incident has been located.
   * `correctsPlace` is set if it had another place before, which ends the answers so far. `wasPartOf` is the incident
   * that stays at that place. `moved` says which alarms these are.
   * `isResent` marks an earlier alarm that came in while the service's clock was behind. `tappedAt` is its true time.
   */
  | Event<
      'AlarmJoined',
      Alarm & {
        readonly repeats: boolean;
        readonly passedOn?: true;
        readonly correctsPlace?: true;
        readonly wasPartOf?: string;
        readonly isResent?: true;
        readonly moved?: MovedAlarms;
      }
    >
  /**
   * Alarms that named the wrong place leave the incidents in `left`, where other alarms or reports stay. They open
   * `incident`, which is located next.
   */
  | Event<
      'IncidentSplit',
      {
        readonly incident: string;
        readonly by: string;
        readonly alarms: readonly RaisedAlarm[];
        readonly left: readonly Remainder[];
      }
    >
  /** The incident got a place, or another one. If an incident is open there already, it becomes part of that one. */
  | Event<
      'IncidentLocated',
      Site & {
        readonly incident: string;
        readonly by: string;
        readonly scene: string;
        readonly formerScene: string;
        readonly partOf?: string;
      }
    >
  /** A sabotage report was made from the incident. It is no alarm, so nobody is alerted. */
  | Event<'IncidentReportAdded', { readonly incident: string; readonly sabotage: string; readonly by: string }>
  | Event<
      'IncidentNoteAdded',
      {
        readonly incident: string;
        readonly by: string;
        readonly text?: Encrypted;
        readonly evidence: readonly string[];
      }
    >
  /** Its author takes back the words of a note, which `note` names by its log position. Its photos stay. */
  | Event<'IncidentNoteWithdrawn', { readonly incident: string; readonly note: number; readonly by: string }>
  | Event<
      'IncidentClosed',
      ClosingNote & {
        readonly incident: string;
        readonly scene: string;
        readonly by: string;
        readonly outcome: IncidentEnding;
      }
    >
  /** Replaces the whole closing note. The incident stays closed, and nobody is alerted. */
  | Event<'ClosingNoteCorrected', ClosingNote & { readonly incident: string; readonly by: string }>
  /** A reporter or a second officer agrees that it was an accident or a false alarm. */
  | Event<
      'IncidentFindingAgreed',
      {
        readonly incident: string;
        readonly by: string;
        /** False while another reporter has yet to agree. Once it is true, what members wrote is no longer shown. */
        readonly isFinal: boolean;
      }
    >
  /** An accident or a false alarm is in doubt again. Nobody is alerted. */
  | Event<'IncidentReopened', { readonly incident: string; readonly by: string }>;

const keepClosingWords = trackWords<IncidentEvent>({
  name: 'closing-words',
  evolve(state, { type, data, position }) {
    if (type === 'IncidentClosed' || type === 'ClosingNoteCorrected')
      return reword(state, position, data.incident, [data.cause, data.lost, data.change]);
    return state;
  },
});

function withoutEarlierNote({ data, position }: Placed<ClosingNote & { readonly incident: string }>, load: LoadNow) {
  const { incident, cause, lost, change } = data;
  const keep = keepClosingWords(load, incidentStream(incident), incident, position);
  return { cause: keep(cause), ...defined({ lost: lost && keep(lost), change: change && keep(change) }) };
}

export const incidentEvents = describeEvents<IncidentEvent>({
  IncidentOpened: {
    wire: 'incidents.incident-opened.v1',
    visibility: 'community',
    touches: (alarm) => [incidentStream(alarm.incident), sceneStream(sceneOf(alarm, alarm.kind))],
  },
  AlarmJoined: {
    wire: 'incidents.alarm-joined.v1',
    visibility: 'community',
    touches: ({ incident }) => [incidentStream(incident)],
  },
  IncidentSplit: {
    wire: 'incidents.incident-split.v1',
    visibility: 'community',
    touches: ({ incident, left }) => [incident, ...left.map((one) => one.incident)].map(incidentStream),
  },
  IncidentLocated: {
    wire: 'incidents.incident-located.v1',
    visibility: 'community',
    touches: ({ incident, scene, formerScene, partOf }) => [
      incidentStream(incident),
      sceneStream(formerScene),
      partOf === undefined ? sceneStream(scene) : incidentStream(partOf),
    ],
  },
  IncidentReportAdded: {
    wire: 'incidents.report-added.v1',
    visibility: 'community',
    touches: ({ incident }) => [incidentStream(incident)],
  },
  IncidentNoteAdded: { wire: 'incidents.incident-note-added.v1', visibility: 'community' },
  IncidentNoteWithdrawn: { wire: 'incidents.incident-note-withdrawn.v1', visibility: 'community' },
  IncidentClosed: {
    wire: 'incidents.incident-closed.v1',
    visibility: 'community',
    touches: ({ incident, scene }) => [incidentStream(incident), sceneStream(scene)],
    withoutWithdrawn: withoutEarlierNote,
  },
  ClosingNoteCorrected: {
    wire: 'incidents.closing-note-corrected.v1',
    visibility: 'community',
    touches: ({ incident }) => [incidentStream(incident)],
    withoutWithdrawn: withoutEarlierNote,
  },
  IncidentFindingAgreed: {
    wire: 'incidents.finding-agreed.v1',
    visibility: 'community',
    touches: ({ incident }) => [incidentStream(incident)],
  },
  IncidentReopened: {
    wire: 'incidents.incident-reopened.v1',
    visibility: 'community',
    touches: ({ incident }) => [incidentStream(incident)],
  },
});
