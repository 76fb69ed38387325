// Where a holder may put material. It enters or leaves the community only by a handover, which protocols can judge.
import { charter, CHARTER_STREAM } from '#community';
import type { Load } from '#runtime';
import { isOutside, loadHolder, type Holder } from '../lots/holder.ts';
import { placeFold, placeStream, type Place } from '../movements/place.ts';
import { heapRejections } from './rejections.ts';

export interface Destination {
  readonly place: Place;
  /** Whose place it is. */
  readonly host: Holder | undefined;
}

export function loadDestination(id: string | null | undefined, load: Load): Destination {
  const place = id ? load(placeFold, placeStream(id)) : placeFold.initial;
  return {
    place,
    host: place.status === 'absent' ? undefined : loadHolder(place.party, load(charter, CHARTER_STREAM), load),
  };
}

/** @throws Rejection PlaceIsInOtherHands */
export function placeFor(holder: Holder, { place, host }: Destination): Place {
  if (host && host.id !== holder.id && [host, holder].some(isOutside)) throw heapRejections.PlaceIsInOtherHands();
  return place;
}
