// The state of an incident, folded from its events, and who is alerted by its alarms.
import { listActiveHolders, type CommunityTables, type Correctable } from '#community';
import { defined, ignoreUnknown, instantOf, type Fold, type Instant, type Recorded } from '#kernel';
import { INCIDENT_ENDINGS, type Alarm, type IncidentEvent, type IncidentKind, type Site } from './incident.events.ts';

export const INCIDENT_STATES = ['open', ...INCIDENT_ENDINGS] as const;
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
  /** Whether a sabotage report or another member's alarm has named its place, which can then no longer be changed. */
  readonly isPlaceConfirmed: boolean;
  /** Who last said where it is, if anybody did after the alarm. */
  readonly locatedBy?: string;
  /** The incident that was already open where this one was located. The two are shown and closed together. */
  readonly partOf?: string | undefined;
  /** The incidents that have become part of this one, including any that were moved away again. */
  readonly joinedBy: readonly string[];
  /** Who closed it, and how often the note was corrected. Undefined while it is open. */
  readonly closing?: Correctable & { readonly by: string };
}

export type Incident = { readonly status: 'absent' } | KnownIncident;

export const union = <T>(some: readonly T[], others: readonly T[]): T[] => [...new Set([...some, ...others])];

type DataOf<T> = Extract<IncidentEvent, { type: T }>['data'];

function addAlarm(state: KnownIncident, alarm: DataOf<'AlarmJoined'>, time: number): KnownIncident {
  const { by, kind, contacts, location, sabotage, repeats, passedOn } = alarm;
  const confirmsPlace = !passedOn && location !== undefined && (sabotage !== undefined || by !== state.raisers[0]);
  return {
    ...state,
    raisers: passedOn ? state.raisers : union(state.raisers, [by]),
    contacts: union(state.contacts, contacts),
    alertedAt: repeats ? state.alertedAt : { ...state.alertedAt, [kind]: instantOf(time) },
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

function evolve(state: Incident, { type, data, time }: Recorded<IncidentEvent>): Incident {
  if (type === 'IncidentOpened') {
    const { incident, kind, by, contacts, place, facility, location, sabotage } = data;
    const site = { ...defined({ place, facility, location }), isPlaceConfirmed: sabotage !== undefined };
    const alertedAt = { [kind]: instantOf(time) };
    return { status: 'open', incident, kind, ...site, raisers: [by], contacts, alertedAt, joinedBy: [] };
  }
  if (state.status === 'absent') return state;
  // The stream also has events about the incidents that are part of this one.
  if (data.incident !== state.incident)
    return type === 'IncidentLocated' ? { ...state, joinedBy: union(state.joinedBy, [data.incident]) } : state;
  switch (type) {
    case 'AlarmJoined':
      return addAlarm(state, data, time);
    case 'IncidentLocated':
      return relocate(state, data);
    case 'IncidentClosed':
      return { ...state, status: data.outcome, closing: { by: data.by, corrections: 0 } };
    case 'ClosingNoteCorrected': {
      const { closing } = state;
      return closing ? { ...state, closing: { ...closing, corrections: closing.corrections + 1 } } : state;
    }
    case 'IncidentNoteAdded':
      return state;
    default:
      return ignoreUnknown(state, type);
  }
}

export const incidentFold: Fold<IncidentEvent, Incident> = { name: 'incident', initial: { status: 'absent' }, evolve };

/** Tracks the id of the incident that is open at one alarm location (see `sceneOf`), or null if there is none. */
export const sceneFold: Fold<IncidentEvent, string | null> = {
  name: 'scene',
  initial: null,
  evolve(open, { type, data }) {
    if (type === 'IncidentOpened') return open ?? data.incident;
    if (type === 'IncidentClosed') return open === data.incident ? null : open;
    // Locating an incident touches the scene that it leaves, and the one that it moves to.
    if (type === 'IncidentLocated') return open === data.incident ? null : (open ?? data.incident);
    if (type === 'AlarmJoined' || type === 'IncidentNoteAdded' || type === 'ClosingNoteCorrected') return open;
    return ignoreUnknown(open, type);
  },
};

/**
 * The people to alert: the site's contacts, or all keepers and stewards if it has none. The person who raised the alarm
 * is never included.
 */
export function peopleToAlert({ contacts, by }: Pick<Alarm, 'contacts' | 'by'>, people: CommunityTables): string[] {
  if (contacts.length > 0) return [...contacts];
  const officers = (['keeper', 'steward'] as const).flatMap((role) => listActiveHolders(people, role));
  return [...new Set(officers)].filter((person) => person !== by);
}
