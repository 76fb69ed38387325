// The view of containers and the lots inside them. The lots' details are in the `material-custody` view.
import { temporal, view, type RowsOf } from '#runtime';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import type { ContainerEvent } from './container.ts';

const tables = {
  container: temporal({
    name: 'text',
    custodian: 'text',
    place: 'text?',
    location: 'text',
    offer: 'text?',
    offeredTo: 'text?',
  }),
  /** Who held each container when it got its name, keyed by container id. */
  namer: temporal({ party: 'text' }),
  /** The container that each packed lot is in, keyed by lot id. */
  packed: temporal({ container: 'text' }, [['container']]),
  /** How many of each container's lots are on offer, keyed by container id. */
  offered: temporal({ lots: 'integer' }),
} as const;

type Rows = RowsOf<typeof tables>;

function adjustOfferedCount(rows: Rows, lot: string, delta: number): void {
  const { container } = rows.packed.current(lot) ?? {};
  if (container === undefined) return;
  const lots = rows.offered.require(container).lots + delta;
  rows.offered.change(container, { lots });
  if (lots === 0) rows.container.change(container, { offer: null, offeredTo: null });
}

const onOfferEnded = ({ data }: AnyLotEvent, rows: Rows): void => adjustOfferedCount(rows, data.lot, -1);

function updateContainerCustodian(rows: Rows, lot: string, custodian: string): void {
  const packed = rows.packed.current(lot);
  if (packed) rows.container.change(packed.container, { custodian });
}

export const containersView = view<ContainerEvent | AnyLotEvent>()({
  name: 'containers',
  version: 3,
  tables,
  project: {
    ContainerRegistered({ data: { container, ...row } }, rows) {
      rows.container.open(container, { ...row, offer: null, offeredTo: null });
      rows.namer.open(container, { party: row.custodian });
      rows.offered.open(container, { lots: 0 });
    },
    ContainerMoved: ({ data: { container, place, location } }, rows) =>
      rows.container.change(container, { place, location }),
    ContainerOffered: ({ data: { container, offer, to } }, rows) =>
      rows.container.change(container, { offer, offeredTo: to }),
    ContainerAccepted: ({ data: { container, to, unplaced } }, rows) =>
      rows.container.change(container, { custodian: to, ...(unplaced && { place: null }) }),
    LotPacked: ({ data: { lot, container } }, rows) =>
      container === null ? rows.packed.close(lot) : rows.packed.open(lot, { container }),
    CustodyOffered: ({ data }, rows) => adjustOfferedCount(rows, data.lot, 1),
    OfferAccepted: onOfferEnded,
    OfferDeclined: onOfferEnded,
    OfferWithdrawn: onOfferEnded,
    OfferLapsed: onOfferEnded,
    CustodyEntrusted: ({ data }, rows) => updateContainerCustodian(rows, data.lot, data.community),
    CustodyReturned: ({ data }, rows) => updateContainerCustodian(rows, data.lot, data.person),
  },
});
