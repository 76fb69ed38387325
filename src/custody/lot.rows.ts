// Rows of lots, and how movements change them. An empty lot is in no list or sum, but its label still leads to it.
import { temporal, type Row, type RowsOf } from '../runtime/index.ts';
import type { LotMerged, LotSplit, QuantityBooked } from './movements/movement.events.ts';
import { restocked, sourced, stockTables } from './stock.rows.ts';

const columns = {
  /** What people call it: the first eight digits of its id. */
  number: 'text',
  material: 'text',
  /** Exact decimal. */
  amount: 'text',
  /** UN/CEFACT Recommendation 20. */
  unit: 'text',
  method: 'text',
  instrument: 'text?',
  ticket: 'text?',
  owner: 'text',
  custodian: 'text',
  /** The community holds it for this person, who owns it or had custody: until the person is back. */
  inTrustFor: 'text?',
  /** Since when. */
  heldFrom: 'instant',
  location: 'text',
  place: 'text?',
  container: 'text?',
  /** The lot that it went into. */
  mergedInto: 'text?',
  /** Materials whose restrictions it carries. */
  madeOf: 'json?',
  provenance: 'text',
  model: 'text',
  /** The open offer, and to whom. */
  transfer: 'text?',
  offeredTo: 'text?',
  /** Ids of requests that wait for an answer. */
  requests: 'json',
  /** When a clause forbids it to be there any longer. */
  leaveBy: 'instant?',
  /** Clauses by which it should have left. */
  overdue: 'json?',
} as const;

export const lotTables = {
  lot: temporal(columns, [['custodian'], ['owner'], ['material'], ['inTrustFor'], ['offeredTo'], ['place']], {
    ordered: ['leaveBy'],
    text: ['number', 'material', 'provenance', 'location'],
  }),
  emptied: temporal(columns, [['number']]),
  ...stockTables,
};

type Rows = RowsOf<typeof lotTables>;
type Lot = Row<typeof columns>;

/** Eight digits are enough to find a lot by, and few enough to be read out. */
export const numberOf = (lot: string): string => lot.slice(0, 8);

export function lotIn(rows: Rows, id: string): Lot {
  const row = rows.lot.current(id) ?? rows.emptied.current(id);
  if (!row) throw new Error(`there is no lot ${id}`);
  return row;
}

const tableOf = (rows: Rows, { amount }: Lot): Rows['lot'] => (amount === '0' ? rows.emptied : rows.lot);

export function openLot(rows: Rows, id: string, row: Lot): void {
  rows.lot.open(id, row);
  restocked(rows, { ...row, amount: '0' }, row);
}

/** Keeps the sums of the stock in step, and moves the row when the lot is emptied or filled again. */
export function changeLot(rows: Rows, id: string, patch: Partial<Lot>): void {
  const before = lotIn(rows, id);
  if (patch.amount === undefined && patch.custodian === undefined) return tableOf(rows, before).change(id, patch);
  const after = { ...before, ...patch };
  restocked(rows, before, after);
  if (tableOf(rows, before) === tableOf(rows, after)) return tableOf(rows, before).change(id, patch);
  tableOf(rows, before).close(id);
  tableOf(rows, after).open(id, { ...after, leaveBy: patch.leaveBy ?? null, overdue: null });
}

export function split({ data: { lot, part, quantity, left, leaveBy } }: LotSplit, rows: Rows): void {
  const own = { number: numberOf(part), ticket: null, instrument: null, container: null, inTrustFor: null, transfer: null, offeredTo: null, requests: [] };
  openLot(rows, part, { ...lotIn(rows, lot), ...own, ...quantity, leaveBy: leaveBy ?? null, overdue: null });
  changeLot(rows, lot, left);
}

export function merged({ data: { lot, into, total, heldFrom, leaveBy, madeOf } }: LotMerged, rows: Rows): void {
  changeLot(rows, lot, { amount: '0', mergedInto: into });
  changeLot(rows, into, { ...total, heldFrom, leaveBy: leaveBy ?? null, madeOf: madeOf ?? null });
}

export function booked({ data: { lot, load = lot, cause, change, left, leaveBy } }: QuantityBooked, rows: Rows): void {
  changeLot(rows, lot, leaveBy === undefined ? left : { ...left, leaveBy });
  if (cause === 'intake' || cause === 'made') sourced(rows, lotIn(rows, load), change);
}
