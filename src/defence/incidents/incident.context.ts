// Loads the state that the decisions in incident.handlers.ts need.
import { isKnownParty, isMember, membership, memberStream, party, partyStream } from '#community';
import { facilityFold, facilityStream, placeFold, placeStream } from '#custody';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { planFold, planStream } from './alarm-plan.ts';
import type { Scene } from './alarm.decider.ts';
import { incidentStream, sceneOf, sceneStream, type IncidentKind } from './incident.events.ts';
import { incidentFold, sceneFold, type Incident } from './incident.ts';
import { alarmPlanLookupIds, resolveSite, type SiteLookup } from './site.ts';

export const loadMembership = (load: Load, { actor }: Act) => ({ membership: load(membership, memberStream(actor)) });

export const isInGoodStanding = (load: Load, person: string): boolean =>
  isMember(load(membership, memberStream(person)));

export const createSiteLookup = (load: Load): SiteLookup => ({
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

/**
 * Loads an alarm's site, the site's contacts, and any incident that is open there.
 * Loading the scene's stream adds it to the append's concurrency check. If two alarms race, the second is retried and
 * joins the first.
 * The stream of `newIncidentId` is loaded too, because an event may only be written to streams that were loaded.
 */
export function loadScene(siteId: string | undefined, kind: IncidentKind, newIncidentId: string, load: Load): Scene {
  const site = siteId === undefined ? {} : resolveSite(siteId, createSiteLookup(load));
  const plan = alarmPlanLookupIds(site ?? {})
    .map((id) => load(planFold, planStream(id)))
    .find((one) => one !== null);
  const open = load(sceneFold, sceneStream(sceneOf(site ?? {}, kind)));
  return {
    site,
    contacts: (plan?.contacts ?? []).filter((person) => isInGoodStanding(load, person)),
    open: load(incidentFold, incidentStream(open ?? newIncidentId)),
  };
}

export const incidentStreamForCommand = ({ incident }: { readonly incident: string }): string =>
  incidentStream(incident);

/**
 * Loads the context for closing an incident. The scene's stream must be loaded too, because `IncidentClosed` is also
 * written to it.
 */
export function loadClosingContext(_: object, load: Load, act: Act, state: Incident) {
  if (state.status !== 'absent') load(sceneFold, sceneStream(sceneOf(state, state.kind)));
  return loadMembership(load, act);
}
