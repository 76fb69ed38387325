// Who may sort a heap, and at which facility.
import type { LotRow } from '#custody';
import { loadPartyNames } from '#web/pages/custody/names/known-names.ts';
import { massOf, quantityOf } from '#kernel';
import { findByName } from '#web/kit/typed-name.ts';
import type { Visit } from '#web/visit.ts';
import { isCommunityOrFacility } from '../../recorded-handovers/handover-options.ts';
import { listVisibleFacilities, listVisibleRuns, productionView, type FacilityShown } from '#custody/runs';
import { withoutRejects } from '#custody/runs/recording/run.ts';
import { isUsableAsInput } from '../facilities/supply.page.tsx';
import { mayMoveMaterialFor } from '../permissions.ts';

/** How many of a facility's latest runs are searched for the usual products. */
const RECENT_RUNS = 20;

export const sortingPath = (lot: string): string => `/lots/${lot}/sorting`;

/** Whether this is a weighed heap that lies ready with the community or one of its facilities. It may be empty by now. */
export function isSortable(visit: Visit, lot: LotRow): boolean {
  const isOurs = isCommunityOrFacility(visit, lot.custodian);
  const isFree = [lot.transfer, lot.container, lot.inTrustFor, lot.mergedInto].every((tie) => tie === null);
  return isOurs && isFree && massOf(quantityOf(lot)) !== undefined;
}

/** The other types have a purpose of their own, such as weaving. */
export const isForSorting = ({ description }: FacilityShown): boolean =>
  ['other', 'store'].includes(description?.type ?? 'other');

/** The facility that holds the heap, or else those that it could be brought to. */
export async function listSortingFacilities(visit: Visit, lot: LotRow): Promise<FacilityShown[]> {
  const all = listVisibleFacilities(await visit.read(productionView), visit.people, visit.viewer);
  const holder = all.find(({ facility }) => facility === lot.custodian);
  const candidates = holder ? [holder] : all.filter(isForSorting);
  return candidates.filter((facility) => isUsableAsInput(lot, facility, undefined));
}

/** The name of the facility that the reader can add with one tap. Undefined if they may not, or the name is taken. */
export async function nameOfFacilityToAdd(visit: Visit, lot: LotRow): Promise<string | undefined> {
  if (!visit.actsAs('steward') || lot.custodian !== visit.community?.community) return undefined;
  const name = visit.communityWords.custody.runs.sorting.facilityName;
  return findByName(await loadPartyNames(visit), name) ? undefined : name;
}

export const maySort = (visit: Visit, lot: LotRow): boolean => mayMoveMaterialFor(visit, lot.custodian);

/** Where this material was last sorted, and what such runs have yielded. */
export async function recallSorting(visit: Visit, lot: LotRow, facilities: readonly FacilityShown[]) {
  const tables = await visit.read(productionView);
  const runs = facilities
    .flatMap(({ facility }) => listVisibleRuns(tables, visit.viewer, { facility }, { limit: RECENT_RUNS }).rows)
    .filter(({ state, inputs }) => state !== 'struck-out' && inputs.some(({ material }) => material === lot.material))
    .toSorted((a, b) => b.at.localeCompare(a.at));
  const weighed = runs.flatMap(({ outputs }) => withoutRejects(outputs)).filter(({ quantity }) => massOf(quantity));
  return { lastFacility: runs[0]?.facility, usualProducts: [...new Set(weighed.map(({ material }) => material))] };
}
