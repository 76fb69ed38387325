// Queries for facilities and runs. They are visible to members and to the parties involved.
import type { CommunityTables } from '#community';
import { maySee, type Instant, type Quantity, type Viewer } from '#kernel';
import { readVisiblePage, toPageOptions, type Page, type RequestedPage } from '#runtime';
import { membersAnd } from '../lot-state/lot.events.ts';
import { unexplainedMassOf, type Recipe } from './balance.ts';
import { facilityFold, type Facility } from '../lot-state/facility.ts';
import type { ProductionTables } from './production.view.ts';
import { whoMaySeeRun, type Figures, type RunFields, type RunCorrection } from './recording/run.ts';
import { readsNotesOf } from '../material-custody/redacting.ts';

export interface FacilityShown extends Facility {
  readonly facility: string;
  readonly name: string;
}

export function facilityById(
  tables: ProductionTables,
  people: CommunityTables,
  viewer: Viewer,
  facility: string,
): FacilityShown | undefined {
  const party = people.party.get(facility);
  if (party?.kind !== 'facility' || !maySee(viewer, membersAnd(facility))) return undefined;
  return {
    facility,
    name: party.name,
    ...(tables.facility.get(facility)?.folded ?? facilityFold.initial),
  };
}

export const listVisibleFacilities = (
  tables: ProductionTables,
  people: CommunityTables,
  viewer: Viewer,
): FacilityShown[] =>
  [...people.party.scan({ kind: 'facility' })]
    .filter(({ standing }) => standing !== 'retired')
    .flatMap(({ key }) => facilityById(tables, people, viewer, key) ?? []);

export interface RunShown extends RunFields, Figures {
  readonly at: Instant;
  readonly by: string;
  readonly unexplained: Quantity;
  readonly recipe?: Recipe;
  readonly waiting?: RunCorrection;
}

type RunRow = NonNullable<ReturnType<ProductionTables['run']['get']>>;

function toRunShown(viewer: Viewer, row: RunRow): RunShown {
  const { key: run, facility, owner, at, by, state, inputs, outputs, losses, recipe, waiting } = row;
  const figures = { state, inputs, outputs, losses };
  return {
    run,
    facility,
    owner,
    at,
    by,
    ...figures,
    unexplained: unexplainedMassOf(figures),
    ...(recipe ? { recipe } : {}),
    ...(waiting ? { waiting: readsNotesOf(viewer, waiting.by) ? waiting : { ...waiting, reason: '' } } : {}),
  };
}

export function runById(tables: ProductionTables, viewer: Viewer, run: string): RunShown | undefined {
  const row = tables.run.get(run);
  return row && maySee(viewer, whoMaySeeRun(row)) ? toRunShown(viewer, row) : undefined;
}

type RunFilter = { readonly facility: string } | { readonly needsSecond: true };

/** Lists the matching runs that the viewer may see, newest first. */
export function listVisibleRuns(
  tables: ProductionTables,
  viewer: Viewer,
  where: RunFilter,
  page: RequestedPage = {},
): Page<RunShown> {
  const found = readVisiblePage<RunRow>(viewer, whoMaySeeRun, (later) =>
    tables.run.list({ where, order: 'newest', ...toPageOptions(page, later) }),
  );
  return { ...found, rows: found.rows.map((row) => toRunShown(viewer, row)) };
}
