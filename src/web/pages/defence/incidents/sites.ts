// The places and facilities that have an alarm label, each with its alarm plan.
import { isActiveParty } from '#community';
import { facilityById, materialCustodyView, productionView } from '#custody';
import {
  incidentsView,
  findAlarmPlan,
  alarmPlanLookupIds,
  maySeeIncidents,
  resolveSite,
  type PlanRow,
  type SiteLookup,
} from '#defence/incidents';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';

export interface AlarmSite {
  /** The facility's id, or the place's if there is no facility. */
  readonly key: string;
  /** Every id that a QR label for this site may carry: the facility's, its own place's, or both. */
  readonly ids: readonly string[];
  readonly name: string;
  readonly formerNames: readonly string[];
  readonly href: string;
  readonly plan: PlanRow | undefined;
}

export interface Sites {
  /** Returns undefined if the id is unknown or the reader is not a member. */
  one(id: string): AlarmSite | undefined;
  /** Lists every site, sorted by name. */
  all(): AlarmSite[];
}

export async function readSites(visit: Visit): Promise<Sites> {
  const { people, viewer } = visit;
  const custody = await visit.read(materialCustodyView);
  const facilities = await visit.read(productionView);
  const incidents = await visit.read(incidentsView);
  const lookup: SiteLookup = {
    place: (id) => custody.place.get(id),
    facility(id) {
      const facility = facilityById(facilities, people, viewer, id);
      return facility && { name: facility.name, place: facility.description?.place };
    },
  };
  const findSite = (id: string): AlarmSite | undefined => {
    const site = maySeeIncidents(viewer) ? resolveSite(id, lookup) : undefined;
    if (!site) return undefined;
    const { facility, place, location: name } = site;
    const plan = findAlarmPlan(incidents, alarmPlanLookupIds(site), visit.open);
    const formerNames = (people.party.get(facility ?? id) ?? custody.place.get(id))?.formerNames ?? [];
    if (facility === undefined) return { key: id, ids: [id], name, formerNames, href: `/places/${id}`, plan };
    const ownPlace = place !== undefined && lookup.place(place)?.party === facility ? [place] : [];
    return { key: facility, ids: [facility, ...ownPlace], name, formerNames, href: `/facilities/${facility}`, plan };
  };
  const listSites = (): AlarmSite[] => {
    const rows = [...[...people.party.scan({ kind: 'facility' })].filter(isActiveParty), ...custody.place.scan()];
    return sortByName(rows.flatMap(({ key }) => [findSite(key) ?? []].flat().filter((site) => site.key === key)));
  };
  return { one: findSite, all: listSites };
}
