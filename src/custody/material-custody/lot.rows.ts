// The lot rows, and how movements change them. An empty lot moves to a separate table, so it is in no list or total but
// its label still finds it.
import type { Denial } from '#community';
import { instantOf, type Recorded, type Unit } from '#kernel';
import { json, nullable, oneOf, temporal, type Row, type RowsOf } from '#runtime';
import { inheritDeparture } from './departure.rows.ts';
import type { LotEvent, CustodyModel, Method, RequestId } from '../lot-state/lot.events.ts';
import type { LotMerged, LotSplit, QuantityBooked } from '../lot-state/movement.events.ts';
import {
  updateTotalsForHandover,
  updateTotalsForAmount,
  adjustSourceTotal,
  stockTables,
  type StockFields,
} from './stock.rows.ts';

const columns = {
  /** The short number that people use: the first eight characters of the id. */
  number: 'text',
  material: 'text',
  /** Exact decimal. */
  amount: 'text',
  unit: oneOf<Unit>(),
  method: oneOf<Method>(),
  instrument: 'text?',
  ticket: 'text?',
  owner: 'text',
  custodian: 'text',
  /** The suspended or former member for whom the community holds the lot in trust. */
  inTrustFor: 'text?',
  /** When the current custodian took the lot over. */
  heldFrom: 'instant',
  /** When that was entered. Time limits count from then, and events call it `heldFrom`. */
  limitsFrom: 'instant',
  location: 'text',
  place: 'text?',
  container: 'text?',
  /** The lot that this one was merged into. */
  mergedInto: 'text?',
  /** The materials that the lot was made from. Their restrictions apply to it too. */
  madeOf: nullable(json<readonly string[]>()),
  provenance: 'text',
  model: oneOf<CustodyModel>(),
  /** Id of the open offer, if any. */
  transfer: 'text?',
  offeredTo: 'text?',
  /** The requests that are waiting for an answer. */
  requests: json<readonly RequestId[]>(),
  /** The deadline by which the custodian must pass the lot on, if a clause sets one. */
  leaveBy: 'instant?',
  /** The clauses whose time limit the lot has exceeded. */
  overdue: nullable(json<readonly Denial[]>()),
} as const;

export const lotTables = {
  lot: temporal(columns, [['custodian'], ['owner'], ['material'], ['inTrustFor'], ['offeredTo'], ['place']], {
    ordered: ['leaveBy'],
    text: ['number', 'material', 'provenance', 'location'],
    code: 'material',
  }),
  emptied: temporal(columns, [['number']]),
  /** The lots that no outside party owns. Sold lots stay in `lot` for good, so filtering that would get ever slower. */
  ours: temporal({ material: 'text' }, [['material']]),
  /** Who typed a lot's source, if that was its owner or for an outside party. Keyed by lot. */
  typedBy: temporal({ person: 'text' }),
  ...stockTables,
};

type Rows = RowsOf<typeof lotTables>;
type Lot = Row<typeof columns>;

/** Eight characters are enough to find a lot, and short enough to read aloud. */
export const lotNumberOf = (lot: string): string => lot.slice(0, 8);

function requireLotRow(rows: Rows, id: string): Lot {
  const row = rows.lot.current(id) ?? rows.emptied.current(id);
  if (!row) throw new Error(`there is no lot ${id}`);
  return row;
}

const tableForAmount = (rows: Rows, { amount }: Lot): Rows['lot'] => (amount === '0' ? rows.emptied : rows.lot);
const tableContaining = (rows: Rows, id: string): Rows['lot'] =>
  rows.lot.cell(id, 'amount') === undefined ? rows.emptied : rows.lot;

export function readLotColumn<N extends keyof Lot>(rows: Rows, id: string, column: N): Lot[N] {
  const value = tableContaining(rows, id).cell(id, column);
  if (value === undefined) throw new Error(`there is no lot ${id}`);
  return value;
}

const readStockFields = (rows: Rows, id: string): StockFields => ({
  material: readLotColumn(rows, id, 'material'),
  amount: readLotColumn(rows, id, 'amount'),
  unit: readLotColumn(rows, id, 'unit'),
  custodian: readLotColumn(rows, id, 'custodian'),
  owner: readLotColumn(rows, id, 'owner'),
});

function updateOurLots({ ours, outsider }: Rows, id: string, { material, amount, owner }: StockFields): void {
  const was = ours.current(id) !== undefined;
  const is = amount !== '0' && !outsider.current(owner);
  if (is && !was) ours.open(id, { material });
  if (was && !is) ours.close(id);
}

