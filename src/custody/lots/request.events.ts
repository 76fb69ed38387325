// A party's request for a lot, or for an amount of a material: events, and the fold that knows whether it still waits.
import type { PartyId } from '#community';
import { defined, describeEvents, type Audience, type Event, type Fold, type Quantity, type Recorded } from '#kernel';
import type { LotId, RequestId, Because } from './lot.events.ts';

export const requestStream = (request: RequestId): string => `request-${request}`;

interface Asked {
  readonly request: RequestId;
  readonly party: PartyId;
  /** Absent if the request is for an amount of a material. */
  readonly lot?: LotId;
}

interface Concerning extends Asked {
  /** Who has to answer: the lot's custodian, or else the community. */
  readonly holder: PartyId;
}

/** A lot that the request does not name is on offer for it. What becomes of the offer is in that lot's stream. */
export type RequestAnswered = Event<'RequestAnswered', Concerning & { readonly lot: LotId }>;

export type RequestEvent =
  | Event<
      'MaterialRequested',
      Concerning & { readonly material: string; readonly quantity?: Quantity; readonly purpose: string }
    >
  | RequestAnswered
  | Event<'RequestDeclined', Concerning>
  | Event<'RequestWithdrawn', Concerning>
  /** A protocol came into force that it stands against. */
  | Event<'RequestLapsed', Concerning & { readonly because: Because }>;

const concerned = ({ party, holder }: Concerning): readonly Audience[] => [
  'community',
  { party },
  ...(holder === party ? [] : [{ party: holder }]),
];

export const requestEvents = describeEvents<RequestEvent>({
  MaterialRequested: {
    wire: 'custody.material-requested.v1',
    visibility: concerned,
  },
  RequestAnswered: {
    wire: 'custody.request-answered.v1',
    visibility: concerned,
    touches: ({ request }) => [requestStream(request)],
  },
  RequestDeclined: { wire: 'custody.request-declined.v1', visibility: concerned },
  RequestWithdrawn: { wire: 'custody.request-withdrawn.v1', visibility: concerned },
  RequestLapsed: { wire: 'custody.request-lapsed.v1', visibility: concerned },
});

interface Made extends Asked {
  readonly material: string;
  /** The last lot offered for it, other than the one it names. */
  readonly answeredWith?: LotId;
}

export type Request =
  | { readonly status: 'absent' }
  | (Made & { readonly status: 'open' })
  | (Made & { readonly status: 'declined' | 'withdrawn' | 'lapsed' });

export const requestFold: Fold<RequestEvent, Request> = {
  name: 'request',
  initial: { status: 'absent' },
  evolve: evolveRequest,
};

export function evolveRequest(state: Request, event: Recorded<RequestEvent>): Request {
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
      return state;
  }
}
