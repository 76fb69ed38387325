// Queries for lots: lists, searches, totals and chains of custody.
import { coversMaterial, type Clause } from '#community';
import {
  add,
  dimensionOf,
  inBaseUnit,
  maySee,
  defined,
  quantityOf,
  type Audience,
  type Instant,
  type Quantity,
  type Viewer,
} from '#kernel';
import { readVisiblePage, toPageOptions, type Page, type RequestedPage } from '#runtime';
import { withoutLabelWord } from '../lot-state/label-word.ts';
import { toPartyAudiences, type CustodyTables, type LinkRow, type LotRow } from './material-custody.queries.ts';

type Lots = Pick<CustodyTables, 'lot' | 'material'>;

/** A lot is visible to members, its owner, its holder, and the recipient of its open offer. */
const whoMaySeeLot = ({ owner, custodian, offeredTo }: LotRow): readonly Audience[] => [
  'community',
  ...toPartyAudiences(owner, custodian, offeredTo),
];
/** A link in the chain of custody is visible to members and to the parties on both sides. */
const whoMaySeeCustodyLink = ({ from, custodian, formerOwner, owner }: LinkRow): readonly Audience[] => [
  'community',
  ...toPartyAudiences(from, custodian, formerOwner, owner),
];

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

const matchesLotFilter = (filter: LotFilter, row: LotRow): boolean =>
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
  { lot }: Pick<Lots, 'lot'>,
  viewer: Viewer,
  filter: RequestedPage & LotFilter = {},
): Page<LotRow> {
  return readVisiblePage(viewer, whoMaySeeLot, (later) => {
    const page = lot.list({ ...bestIndexFor(filter), ...toPageOptions(filter, later) });
    return { ...page, rows: page.rows.filter((row) => matchesLotFilter(filter, row)) };
  });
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
function* scanVisibleLots(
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
  const own = viewer.person === undefined ? viewer.parties : [viewer.person, ...viewer.parties];
  for (const where of own.flatMap((party) => PARTY_COLUMNS.map((as) => ({ [as]: party })))) {
    for (const row of scanLots(tables, where, asked)) {
      yield [row, matchesLotFilter(asked, row) && !seen.has(row.key)];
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
  const from = after === undefined ? 0 : own.findIndex(({ key }) => key === after) + 1;
  const rows = own.slice(from, from + limit);
  const last = rows.at(-1);
  return last === undefined || from + limit >= own.length ? { rows } : { rows, next: last.key };
}

/** Lists up to `limit` overdue lots, most overdue first. If `custodians` is given, lists only their lots. */
export function listOverdueLots(
  { lot }: Pick<Lots, 'lot'>,
  viewer: Viewer,
  limit: number,
  custodians?: readonly string[],
): readonly LotRow[] {
  const isWantedOverdueLot = (row: LotRow): boolean =>
    row.overdue !== null && (custodians?.includes(row.custodian) ?? true) && maySee(viewer, whoMaySeeLot(row));
  // The first rows may be filtered out, so keep reading more while overdue lots remain.
  for (let read = limit; ; read *= 4) {
    const rows = lot.first('leaveBy', undefined, read);
    const asked = rows.filter(isWantedOverdueLot);
    if (asked.length >= limit || rows.length < read || rows.at(-1)?.overdue === null) return asked.slice(0, limit);
  }
}

type AllLots = Pick<CustodyTables, 'lot' | 'emptied'>;

/** Finds a lot, even an empty one, without checking visibility. */
export const findLotUnchecked = ({ lot, emptied }: AllLots, id: string): LotRow | undefined =>
  lot.get(id) ?? emptied.get(id);

export function lotById(tables: AllLots, viewer: Viewer, id: string): LotRow | undefined {
  const row = findLotUnchecked(tables, id);
  return row && maySee(viewer, whoMaySeeLot(row)) ? row : undefined;
}

/** Finds an empty lot by the full number on its old label. Empty lots appear in no list. */
export const findEmptyLotByNumber = ({ emptied }: AllLots, viewer: Viewer, search: string): LotRow | undefined =>
  emptied
    .list({ where: { number: normaliseLotNumber(search).toLowerCase() }, order: 'newest' })
    .rows.find((row) => maySee(viewer, whoMaySeeLot(row)));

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

/** The most links to show. This is ample, since a lot changes hands only a few times a year. */
const MAX_LINKS = 500;

/** The chain of custody, starting with the intake. Non-members see only the links that involve them. */
export const chainOfCustody = (
  { link }: Pick<CustodyTables, 'link'>,
  viewer: Viewer,
  lot: string,
): readonly LinkRow[] =>
  link.list({ where: { lot }, limit: MAX_LINKS }).rows.filter((row) => maySee(viewer, whoMaySeeCustodyLink(row)));

/** The chain as if the handovers that were cancelled had never been entered. */
export function withoutCancelledLinks(chain: readonly LinkRow[]): LinkRow[] {
  const cancelled = new Set(chain.filter(({ how }) => how === 'cancelled').map(({ transfer }) => transfer));
  return chain.filter(({ transfer }) => !cancelled.has(transfer));
}

/** The first party to whom a lot was handed over. */
export const findFirstRecipient = (
  tables: Pick<CustodyTables, 'link'>,
  viewer: Viewer,
  lot: string,
): string | undefined =>
  withoutCancelledLinks(chainOfCustody(tables, viewer, lot)).find(({ how }) => how === 'handed-over')?.custodian;

export interface Balance {
  readonly material: string;
  /** Exact sum, in the dimension's base unit. */
  readonly quantity: Quantity;
  readonly lots: number;
}

export interface Balances {
  /** By material, in kilograms. */
  readonly balanced: readonly Balance[];
  /** Lots that are not measured by mass, summed by material and dimension. They are never converted to kilograms. */
  readonly unbalanced: readonly Balance[];
}

/** How many lots to process before pausing for other work. This takes about a millisecond. */
const LOTS_PER_TURN = 250;

/** Sorts totals by material, and separates masses from other dimensions. */
function toBalances(sums: readonly Balance[]): Balances {
  const sortKeyOf = ({ material, quantity }: Balance): string => `${material}/${quantity.unit}`;
  const all = sums.toSorted((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1));
  const isMass = ({ quantity }: Balance): boolean => dimensionOf(quantity.unit) === 'mass';
  return { balanced: all.filter(isMass), unbalanced: all.filter((sum) => !isMass(sum)) };
}

type SumTables = Pick<CustodyTables, 'lot' | 'material' | 'stock' | 'holder' | 'holding'>;

/** A holder's representatives see all of its lots, so its totals tell them nothing more. */
const canUseStoredTotals = (viewer: Viewer, { search, owner, place, custodian }: LotSearch): boolean =>
  maySee(viewer, ['community', ...toPartyAudiences(custodian ?? null)]) &&
  search === undefined &&
  owner === undefined &&
  place === undefined;

/**
 * Reads the view's running totals for the whole stock or one party. Undefined if the lots have to be added up instead.
 */
function readStoredBalances(
  { stock, holder, holding }: SumTables,
  viewer: Viewer,
  asked: LotSearch,
): Balances | undefined {
  const { custodian, material } = asked;
  if (!canUseStoredTotals(viewer, asked) || (custodian !== undefined && !holder.get(custodian))) return undefined;
  const rows = [...(custodian === undefined ? stock.scan() : holding.scan({ custodian }))].filter(
    (row) => row.lots > 0 && (material ?? row.material) === row.material,
  );
  return toBalances(rows.map((row) => ({ material: row.material, quantity: quantityOf(row), lots: row.lots })));
}

/** How many lots match a filter, for members. Undefined if finding out would mean reading them all. */
export function countLotsIfCheap(tables: SumTables, viewer: Viewer, asked: LotSearch): number | undefined {
  if (!maySee(viewer, ['community'])) return undefined;
  const sums = readStoredBalances(tables, viewer, asked);
  if (sums) return [...sums.balanced, ...sums.unbalanced].reduce((count, sum) => count + sum.lots, 0);
  const { custodian, material } = asked;
  return custodian && !material && canUseStoredTotals(viewer, asked) ? tables.lot.count({ custodian }) : undefined;
}

/**
 * Totals the matching lots that the viewer may see. If the view has no running total for the filter, it reads every lot
 * and yields regularly so that other work can run. Pausing is safe, because the view is read as of a fixed position.
 */
export function* sumBalances(tables: SumTables, viewer: Viewer, asked: LotSearch = {}): Generator<void, Balances> {
  return readStoredBalances(tables, viewer, asked) ?? (yield* addUpLots(scanVisibleLots(tables, viewer, asked)));
}

/**
 * Filters the given lots to those that match and are visible, and totals them. Yields regularly, like `sumBalances`.
 */
export function* filterAndSumLots(
  given: Iterable<LotRow>,
  viewer: Viewer,
  filter: LotFilter,
): Generator<void, { rows: LotRow[]; sums: Balances }> {
  const rows: LotRow[] = [];
  let read = 0;
  for (const row of given) {
    if (++read % LOTS_PER_TURN === 0) yield;
    if (matchesLotFilter(filter, row) && maySee(viewer, whoMaySeeLot(row))) rows.push(row);
  }
  return { rows, sums: yield* addUpLots(rows.map((row) => [row, true])) };
}

function* addUpLots(seen: Iterable<readonly [row: LotRow, isAsked: boolean]>): Generator<void, Balances> {
  const sums = new Map<string, Balance>();
  let read = 0;
  for (const [{ material, amount, unit }, isAsked] of seen) {
    read += 1;
    if (read % LOTS_PER_TURN === 0) yield;
    if (!isAsked) continue;
    const quantity = inBaseUnit({ amount, unit });
    const key = `${material}/${quantity.unit}`;
    const before = sums.get(key);
    sums.set(key, {
      material,
      quantity: before ? add(before.quantity, quantity) : quantity,
      lots: (before?.lots ?? 0) + 1,
    });
  }
  return toBalances([...sums.values()]);
}

/** Runs `sumBalances` to the end without pausing. */
export function sumBalancesSync(...args: Parameters<typeof sumBalances>): Balances {
  const steps = sumBalances(...args);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

/**
 * Whether a party holds any material that a clause covers, or has received some since the given time. Yields regularly,
 * like `sumBalances`.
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
