// The events and state of a party's request for a lot or an amount of a material.
import type { PartyId } from '#community';
import {
  defined,
  describeEvents,
  ignoreUnknown,
  type Audience,
  type Event,
  type Fold,
  type Quantity,
  type Recorded,
} from '#kernel';
import type { LotId, RequestId, LapseReason } from './lot.events.ts';

export const requestStream = (request: RequestId): string => `request-${request}`;

interface RequestRef {
  readonly request: RequestId;
  readonly party: PartyId;
  /** Absent if the request is for an amount of a material. */
  readonly lot?: LotId;
}

interface RequestFields extends RequestRef {
  /** The party that has to answer: the lot's custodian, or the community if no lot is named. */
  readonly holder: PartyId;
}

/** A lot other than the one named was offered for the request. The offer's outcome is recorded in that lot's stream. */
export type RequestAnswered = Event<'RequestAnswered', RequestFields & { readonly lot: LotId }>;

export type RequestEvent =
  | Event<
      'MaterialRequested',
      RequestFields & {
        readonly material: string;
        /** How much the party asks for, if it names an amount. */
        readonly quantity?: Quantity;
        /** What the party wants it for. */
        readonly purpose: string;
      }
    >
  | RequestAnswered
  | Event<'RequestDeclined', RequestFields>
  | Event<'RequestWithdrawn', RequestFields>
  /** A newly enacted protocol forbids the request. */
  | Event<'RequestLapsed', RequestFields & { readonly because: LapseReason }>;

const whoMaySeeRequestEvent = ({ party, holder }: RequestFields): readonly Audience[] => [
  'community',
  { party },
  ...(holder === party ? [] : [{ party: holder }]),
];

export const requestEvents = describeEvents<RequestEvent>({
  MaterialRequested: {
    wire: 'custody.material-requested.v1',
    visibility: whoMaySeeRequestEvent,
  },
  RequestAnswered: {
    wire: 'custody.request-answered.v1',
    visibility: whoMaySeeRequestEvent,
    touches: ({ request }) => [requestStream(request)],
  },
  RequestDeclined: { wire: 'custody.request-declined.v1', visibility: whoMaySeeRequestEvent },
  RequestWithdrawn: { wire: 'custody.request-withdrawn.v1', visibility: whoMaySeeRequestEvent },
  RequestLapsed: { wire: 'custody.request-lapsed.v1', visibility: whoMaySeeRequestEvent },
});

interface RequestDetails extends RequestRef {
  readonly material: string;
  /** The last lot offered for the request. Not set by an offer of the very lot that was requested. */
  readonly answeredWith?: LotId;
}

export type Request =
  | { readonly status: 'absent' }
  | (RequestDetails & { readonly status: 'open' })
  | (RequestDetails & { readonly status: 'declined' | 'withdrawn' | 'lapsed' });

export const requestFold: Fold<RequestEvent, Request> = {
  name: 'request',
  initial: { status: 'absent' },
  evolve: evolveRequest,
};

function evolveRequest(state: Request, event: Recorded<RequestEvent>): Request {
  switch (event.type) {
    case 'MaterialRequested': {
      const { request, party, lot, material } = event.data;
      return { status: 'open', request, party, material, ...defined({ lot }) };
    }
    case 'RequestAnswered':
      return state.status === 'open' ? { ...state, answeredWith: event.data.lot } : state;
    case 'RequestDeclined':
      return state.status === 'open' ? { ...state, status: 'declined' } : state;
    case 'RequestWithdrawn':
      return state.status === 'open' ? { ...state, status: 'withdrawn' } : state;
    case 'RequestLapsed':
      return state.status === 'open' ? { ...state, status: 'lapsed' } : state;
    default:
      return ignoreUnknown(state, event);
  }
}
