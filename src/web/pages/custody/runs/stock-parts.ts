// What runs add to the reader's tasks and to a lot's page.
import { productionView, runById, listVisibleRuns } from '#custody/runs';
import type { LotRow } from '#custody';
import type { Visit } from '#web/visit.ts';
import type { Link, StockParts } from '../lots/custody-pages.ts';
import { mayMoveMaterialFor, mayConfirmRun } from './permissions.ts';
import { MadeInRunLink } from './recording/run.page.tsx';
import {
  isForSorting,
  isSortable,
  listSortingFacilities,
  maySort,
  nameOfFacilityToAdd,
  sortingPath,
} from './sorting/sorting.ts';

/** A steward's button first adds the facility, if there is none. What a run has made is rarely sorted again. */
async function listSortingLinks(visit: Visit, lot: LotRow): Promise<Link[]> {
  if (lot.amount === '0' || !isSortable(visit, lot)) return [];
  const facilities = await listSortingFacilities(visit, lot);
  const link = { href: sortingPath(lot.key), text: visit.words.custody.runs.sorting.act };
  const isBeside = lot.madeOf === null && facilities.every(isForSorting);
  const addsFacility = facilities.length === 0 && (await nameOfFacilityToAdd(visit, lot)) !== undefined;
  if (addsFacility && isBeside) return [{ ...link, href: `${link.href}/facility`, isBeside, isPosted: true }];
  return addsFacility || maySort(visit, lot) ? [{ ...link, isBeside }] : [];
}

export const runsParts: StockParts = {
  async tasks(visit) {
    const { viewer } = visit;
    const { waiting } = visit.words.custody.runs;
    if (!viewer.roles.some((role) => role === 'keeper' || role === 'steward')) return [];
    const { rows } = listVisibleRuns(await visit.read(productionView), viewer, { needsSecond: true }, { limit: 20 });
    return rows
      .filter((run) => mayConfirmRun(visit, run))
      .map((run) => ({
        kind: 'runs',
        urgency: 'normal',
        title: (run.waiting ? waiting.correction : waiting.unusual)({ facility: visit.name(run.facility) }),
        href: `/runs/${run.run}`,
        action: waiting.act,
      }));
  },

  async onLot(visit, row) {
    const { key: lot, madeOf, custodian, amount, transfer } = row;
    const isAtFacility = visit.people.party.get(custodian)?.kind === 'facility' && amount !== '0' && transfer === null;
    const runLinks =
      isAtFacility && mayMoveMaterialFor(visit, custodian)
        ? [{ href: `/facilities/${custodian}/runs/new`, text: visit.words.custody.runs.form.title }]
        : [];
    const links = [...(await listSortingLinks(visit, row)), ...runLinks];
    if (madeOf === null) return { links };
    const tables = await visit.read(productionView);
    const [product] = tables.product.scan({ lot });
    const run = product && runById(tables, visit.viewer, product.run);
    return { links, notice: run && MadeInRunLink({ visit, run }) };
  },
};
