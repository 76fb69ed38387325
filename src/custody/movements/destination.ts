// Checks where a holder may move material. Entering or leaving the community takes a handover, so that the protocols
// apply.
import { charter, CHARTER_STREAM } from '#community';
import type { Load } from '#runtime';
import { isOutside, loadHolder, type Holder } from '../lot-state/holder.ts';
import { placeFold, placeStream, type Place } from './place.ts';
import { movementRejections } from './rejections.ts';

export interface Destination {
  readonly place: Place;
  /** The party that the place belongs to. */
  readonly host: Holder | undefined;
}

export function loadDestination(id: string | null | undefined, load: Load): Destination {
  const place = id ? load(placeFold, placeStream(id)) : placeFold.initial;
  return {
    place,
    host: place.status === 'absent' ? undefined : loadHolder(place.party, load(charter, CHARTER_STREAM), load),
  };
}

/**
 * Returns the destination if the holder may move material there without a handover.
 * @throws Rejection PlaceIsInOtherHands
 */
export function requireAllowedPlace(holder: Holder, { place, host }: Destination): Place {
  if (host && host.id !== holder.id && [host, holder].some(isOutside)) throw movementRejections.PlaceIsInOtherHands();
  return place;
}
