// Loads the state that the decisions in incident.handlers.ts need.
import {
  charter,
  CHARTER_STREAM,
  isKnownParty,
  isMember,
  membership,
  memberStream,
  party,
  partyStream,
  type LoadNow,
} from '#community';
import { facilityFold, facilityStream, placeFold, placeStream, type PlaceEvent } from '#custody';
import { isSameName, nameKeyOf } from '#engine/kernel/names';
import { after, defined, Rejection, type Act, derivedId } from '#kernel';
import type { Load } from '#runtime';
import { planFold, planStream, type AlarmPlan } from './alarm-plan.ts';
import type { Scene } from './alarm.decider.ts';
import { incidentStream, sceneOf, sceneStream, type Alarm, type IncidentKind, type Site } from './incident.events.ts';
import { incidentFold, isSameAlarm, sceneFold, type Incident, type KnownIncident } from './incident.ts';
import { incidentsView } from './incidents.view.ts';
import { alarmPlanLookupIds, resolveSite, type SiteLookup } from './site.ts';

/** After this long without an alarm, the next one is another emergency, even if nobody has closed the last. */
const JOINING_PERIOD = { hours: 24 };

export const loadMembership = (load: Load, { actor }: Act) => ({ membership: load(membership, memberStream(actor)) });

export const isInGoodStanding = (load: Load, person: string): boolean =>
  isMember(load(membership, memberStream(person)));

const createSiteLookup = (load: LoadNow): SiteLookup => ({
  facility(id) {
    const known = load(party, partyStream(id));
    if (!isKnownParty(known) || known.kind !== 'facility') return undefined;
    return { name: known.name, place: load(facilityFold, facilityStream(id)).description?.place };
  },
  place(id) {
    const place = load(placeFold, placeStream(id));
    return place.status === 'absent' ? undefined : place;
  },
});

export const loadSite = (id: string, load: LoadNow) => resolveSite(id, createSiteLookup(load));

export const loadAlarmPlan = (site: Site, load: LoadNow): AlarmPlan | undefined =>
  alarmPlanLookupIds(site)
    .map((id) => load(planFold, planStream(id)))
    .find((one) => one !== null);

/**
 * Loads a site's contacts, and the incident that an alarm there would join: the newest open one, if it is recent.
 * Loading the scene's stream adds it to the append's concurrency check. If two alarms race, the second is retried and
 * joins the first.
 * The stream of `newIncidentId` is loaded too, because an event may only be written to streams that were loaded.
 */
export function loadScene(
  site: Site | undefined,
  kind: IncidentKind,
  newIncidentId: string,
  load: Load,
  { now }: Act,
): Scene {
  const plan = loadAlarmPlan(site ?? {}, load);
  const { open } = load(sceneFold, sceneStream(sceneOf(site ?? {}, kind)));
  const newest = load(incidentFold, incidentStream(open.at(-1) ?? newIncidentId));
  const isRecent = newest.status === 'open' && now < after(newest.lastAlarmAt, JOINING_PERIOD);
  return {
    site,
    contacts: (plan?.contacts ?? []).filter((person) => isInGoodStanding(load, person)),
    open: isRecent ? newest : load(incidentFold, incidentStream(newIncidentId)),
  };
}

export interface ChosenScene extends Scene {
  /** The event that adds the place, if it is new. */
  readonly registration: readonly PlaceEvent[];
}

/** The site of the newest open incident at a place or facility of this name. */
async function findSiteOfOpenIncident(name: string, load: Load, { now }: Act): Promise<string | undefined> {
  try {
    const open = await load.closedSet(incidentsView, load.positionAt(now), ({ incident }) => [
      ...incident.scan({ state: 'open' }),
    ]);
    const found = open.findLast(({ location }) => location !== null && isSameName(location, name));
    return found?.facility ?? found?.place ?? undefined;
  } catch (error) {
    // An alarm must go out while views are rebuilt, even if that adds a second place.
    if (error instanceof Rejection && error.name === 'ViewLagging') return undefined;
    throw error;
  }
}

/**
 * Loads the scene at a known site or at a new place. Any member may add the place for the community, because they cannot
 * wait for a keeper to do it. A name that has an open incident means that incident's site, and adds no place.
 */
export async function loadChosenScene(
  { site, newPlace }: { readonly site?: string | undefined; readonly newPlace?: string | undefined },
  load: Load,
  act: Act,
): Promise<ChosenScene> {
  const loadSceneAt = (found: Site | undefined) => loadScene(found, 'other', act.newId('incident'), load, act);
  const known = newPlace === undefined ? site : await findSiteOfOpenIncident(newPlace, load, act);
  if (known !== undefined || newPlace === undefined)
    return { ...loadSceneAt(known === undefined ? undefined : loadSite(known, load)), registration: [] };
  const name = newPlace.trim();
  const founded = load(charter, CHARTER_STREAM);
  if (founded.status === 'absent') return { ...loadSceneAt(undefined), registration: [] };
  // Reports that race with one name load the same stream, so only the first adds the place.
  const place = derivedId(founded.community, `place ${nameKeyOf(name)}`);
  const added = loadSite(place, load);
  if (added) return { ...loadSceneAt(added), registration: [] };
  const registered = { type: 'PlaceRegistered', data: { place, name, party: founded.community } } as const;
  return { ...loadSceneAt({ place, location: name }), registration: [registered] };
}

/** The scene of an incident that is named outright, however old it is. */
export function loadSceneOfIncident(id: string, load: Load): ChosenScene {
  const open = load(incidentFold, incidentStream(id));
  const { place, facility, location }: Site = open.status === 'absent' ? {} : open;
  return { site: defined({ place, facility, location }), contacts: [], open, registration: [] };
}

export const incidentStreamForCommand = ({ incident }: { readonly incident: string }): string =>
  incidentStream(incident);

const loadIncidentParts = (whole: KnownIncident, load: LoadNow): KnownIncident[] =>
  whole.joinedBy
    .map((id) => load(incidentFold, incidentStream(id)))
    .filter((part): part is KnownIncident => part.status === whole.status && part.partOf === whole.incident);

/** The whole that an open incident belongs to, and then its parts. Empty if it is not open. */
export function loadIncidentsTogether(id: string, load: LoadNow): KnownIncident[] {
  const own = load(incidentFold, incidentStream(id));
  const whole = own.status === 'open' && own.partOf ? load(incidentFold, incidentStream(own.partOf)) : own;
  return whole.status === 'open' ? [whole, ...loadIncidentParts(whole, load)] : [];
}

/** The incident that an alarm is in now, which is another one if it was split off. */
export function loadIncidentOfAlarm(id: string, alarm: Pick<Alarm, 'by' | 'kind'>, load: LoadNow): Incident {
  const incident = load(incidentFold, incidentStream(id));
  if (incident.status === 'absent' || incident.alarms.some((one) => isSameAlarm(one, alarm))) return incident;
  const gone = incident.departed.findLast((one) => isSameAlarm(one, alarm));
  return gone ? loadIncidentOfAlarm(gone.to, alarm, load) : incident;
}

/**
 * Loads the context for locating or closing an incident, or for correcting its closing note, with the incidents that
 * are part of it. The scene's stream must be loaded too, because locating and closing also write to it.
 */
export function loadIncidentContext(_: object, load: Load, act: Act, state: Incident) {
  if (state.status === 'absent') return { ...loadMembership(load, act), parts: [] };
  load(sceneFold, sceneStream(sceneOf(state, state.kind)));
  return { ...loadMembership(load, act), parts: loadIncidentParts(state, load) };
}
