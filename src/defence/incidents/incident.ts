// The state of an incident, folded from its events, and who is alerted by its alarms.
import type { CommunityTables } from '#community';
import { defined, instantOf, type Fold, type Instant, type Recorded } from '#kernel';
import { OUTCOMES, type Alarm, type IncidentEvent, type IncidentKind, type Site } from './incident.events.ts';

export const INCIDENT_STATES = ['open', ...OUTCOMES] as const;
export type IncidentState = (typeof INCIDENT_STATES)[number];

export interface KnownIncident extends Site {
  readonly status: IncidentState;
  readonly incident: string;
  /** The kind of the first alarm. */
  readonly kind: IncidentKind;
  /** Everybody who raised an alarm, in order. */
  readonly raisers: readonly string[];
  /** The contacts listed in any of the incident's alarms. */
  readonly contacts: readonly string[];
  /** When people were last alerted to each kind of alarm. */
  readonly alertedAt: Readonly<Partial<Record<IncidentKind, Instant>>>;
}

export type Incident = { readonly status: 'absent' } | KnownIncident;

export const union = <T>(some: readonly T[], others: readonly T[]): T[] => [...new Set([...some, ...others])];

function evolve(state: Incident, { type, data, time }: Recorded<IncidentEvent>): Incident {
  if (type === 'IncidentOpened') {
    const { incident, kind, by, contacts, place, facility, location } = data;
    const site = defined({ place, facility, location });
    return { status: 'open', incident, kind, ...site, raisers: [by], contacts, alertedAt: { [kind]: instantOf(time) } };
  }
  if (state.status === 'absent') return state;
  switch (type) {
    case 'AlarmJoined':
      return {
        ...state,
        raisers: union(state.raisers, [data.by]),
        contacts: union(state.contacts, data.contacts),
        alertedAt: data.repeats ? state.alertedAt : { ...state.alertedAt, [data.kind]: instantOf(time) },
      };
    case 'IncidentClosed':
      return { ...state, status: data.outcome };
    default:
      return state;
  }
}

export const incidentFold: Fold<IncidentEvent, Incident> = { name: 'incident', initial: { status: 'absent' }, evolve };

/** Tracks the id of the incident that is open at one alarm location (see `sceneOf`), or null if there is none. */
export const sceneFold: Fold<IncidentEvent, string | null> = {
  name: 'scene',
  initial: null,
  evolve: (_, { type, data }) => (type === 'IncidentOpened' ? data.incident : null),
};

/**
 * The people to alert: the site's contacts, or all keepers and stewards if it has none. The person who raised the alarm
 * is never included.
 */
export function peopleToAlert({ contacts, by }: Pick<Alarm, 'contacts' | 'by'>, people: CommunityTables): string[] {
  if (contacts.length > 0) return [...contacts];
  const officers = ['keeper', 'steward'].flatMap((role) => [...people.role.scan({ role })]);
  return [...new Set(officers.flatMap(({ person, resting }) => (resting || person === by ? [] : person)))];
}
