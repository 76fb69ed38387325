// Works out where an alarm was raised, from the id of a place or a facility. The look-up is a parameter, because
// deciders read the log and pages read the views.
import { defined } from '#kernel';
import type { Site } from './incident.events.ts';

export interface SiteLookup {
  /**
   * Looks up a facility. `place` is the id of the place where it stands, and is missing until somebody has entered the
   * facility's description.
   */
  facility(id: string): { readonly name: string; readonly place?: string | undefined } | undefined;
  place(id: string): { readonly name: string; readonly party: string } | undefined;
}

/**
 * Works out an alarm's site from the id of a place or a facility. If a facility both owns the place and stands there,
 * the alarm counts as raised at that facility.
 */
export function resolveSite(id: string, lookup: SiteLookup): (Site & { readonly location: string }) | undefined {
  const facility = lookup.facility(id);
  if (facility) return { facility: id, ...defined({ place: facility.place }), location: facility.name };
  const place = lookup.place(id);
  if (!place) return undefined;
  const owner = lookup.facility(place.party);
  return owner?.place === id
    ? { facility: place.party, place: id, location: owner.name }
    : { place: id, location: place.name };
}

/** The ids whose alarm plans apply, in order of preference: the facility, then its place. */
export const alarmPlanLookupIds = (site: {
  readonly facility?: string | null;
  readonly place?: string | null;
}): string[] => [site.facility, site.place].flatMap((id) => id ?? []);
