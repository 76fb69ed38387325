// The events of an incident: the alarms that open and join it, what people add, and how it ends. Members see them.
import { describeEvents, type Event, type Instant } from '#kernel';
import type { Sealed } from '#runtime';

export const incidentStream = (incident: string): string => `incident-${incident}`;

/** The five buttons, in their order. */
export const ALARM_KINDS = ['hurt', 'heat', 'leak', 'break-in', 'other'] as const;
export const INCIDENT_KINDS = [...ALARM_KINDS, 'sabotage'] as const;
export type AlarmKind = (typeof ALARM_KINDS)[number];
export type IncidentKind = (typeof INCIDENT_KINDS)[number];

export const OUTCOMES = ['closed', 'false-alarm'] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** Where an alarm was raised. All three are absent if it names no place. */
export interface Site {
  readonly place?: string;
  readonly facility?: string;
  /** The name of the place or facility at the time. */
  readonly location?: string;
}

/**
 * Alarms with the same scene belong to one incident. A facility shares the scene of the place where it stands. Alarms
 * that name no place are taken to be about the same thing only if they are of the same kind.
 */
export const sceneOf = ({ place, facility }: Site, kind: IncidentKind): string => place ?? facility ?? kind;

/** Opening and closing an incident touch this stream, which keeps a scene to one open incident. */
export const sceneStream = (scene: string): string => `scene-${scene}`;

export interface Alarm extends Site {
  readonly incident: string;
  readonly kind: IncidentKind;
  readonly by: string;
  /** The place's contacts, apart from `by`. If there are none, all keepers and stewards are alerted: see `alertedBy`. */
  readonly contacts: readonly string[];
  /** When the button was tapped, if the phone could only send the alarm later. */
  readonly tappedAt?: Instant;
  /** Id of the sabotage report that raised it. */
  readonly sabotage?: string;
}

export type IncidentEvent =
  | Event<'IncidentOpened', Alarm>
  /** `repeats`: the same alarm went out minutes ago, so nobody is alerted again. */
  | Event<'AlarmJoined', Alarm & { readonly repeats: boolean }>
  | Event<
      'IncidentNoteAdded',
      { readonly incident: string; readonly by: string; readonly text?: Sealed; readonly evidence: readonly string[] }
    >
  /** For a false alarm, `cause` is the reason. */
  | Event<
      'IncidentClosed',
      {
        readonly incident: string;
        readonly scene: string;
        readonly by: string;
        readonly outcome: Outcome;
        readonly cause: string;
        readonly lost?: string;
        readonly change?: string;
      }
    >;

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
  IncidentNoteAdded: { wire: 'incidents.incident-note-added.v1', visibility: 'community' },
  IncidentClosed: {
    wire: 'incidents.incident-closed.v1',
    visibility: 'community',
    touches: ({ scene }) => [sceneStream(scene)],
  },
});
