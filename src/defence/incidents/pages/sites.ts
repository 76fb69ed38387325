// The places and facilities that have an alarm label, each with its alarm plan.
import { isActiveParty } from '#community';
import { facilityById, materialCustodyView, productionView } from '#custody';
import {
  incidentsView,
  findAlarmPlan,
  planSiteIds,
  maySeeIncidents,
  resolveSite,
  type PlanRow,
  type SiteLookup,
} from '../index.ts';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';

export interface AlarmSite {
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
  one(id: string): AlarmSite | undefined;
  /** Sorted by name. */
  all(): AlarmSite[];
}

export async function readSites(visit: Visit): Promise<Sites> {
  const { people, viewer } = visit;
  const [custody, facilities] = [await visit.read(materialCustodyView), await visit.read(productionView)];
  const incidents = await visit.read(incidentsView);
  const lookup: SiteLookup = {
    place: (id) => custody.place.get(id),
    facility(id) {
      const facility = facilityById(facilities, people, viewer, id);
      return facility && { name: facility.name, place: facility.description?.place };
    },
  };
  const one = (id: string): AlarmSite | undefined => {
    const site = maySeeIncidents(viewer) ? resolveSite(id, lookup) : undefined;
    if (!site) return undefined;
    const { facility, place, location: name } = site;
    const plan = findAlarmPlan(incidents, planSiteIds(site), visit.open);
    if (facility === undefined) return { key: id, ids: [id], name, href: `/places/${id}`, plan };
    const ownPlace = place !== undefined && lookup.place(place)?.party === facility ? [place] : [];
    return { key: facility, ids: [facility, ...ownPlace], name, href: `/facilities/${facility}`, plan };
  };
  const all = (): AlarmSite[] => {
    const rows = [...[...people.party.scan({ kind: 'facility' })].filter(isActiveParty), ...custody.place.scan()];
    return sortByName(rows.flatMap(({ key }) => [one(key) ?? []].flat().filter((site) => site.key === key)));
  };
  return { one, all };
}
