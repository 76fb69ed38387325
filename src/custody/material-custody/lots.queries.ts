// Queries for lots: lists and searches.
import { coversMaterial, type Clause } from '#community';
import { maySee, defined, readsCommunity, type Audience, type Instant, type Viewer } from '#kernel';
import { mapPage, readVisiblePage, slicePage, toPageOptions, type Page, type RequestedPage } from '#runtime';
import { withoutLabelWord } from '../lot-state/label-word.ts';
import { toPartyAudiences, type CustodyTables, type LotRow } from './material-custody.queries.ts';
import { matchesSearch } from '#engine/kernel/search';
import { readsNotesOf, redactPlace } from './redacting.ts';

type Lots = Pick<CustodyTables, 'lot' | 'material' | 'typedBy'>;

/** A lot is visible to members, its owner, its holder, and the recipient of its open offer. */
export const whoMaySeeLot = ({ owner, custodian, offeredTo }: LotRow): readonly Audience[] => [
  'community',
  ...toPartyAudiences(owner, custodian, offeredTo),
];

/** A lot as the viewer may read it. */
export function redactLot({ typedBy }: Pick<Lots, 'typedBy'>, viewer: Viewer, row: LotRow): LotRow {
  if (readsCommunity(viewer)) return row;
  const isOwn = readsNotesOf(viewer, typedBy.get(row.key)?.person);
  return redactPlace(viewer, isOwn ? row : { ...row, provenance: '', ticket: null, instrument: null });
}

export interface LotFilter {
  readonly custodian?: string | undefined;
  readonly owner?: string | undefined;
  readonly material?: string | undefined;
  readonly place?: string | undefined;
}

export interface LotSearch extends LotFilter {
  /** Words to find in the lot's number, provenance or place, or in its material's code, names or waste code. */
  readonly search?: string | undefined;
}

export const matchesLotFilter = (filter: LotFilter, row: LotRow): boolean =>
  (filter.custodian ?? row.custodian) === row.custodian &&
  (filter.owner ?? row.owner) === row.owner &&
  (filter.place ?? row.place) === row.place &&
  (filter.material ?? row.material) === row.material;

/** Picks the most selective index for the filter. */
function bestIndexFor({ custodian, owner, material, place }: LotFilter) {
  if (place !== undefined) return { where: { place } };
  if (custodian !== undefined) return { where: { custodian } };
  if (owner !== undefined) return { where: { owner } };
  return material === undefined ? {} : { where: { material } };
}

/** Lists the matching lots that the viewer may see, in order of intake. */
export function listLots(
  tables: Pick<Lots, 'lot' | 'typedBy'>,
  viewer: Viewer,
  filter: RequestedPage & LotFilter = {},
): Page<LotRow> {
  return readVisiblePage(viewer, whoMaySeeLot, (later) => {
    const page = tables.lot.list({ ...bestIndexFor(filter), ...toPageOptions(filter, later) });
    return {
      ...page,
      rows: page.rows.map((row) => redactLot(tables, viewer, row)).filter((row) => matchesLotFilter(filter, row)),
    };
  });
}

/** Whether a member asks for the stock with no filter other than material. */
export const isStockOverview = (viewer: Viewer, { search, owner, custodian, place }: LotSearch): boolean =>
  readsCommunity(viewer) && (search ?? owner ?? custodian ?? place) === undefined;

/** Lists the lots of our stock, without checking visibility. */
export function listOurLots(
  { lot, ours }: Pick<CustodyTables, 'lot' | 'ours'>,
  { material, ...page }: RequestedPage & Pick<LotFilter, 'material'>,
  order: 'oldest' | 'newest' = 'oldest',
): Page<LotRow> {
  const keys = ours.list({ where: defined({ material }), ...toPageOptions(page), order });
  return mapPage(keys, ({ key }) => lot.require(key));
}

/** Turns a number as printed on a label (`Lot c22e 3d1c`), or a full id from a URL, into the stored form (`c22e3d1c`). */
const normaliseLotNumber = (search: string): string =>
  withoutLabelWord(search)
    .replace(/^([0-9a-f]{4})[\s-]+([0-9a-f]{1,4})$/i, '$1$2')
    .replace(/^([0-9a-f]{8})-[0-9a-f-]+$/i, '$1');