function insertLotRow(rows: Rows, id: string, row: Lot): void {
  rows.lot.open(id, row);
  updateOurLots(rows, id, row);
  updateTotalsForAmount(rows, { amount: '0', unit: row.unit }, row);
}

/** Changes any of a lot's columns except its amount, and keeps the stock totals in step. */
export function updateLotRow(rows: Rows, id: string, patch: Partial<Omit<Lot, 'amount' | 'unit'>>): void {
  if (patch.custodian !== undefined || patch.owner !== undefined) {
    const before = readStockFields(rows, id);
    const after = { ...before, ...patch };
    updateTotalsForHandover(rows, before, after);
    if (after.owner !== before.owner) updateOurLots(rows, id, after);
  }
  tableContaining(rows, id).change(id, patch);
}

/** Changes a lot's amount and the stock totals. Moves the row to the other table if the lot is emptied or refilled. */
function changeAmount(rows: Rows, id: string, patch: Partial<Omit<Lot, 'custodian' | 'owner'>>): void {
  const before = requireLotRow(rows, id);
  const after = { ...before, ...patch };
  updateTotalsForAmount(rows, before, after);
  if (tableForAmount(rows, before) === tableForAmount(rows, after))
    return tableForAmount(rows, before).change(id, patch);
  updateOurLots(rows, id, after);
  tableForAmount(rows, before).close(id);
  tableForAmount(rows, after).open(id, { ...after, leaveBy: patch.leaveBy ?? null, overdue: null });
}

export function projectLotRegistered(
  { data, time, actor }: Recorded<Extract<LotEvent, { type: 'LotRegistered' }>>,
  rows: Rows,
): void {
  const { lot, material, quantity, method, owner, custodian, location, provenance, model } = data;
  const { instrument = null, ticket = null, place = null, madeOf = null, leaveBy = null } = data;
  insertLotRow(rows, lot, {
    number: lotNumberOf(lot),
    material,
    amount: quantity.amount,
    unit: quantity.unit,
    method,
    instrument,
    ticket,
    provenance,
    model,
    madeOf,
    owner,
    custodian,
    heldFrom: data.occurredAt ?? instantOf(time),
    limitsFrom: instantOf(time),
    leaveBy,
    location,
    place,
    inTrustFor: null,
    container: null,
    mergedInto: null,
    transfer: null,
    offeredTo: null,
    requests: [],
    overdue: null,
  });
  adjustSourceTotal(rows, data, quantity, 1);
  if (actor === owner || rows.outsider.current(owner) || rows.outsider.current(custodian))
    rows.typedBy.open(lot, { person: actor });
}

function toGiversColumns({ owner, custodian, location, place, heldFrom, madeOf }: LotSplit['data']) {
  return { owner, custodian, location, place: place ?? null, heldFrom, limitsFrom: heldFrom, madeOf: madeOf ?? null };
}

export function projectLotSplit({ data }: LotSplit, rows: Rows): void {
  const { lot, part, quantity, left, leaveBy } = data;
  const own = {
    number: lotNumberOf(part),
    ticket: null,
    instrument: null,
    container: null,
    inTrustFor: null,
    transfer: null,
    offeredTo: null,
    requests: [],
  };
  insertLotRow(rows, part, {
    ...requireLotRow(rows, lot),
    ...own,
    ...(data.neverLeft && toGiversColumns(data)),
    ...quantity,
    leaveBy: leaveBy ?? null,
    overdue: null,
  });
  const author = rows.typedBy.current(lot);
  if (author) rows.typedBy.open(part, author);
  inheritDeparture(rows, data);
  changeAmount(rows, lot, left);
}

export function projectLotMerged(
  { data: { lot, into, total, heldFrom: limitsFrom, leaveBy, madeOf } }: LotMerged,
  rows: Rows,
): void {
  const [ofLot, ofHeap] = [readLotColumn(rows, lot, 'heldFrom'), readLotColumn(rows, into, 'heldFrom')];
  const heldFrom = ofLot < ofHeap ? ofLot : ofHeap;
  changeAmount(rows, lot, { amount: '0', mergedInto: into });
  changeAmount(rows, into, { ...total, heldFrom, limitsFrom, leaveBy: leaveBy ?? null, madeOf: madeOf ?? null });
}

export function projectQuantityBooked(
  { data: { lot, load = lot, cause, change, left, leaveBy } }: QuantityBooked,
  rows: Rows,
): void {
  changeAmount(rows, lot, leaveBy === undefined ? left : { ...left, leaveBy });
  if (cause === 'intake' || cause === 'made') adjustSourceTotal(rows, requireLotRow(rows, load), change);
}
