// Resolves a place or facility id to an alarm's site. Deciders look it up in the log, and pages in the views.
import { defined } from '#kernel';
import type { Site } from './incident.events.ts';

export interface SiteLookup {
  /** `place` is the facility's location, which is known only once the facility has been described. */
  facility(id: string): { readonly name: string; readonly place?: string | undefined } | undefined;
  place(id: string): { readonly name: string; readonly party: string } | undefined;
}

/**
 * Resolves the id of a place or a facility. A place resolves to a facility if that facility owns it and is located
 * there.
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
export const planSiteIds = (site: { readonly facility?: string | null; readonly place?: string | null }): string[] =>
  [site.facility, site.place].flatMap((id) => id ?? []);
