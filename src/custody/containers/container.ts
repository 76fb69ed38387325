// A container groups one holder's lots so that they move and change hands together. Its commands append to the
// container's stream, and their events also appear in the lots' streams.
import type { PartyId } from '#community';
import { describeEvents, type Event, type Fold } from '#kernel';
import { membersAnd, type LotId } from '../lot-state/lot.events.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import type { LotPacked } from '../lot-state/movement.events.ts';

export const containerStream = (container: string): string => `container-${container}`;

interface Placed {
  readonly container: string;
  readonly custodian: PartyId;
  readonly place: string;
  readonly location: string;
}

interface Offer {
  readonly container: string;
  readonly offer: string;
  readonly from: PartyId;
  readonly to: PartyId;
}

export type ContainerEvent =
  | Event<'ContainerRegistered', Placed & { readonly name: string }>
  | Event<'ContainerMoved', Placed>
  | Event<'ContainerOffered', Offer>
  /** `unplaced` is set if an outside party accepted the container without naming a place. */
  | Event<'ContainerAccepted', Offer & { readonly unplaced?: true }>;

export const containerEvents = describeEvents<ContainerEvent>({
  ContainerRegistered: {
    wire: 'custody.container-registered.v1',
    visibility: ({ custodian }) => membersAnd(custodian),
  },
  ContainerMoved: { wire: 'custody.container-moved.v1', visibility: ({ custodian }) => membersAnd(custodian) },
  ContainerOffered: { wire: 'custody.container-offered.v1', visibility: ({ from, to }) => membersAnd(from, to) },
  ContainerAccepted: { wire: 'custody.container-accepted.v1', visibility: ({ from, to }) => membersAnd(from, to) },
});

export interface KnownContainer extends Omit<Placed, 'place'> {
  readonly place: string | null;
  /** May include a lot that a stock count has since emptied. Check the lot's own `container` to be sure. */
  readonly lots: readonly LotId[];
  /** The latest offer. It stays open as long as any of the lots is on offer. */
  readonly offer?: Offer;
}

export type Container = KnownContainer | null;

function afterPacking(state: KnownContainer, { lot, container, custodian }: LotPacked['data']): KnownContainer {
  if (container === null && !state.lots.includes(lot)) return state;
  const others = state.lots.filter((id) => id !== lot);
  return { ...state, custodian, lots: container === null ? others : [...others, lot] };
}

export const containerFold: Fold<ContainerEvent | AnyLotEvent, Container> = {
  name: 'container',
  initial: null,
  evolve(state, { type, data }) {
    if (type === 'ContainerRegistered') return { ...data, lots: [] };
    if (!state) return state;
    if (type === 'ContainerMoved') return { ...state, ...data };
    if (type === 'ContainerOffered') return { ...state, offer: data };
    if (type === 'ContainerAccepted')
      return { ...state, custodian: data.to, place: data.unplaced ? null : state.place };
    // The lot has gone without its container, so unpacking it says nothing about who holds that.
    if (type === 'OfferAccepted' && data.entered) return { ...state, lots: state.lots.filter((id) => id !== data.lot) };
    return type === 'LotPacked' ? afterPacking(state, data) : state;
  },
};

/** Returns the lot as if it were unpacked, so that the container's own commands are not refused with `LotIsPacked`. */
export function asUnpacked(lot: HeldLot): HeldLot {
  const { container: _, ...loose } = lot;
  return loose;
}
