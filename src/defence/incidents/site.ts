// What a label stands for. Decisions look it up in the log, and pages in the views.
import { defined } from '#kernel';
import type { Site } from './incident.events.ts';

export interface SiteLookup {
  /** `place` is where it stands, once it has been described. */
  facility(id: string): { readonly name: string; readonly place?: string | undefined } | undefined;
  place(id: string): { readonly name: string; readonly party: string } | undefined;
}

/** `id` names a place or a facility. The place that a facility owns and stands on counts as that facility. */
export function siteOf(id: string, lookup: SiteLookup): (Site & { readonly location: string }) | undefined {
  const facility = lookup.facility(id);
  if (facility) return { facility: id, ...defined({ place: facility.place }), location: facility.name };
  const place = lookup.place(id);
  if (!place) return undefined;
  const owner = lookup.facility(place.party);
  return owner?.place === id
    ? { facility: place.party, place: id, location: owner.name }
    : { place: id, location: place.name };
}

/** Whose plans apply, best first: a facility without a plan follows that of the place where it stands. */
export const plannedFor = (site: { readonly facility?: string | null; readonly place?: string | null }): string[] =>
  [site.facility, site.place].flatMap((id) => id ?? []);
