// A lot that an outside party takes is with that party. If its handover names no location, the lot's events go on
// naming the giver's store, which the party must not learn. So views show the party's name instead.
import type { PartyEvent } from '#community';
import { temporal, type RowsOf } from '#runtime';
import type { LotEvent } from '../lot-state/lot.events.ts';
import type { LotSplit } from '../lot-state/movement.events.ts';

export const departureTables = {
  /** Carriers and external parties. A party's kind never changes. */
  outsider: temporal({ name: 'text' }),
  /** For each lot that is shown with a party's name: where its events say it is. It is there again if it comes back without a location. */
  departed: temporal({ location: 'text', place: 'text?' }),
} as const;

type Rows = RowsOf<typeof departureTables>;
type Naming = Extract<PartyEvent, { type: 'PartyRegistered' | 'PartyRenamed' }>;

export interface Whereabouts {
  readonly location: string;
  readonly place: string | null;
}

export function projectOutsider({ type, data }: Naming, { outsider }: Rows): void {
  const isOutsider = type === 'PartyRegistered' ? data.kind !== 'facility' : outsider.current(data.party);
  if (isOutsider) outsider.put(data.party, { name: data.name });
}

/** Call this whenever an event says where a lot is. */
export function locateAsStated({ departed }: Rows, lot: string, { location, place }: Whereabouts): Whereabouts {
  if (departed.current(lot)) departed.close(lot);
  return { location, place };
}

export function locateAfterHandover(
  rows: Rows,
  { lot, from, to, location, place }: Extract<LotEvent, { type: 'OfferAccepted' }>['data'],
  before: Whereabouts,
): Whereabouts {
  if (location !== undefined) return locateAsStated(rows, lot, { location, place: place ?? null });
  if (from === to) return before;
  const stated = rows.departed.current(lot) ?? before;
  const outsider = rows.outsider.current(to);
  if (!outsider) return locateAsStated(rows, lot, stated);
  rows.departed.put(lot, stated);
  return { location: outsider.name, place: null };
}

/** A part that is split off a departed lot has departed too, unless it never left. @returns whether it has */
export function inheritDeparture(
  { departed }: Rows,
  { lot, part, location, place, neverLeft }: LotSplit['data'],
): boolean {
  const hasDeparted = !neverLeft && departed.current(lot) !== undefined;
  if (hasDeparted) departed.put(part, { location, place: place ?? null });
  return hasDeparted;
}
