// Places: where material lies. Events name a place by its id, and repeat its name as their `location`.
import type { PartyId } from '#community';
import { describeEvents, type Event, type Fold } from '#kernel';
import { membersAnd } from '../lots/lot.events.ts';
import { movementRejections } from './rejections.ts';

export const placeStream = (place: string): string => `place-${place}`;

interface Named {
  readonly place: string;
  readonly name: string;
  /** Whose place it is. */
  readonly party: PartyId;
}

export type PlaceEvent =
  | Event<'PlaceRegistered', Named>
  /** `lots`: those that lie there, whose location is to show the new name. */
  | Event<'PlaceRenamed', Named & { readonly lots: readonly string[] }>;

export const placeEvents = describeEvents<PlaceEvent>({
  PlaceRegistered: {
    wire: 'custody.place-registered.v1',
    visibility: ({ party }) => membersAnd(party),
    touches: ({ place }) => [placeStream(place)],
  },
  PlaceRenamed: { wire: 'custody.place-renamed.v1', visibility: ({ party }) => membersAnd(party) },
});

export type Place = { readonly status: 'absent' } | (Named & { readonly status: 'registered' });

export const placeFold: Fold<PlaceEvent, Place> = {
  name: 'place',
  initial: { status: 'absent' },
  evolve: (_, { data: { place, name, party } }) => ({ status: 'registered', place, name, party }),
};

/** A place as events name it. @throws Rejection NoSuchPlace */
export function at(place: Place): { readonly place: string; readonly location: string } {
  if (place.status === 'absent') throw movementRejections.NoSuchPlace();
  return { place: place.place, location: place.name };
}
