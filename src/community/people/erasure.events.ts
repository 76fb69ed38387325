// The events of erasing a person. They are in the membership's stream, so that nobody is admitted and erased at once.
import { describeEvents, type Audience, type Event } from '#kernel';

interface Step {
  readonly person: string;
  /** A PersonId. For an erasure also the operator, or the service when it finds a key destroyed. */
  readonly by: string;
}

export type PersonErased = Event<'PersonErased', Step>;
export type ErasureEvent = Event<'ErasureRequested', Step> | Event<'ErasureRequestDropped', Step> | PersonErased;

const concerned = ({ person }: Step): Audience[] => [{ role: 'steward' }, { person }];

export const erasureEvents = describeEvents<ErasureEvent>({
  ErasureRequested: { wire: 'community.erasure-requested.v1', visibility: concerned },
  ErasureRequestDropped: { wire: 'community.erasure-request-dropped.v1', visibility: concerned },
  PersonErased: {
    wire: 'community.person-erased.v1',
    visibility: 'community',
    touches: ({ person }) => [`person-${person}`],
  },
});
