// A place is where material is kept. Events refer to a place by id, and copy its name into `location`.
import type { PartyId } from '#community';
import { describeEvents, ignoreUnknown, type Event, type Fold } from '#kernel';
import { membersAnd } from '../lot-state/lot.events.ts';
import { movementRejections } from './rejections.ts';

export const placeStream = (place: string): string => `place-${place}`;

interface PlaceFields {
  readonly place: string;
  readonly name: string;
  /** The party that the place belongs to. */
  readonly party: PartyId;
}

export type PlaceEvent =
  | Event<'PlaceRegistered', PlaceFields>
  /** `lots` lists the lots at the place, whose `location` changes to the new name. */
  | Event<'PlaceRenamed', PlaceFields & { readonly lots: readonly string[] }>;

export const placeEvents = describeEvents<PlaceEvent>({
  PlaceRegistered: {
    wire: 'custody.place-registered.v1',
    visibility: ({ party }) => membersAnd(party),
    touches: ({ place }) => [placeStream(place)],
  },
  PlaceRenamed: { wire: 'custody.place-renamed.v1', visibility: ({ party }) => membersAnd(party) },
});

export type Place = { readonly status: 'absent' } | (PlaceFields & { readonly status: 'registered' });

export const placeFold: Fold<PlaceEvent, Place> = {
  name: 'place',
  initial: { status: 'absent' },
  evolve(state, { type, data: { place, name, party } }) {
    if (type === 'PlaceRegistered' || type === 'PlaceRenamed') return { status: 'registered', place, name, party };
    return ignoreUnknown(state, type);
  },
};

/** The `place` and `location` fields for an event. @throws Rejection NoSuchPlace */
export function placeFieldsOf(place: Place): { readonly place: string; readonly location: string } {
  if (place.status === 'absent') throw movementRejections.NoSuchPlace();
  return { place: place.place, location: place.name };
}
