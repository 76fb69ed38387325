// Events for erasing a person. They go in the membership's stream, so that nobody can be admitted and erased at the
// same time.
import { describeEvents, type Audience, type Event } from '#kernel';

interface Step {
  readonly person: string;
  /**
   * The id of the person who acted. For an erasure it can also be the operator, or the service itself if it finds that
   * the person's key has been destroyed.
   */
  readonly by: string;
}

export type PersonErased = Event<'PersonErased', Step>;
export type ErasureEvent = Event<'ErasureRequested', Step> | Event<'ErasureRequestDropped', Step> | PersonErased;

const visibleToStewardsAndPerson = ({ person }: Step): Audience[] => [{ role: 'steward' }, { person }];

export const erasureEvents = describeEvents<ErasureEvent>({
  ErasureRequested: { wire: 'community.erasure-requested.v1', visibility: visibleToStewardsAndPerson },
  ErasureRequestDropped: { wire: 'community.erasure-request-dropped.v1', visibility: visibleToStewardsAndPerson },
  PersonErased: {
    wire: 'community.person-erased.v1',
    visibility: 'community',
    touches: ({ person }) => [`person-${person}`],
  },
});
