// The network view: the community's places, the loads moved between them, and what each stores. It keeps running
// counts, so reads do not slow down as the log grows.
import type { PartyEvent } from '#community';
import type { AnyLotEvent, PlaceEvent } from '#custody';
import type { Quantity } from '#kernel';
import { json, temporal, view, type Row, type RowsOf } from '#runtime';
import type { GateEvent } from './gate.ts';

const tables = {
  /** The community's places. Places that belong to outside parties are left out. */
  place: temporal({ name: 'text', party: 'text', gate: 'boolean', loads: 'integer' }),
  outsider: temporal({}),
  /** Place ids by name. If a lot's free-text location equals a place's name, the lot counts as being at that place. */
  named: temporal({ place: 'text' }),
  /** Routes between places. Each has two rows, one for each end. `loads` counts the lots moved in either direction. */
  route: temporal({ place: 'text', other: 'text', loads: 'integer' }, [['place']]),
  /**
   * Where each lot is. `spot` is a place id or a free-text location. `last` is the last of the community's places that
   * the lot was at.
   */
  lot: temporal({
    spot: 'text',
    last: 'text?',
    material: 'text',
    madeOf: json<readonly string[]>(),
    isEmpty: 'boolean',
  }),
  stored: temporal({ spot: 'text', material: 'text', madeOf: json<readonly string[]>(), lots: 'integer' }, [['spot']]),
} as const;

type Rows = RowsOf<typeof tables>;
type Lot = Row<typeof tables.lot.columns>;

const isZero = ({ amount }: Quantity): boolean => amount === '0';

const findPlaceIdForLocation = (rows: Rows, spot: string): string | undefined =>
  rows.place.current(spot) ? spot : rows.named.cell(spot, 'place');

function adjustStoredLotCount({ stored }: Rows, { spot, material, madeOf, isEmpty }: Lot, change: 1 | -1): void {
  if (isEmpty) return;
  const key = JSON.stringify([spot, material, madeOf]);
  const before = stored.cell(key, 'lots');
  if (before === undefined) stored.open(key, { spot, material, madeOf, lots: change });
  else if (before + change === 0) stored.close(key);
  else stored.change(key, { lots: before + change });
}

function insertLot(rows: Rows, id: string, lot: Lot): void {
  rows.lot.open(id, lot);
  adjustStoredLotCount(rows, lot, 1);
}

function changeLot(rows: Rows, id: string, patch: Partial<Lot>): void {
  const before = rows.lot.current(id);
  const after = before && { ...before, ...patch };
  if (!before || !after || JSON.stringify(before) === JSON.stringify(after)) return;
  adjustStoredLotCount(rows, before, -1);
  adjustStoredLotCount(rows, after, 1);
  rows.lot.change(id, patch);
}

function countLoad(rows: Rows, place: string, other: string): void {
  const key = `${place} ${other}`;
  const loads = rows.route.cell(key, 'loads');
  if (loads === undefined) rows.route.open(key, { place, other, loads: 1 });
  else rows.route.change(key, { loads: loads + 1 });
  rows.place.change(place, { loads: (rows.place.cell(place, 'loads') ?? 0) + 1 });
}

/**
 * Moves a lot, and counts one load on the route that it took. Stops outside the network are skipped: a lot that goes
 * from A to a carrier and then to B counts on the route from A to B.
 */
function moveLot(rows: Rows, id: string, spot: string | undefined): void {
  const lot = rows.lot.current(id);
  if (!lot || spot === undefined) return;
  const from = findPlaceIdForLocation(rows, lot.spot) ?? lot.last;
  const to = findPlaceIdForLocation(rows, spot);
  if (from && to && from !== to && !lot.isEmpty) {
    countLoad(rows, from, to);
    countLoad(rows, to, from);
  }
  changeLot(rows, id, { spot, last: to ?? from });
}

function indexPlaceName({ named }: Rows, name: string, place: string): void {
  if (!named.current(name)) named.open(name, { place });
}

export const networkView = view<PartyEvent | PlaceEvent | AnyLotEvent | GateEvent>()({
  name: 'network',
  version: 1,
  tables,
  project: {
    PartyRegistered({ data: { party, kind } }, rows) {
      if (kind !== 'facility') rows.outsider.open(party, {});
    },
    PlaceRegistered({ data: { place, name, party } }, rows) {
      if (rows.outsider.current(party)) return;
      rows.place.open(place, { name, party, gate: false, loads: 0 });
      indexPlaceName(rows, name, place);
    },
    PlaceRenamed({ data: { place, name } }, rows) {
      const former = rows.place.cell(place, 'name');
      if (former === undefined) return;
      if (rows.named.cell(former, 'place') === place) rows.named.close(former);
      rows.place.change(place, { name });
      indexPlaceName(rows, name, place);
    },
    GateMarked: ({ data: { place, gate } }, rows) => rows.place.change(place, { gate }),

    LotRegistered({ data: { lot, material, madeOf = [], quantity, place, location } }, rows) {
      insertLot(rows, lot, { spot: place ?? location, last: null, material, madeOf, isEmpty: isZero(quantity) });
    },
    LotSplit({ data: { lot, part, quantity, left, place, location, neverLeft } }, rows) {
      const whole = rows.lot.current(lot);
      const spot = neverLeft && { spot: place ?? location };
      if (whole) insertLot(rows, part, { ...whole, ...spot, isEmpty: isZero(quantity) });
      changeLot(rows, lot, { isEmpty: isZero(left) });
    },
    LotMerged({ data: { lot, into, total, madeOf = [] } }, rows) {
      moveLot(rows, lot, rows.lot.cell(into, 'spot'));
      changeLot(rows, lot, { isEmpty: true });
      changeLot(rows, into, { madeOf, isEmpty: isZero(total) });
    },
    QuantityBooked: ({ data: { lot, left } }, rows) => changeLot(rows, lot, { isEmpty: isZero(left) }),
    LotMoved: ({ data: { lot, place } }, rows) => moveLot(rows, lot, place),
    OfferAccepted: ({ data: { lot, place, location } }, rows) => moveLot(rows, lot, place ?? location),
    TransferCancelled: ({ data: { lot, place, location } }, rows) => changeLot(rows, lot, { spot: place ?? location }),
  },
});