/**
 * Builds the text options for a lot search. They include each material's catalogue names and waste code, so that a
 * search for those finds the material's lots.
 */
function toTextSearch({ material }: Lots, search: string) {
  const names = [...material.scan()].map(
    ({ key, name, formerNames, wasteCode }) => [key, [name, ...formerNames, wasteCode].join(', ')] as const,
  );
  return { text: normaliseLotNumber(search), names: new Map(names) };
}

/** Converts a search into options for the lot table's `find`. */
function toFindOptions(tables: Lots, { search, ...filter }: LotSearch) {
  return { where: defined(filter), ...(search === undefined ? {} : toTextSearch(tables, search)) };
}

/** How many lots to read per batch. */
const BATCH_SIZE = 500;

/** Yields every lot that matches `where`, and the search words if there are any. */
function* scanLots(tables: Lots, where: Partial<LotRow>, { search }: LotSearch): Generator<LotRow, void> {
  if (search === undefined) return yield* tables.lot.scan(where);
  const text = toTextSearch(tables, search);
  for (let after: string | undefined; ;) {
    const page = tables.lot.find({ where, ...text, limit: BATCH_SIZE, ...toPageOptions({ after }) });
    yield* page.rows;
    if (page.next === undefined) return;
    after = page.next;
  }
}

/** The columns that connect a lot to a party. Non-members see only the lots that name them in one of these. */
const PARTY_COLUMNS = ['custodian', 'owner', 'offeredTo'] as const;

/**
 * Yields each lot that the viewer may see, with a flag that says whether to include it. The flag is false for
 * duplicates and for lots that do not match. Those are still yielded, so that the caller can pause regularly.
 */
export function* scanVisibleLots(
  tables: Lots,
  viewer: Viewer,
  asked: LotSearch,
): Generator<readonly [row: LotRow, isAsked: boolean], void> {
  if (maySee(viewer, ['community'])) {
    for (const row of scanLots(tables, bestIndexFor(asked).where ?? {}, asked))
      yield [row, matchesLotFilter(asked, row)];
    return;
  }
  const seen = new Set<string>();
  // The index also has the words that the viewer may not read, and would confirm a guess.
  const { text, names } = toTextSearch(tables, asked.search ?? '');
  const matches = matchesSearch(text);
  const own = viewer.person === undefined ? viewer.parties : [viewer.person, ...viewer.parties];
  for (const where of own.flatMap((party) => PARTY_COLUMNS.map((as) => ({ [as]: party })))) {
    for (const whole of tables.lot.scan(where)) {
      const row = redactLot(tables, viewer, whole);
      const isFound = matches(
        [row.number, row.material, names.get(row.material), row.provenance, row.location].join(' '),
      );
      yield [row, isFound && matchesLotFilter(asked, row) && !seen.has(row.key)];
      seen.add(row.key);
    }
  }
}

const DEFAULT_PAGE_SIZE = 50;

/**
 * Searches lots by text and filter. Members get all lots, newest intake first. Others get their own, most recently
 * received first.
 */
export function searchLots(
  tables: Lots,
  viewer: Viewer,
  { after, limit = DEFAULT_PAGE_SIZE, ...asked }: RequestedPage & LotSearch,
): Page<LotRow> {
  if (maySee(viewer, ['community']))
    return tables.lot.find({ ...toFindOptions(tables, asked), ...toPageOptions({ after, limit }), order: 'newest' });
  const found = [...scanVisibleLots(tables, viewer, asked)].flatMap(([row, isAsked]) => (isAsked ? [row] : []));
  const own = found.toSorted((a, b) =>
    a.heldFrom === b.heldFrom ? (a.key < b.key ? -1 : 1) : a.heldFrom < b.heldFrom ? 1 : -1,
  );
  return slicePage(own, ({ key }) => key, { after, limit });
}

export const findLots = (tables: Lots, viewer: Viewer, asked: RequestedPage & LotSearch): Page<LotRow> =>
  (asked.search === undefined ? listLots : searchLots)(tables, viewer, asked);

