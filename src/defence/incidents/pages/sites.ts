// The places and facilities that have an alarm label, each with its alarm plan.
import { isActiveParty } from '#community';
import { materialCustody } from '#custody';
import { facilityById, production } from '#custody/runs';
import {
  incidentsView,
  planAmong,
  plannedFor,
  seesIncidents,
  siteOf,
  type PlanRow,
  type SiteLookup,
} from '../index.ts';
import { byName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';

export interface SiteShown {
  /** The facility's id, or the place's if there is no facility. */
  readonly key: string;
  /** Every id that one of the site's labels may carry. */
  readonly ids: readonly string[];
  readonly name: string;
  readonly href: string;
  readonly plan: PlanRow | undefined;
}

export interface Sites {
  /** Returns undefined if the id is unknown or the reader is not a member. */
  one(id: string): SiteShown | undefined;
  /** Sorted by name. */
  all(): SiteShown[];
}

export async function readSites(visit: Visit): Promise<Sites> {
  const { people, viewer } = visit;
  const [custody, facilities] = [await visit.read(materialCustody), await visit.read(production)];
  const incidents = await visit.read(incidentsView);
  const lookup: SiteLookup = {
    place: (id) => custody.place.get(id),
    facility(id) {
      const facility = facilityById(facilities, people, viewer, id);
      return facility && { name: facility.name, place: facility.description?.place };
    },
  };
  const one = (id: string): SiteShown | undefined => {
    const site = seesIncidents(viewer) ? siteOf(id, lookup) : undefined;
    if (!site) return undefined;
    const { facility, place, location: name } = site;
    const plan = planAmong(incidents, plannedFor(site), visit.open);
    if (facility === undefined) return { key: id, ids: [id], name, href: `/places/${id}`, plan };
    const ownPlace = place !== undefined && lookup.place(place)?.party === facility ? [place] : [];
    return { key: facility, ids: [facility, ...ownPlace], name, href: `/facilities/${facility}`, plan };
  };
  const all = (): SiteShown[] => {
    const rows = [...[...people.party.scan({ kind: 'facility' })].filter(isActiveParty), ...custody.place.scan()];
    return byName(rows.flatMap(({ key }) => [one(key) ?? []].flat().filter((site) => site.key === key)));
  };
  return { one, all };
}