/** Like `findLots`, without those that outside parties own. */
export function findOurLots(tables: CustodyTables, viewer: Viewer, asked: RequestedPage & LotSearch): Page<LotRow> {
  if (isStockOverview(viewer, asked)) return listOurLots(tables, asked);
  const page = findLots(tables, viewer, asked);
  return { ...page, rows: page.rows.filter(({ owner }) => !tables.outsider.get(owner)) };
}

/** Lists up to `limit` overdue lots, most overdue first. If `custodians` is given, lists only their lots. */
export function listOverdueLots(
  tables: Pick<Lots, 'lot' | 'typedBy'>,
  viewer: Viewer,
  limit: number,
  custodians?: readonly string[],
): readonly LotRow[] {
  const isWantedOverdueLot = (row: LotRow): boolean =>
    row.overdue !== null && (custodians?.includes(row.custodian) ?? true) && maySee(viewer, whoMaySeeLot(row));
  // The first rows may be filtered out, so keep reading more while overdue lots remain.
  for (let read = limit; ; read *= 4) {
    const rows = tables.lot.first('leaveBy', undefined, read);
    const asked = rows.filter(isWantedOverdueLot);
    if (asked.length >= limit || rows.length < read || rows.at(-1)?.overdue === null)
      return asked.slice(0, limit).map((row) => redactLot(tables, viewer, row));
  }
}

type AllLots = Pick<CustodyTables, 'lot' | 'emptied'>;

/** Finds a lot, even an empty one, without checking visibility. */
export const findLotUnchecked = ({ lot, emptied }: AllLots, id: string): LotRow | undefined =>
  lot.get(id) ?? emptied.get(id);

export function lotById(tables: AllLots & Pick<Lots, 'typedBy'>, viewer: Viewer, id: string): LotRow | undefined {
  const row = findLotUnchecked(tables, id);
  return row && maySee(viewer, whoMaySeeLot(row)) ? redactLot(tables, viewer, row) : undefined;
}

/** Finds an empty lot by the full number on its old label. Empty lots appear in no list. */
export const findEmptyLotByNumber = (tables: CustodyTables, viewer: Viewer, search: string): LotRow | undefined =>
  tables.emptied
    .list({ where: { number: normaliseLotNumber(search).toLowerCase() }, order: 'newest' })
    .rows.flatMap(({ key }) => lotById(tables, viewer, key) ?? [])[0];

/** The lot that this one ended up in, through any number of merges; itself if it was never merged. */
export function followMerges(tables: AllLots, lot: LotRow): LotRow {
  for (let last = lot; ;) {
    const next = last.mergedInto === null ? undefined : findLotUnchecked(tables, last.mergedInto);
    if (!next) return last;
    last = next;
  }
}

/** The facts that anybody who scans a lot's label may see: its owner and its custodian. */
export interface PublicLotFacts {
  readonly owner: string;
  readonly custodian: string;
}

export function publicLotFactsOf(tables: AllLots, id: string): PublicLotFacts | undefined {
  const row = findLotUnchecked(tables, id);
  if (!row) return undefined;
  const { owner, custodian } = followMerges(tables, row);
  return { owner, custodian };
}

/** How many lots to process before pausing for other work. This takes about a millisecond. */
export const LOTS_PER_TURN = 250;

/**
 * Whether a party holds any material that a clause covers, or has received some since the given time. Yields regularly,
 * so that other work can run.
 */
export function* holdsOrReceivedSince(
  { lot, transfer }: Pick<CustodyTables, 'lot' | 'transfer'>,
  party: string,
  clause: Clause,
  since: Instant,
): Generator<void, boolean> {
  let read = 0;
  for (const { material } of lot.scan({ custodian: party })) {
    if (coversMaterial(clause, material)) return true;
    if (++read % LOTS_PER_TURN === 0) yield;
  }
  for (const { material, settledAt } of transfer.scan({ to: party, state: 'accepted' })) {
    if (coversMaterial(clause, material) && settledAt !== null && settledAt >= since) return true;
    if (++read % LOTS_PER_TURN === 0) yield;
  }
  return false;
}
