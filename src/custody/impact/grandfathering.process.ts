// Processes that run after a protocol is enacted: one lists what conflicts with it, the other lapses forbidden offers
// and requests.
import type { CharterEvent } from '#community';
import { commandToRun, process } from '#runtime';
import type { LapseForbiddenOffer, LapseForbiddenRequest, ReviewEnactment } from './grandfathering.commands.ts';
import { needsStockReview } from './stock-review.ts';
import type { GrandfatheringEvent } from './grandfathering.ts';
import type { LotEvent, LapseReason } from '../lot-state/lot.events.ts';
import type { RequestEvent } from '../lot-state/request.events.ts';

const reviewKey = ({ protocol, charterRevision }: Pick<ReviewEnactment, 'protocol' | 'charterRevision'>): string =>
  `${charterRevision} ${protocol}`;

export const enactmentReviewProcess = process<CharterEvent | GrandfatheringEvent, ReviewEnactment>()({
  name: 'reviewing-enactments',
  version: 2,
  opens: {
    ProtocolEnacted: ({ data, position }) => {
      const { protocol, charterRevision, clauses } = data;
      if (!clauses.some(needsStockReview)) return undefined;
      return { key: reviewKey(data), data: { protocol, charterRevision, enactedAt: position } };
    },
    Grandfathered: ({ data }) => {
      const { protocol, charterRevision, enactedAt, next } = data;
      return next === undefined
        ? undefined
        : { key: reviewKey(data), data: { protocol, charterRevision, enactedAt, after: next } };
    },
  },
  discharges: { Grandfathered: ({ data }) => reviewKey(data) },
  run: ({ data }) => commandToRun<ReviewEnactment>('ReviewEnactment', data),
});

type Lapse = LapseForbiddenOffer | LapseForbiddenRequest;

const offerKey = (transfer: string): string => `offer ${transfer}`;
const requestKey = (request: string): string => `request ${request}`;
type OfferEndedEvent = { readonly data: { readonly transfer: string; readonly request?: string } };
const endedOfferKey = ({ data }: OfferEndedEvent): string => offerKey(data.transfer);

/**
 * Lapses the offers and requests that a new protocol forbids. Offers go first, because a request cannot lapse while an
 * offer for it is open.
 */
export const lapseForbiddenProcess = process<GrandfatheringEvent | LotEvent | RequestEvent, Lapse>()({
  name: 'lapsing-forbidden',
  version: 1,
  opens: {
    Grandfathered: ({ data: { protocol, charterRevision, offers, requests } }) => {
      const toLapseReason = (clauses: readonly string[]): LapseReason => ({ protocol, charterRevision, clauses });
      return [
        ...offers.map(({ lot, transfer, clauses }) => ({
          key: offerKey(transfer),
          data: { lot, transfer, because: toLapseReason(clauses) },
        })),
        ...requests.map(({ request, clauses }) => ({
          key: requestKey(request),
          data: { request, because: toLapseReason(clauses) },
        })),
      ];
    },
  },
  discharges: {
    OfferAccepted: (event) => [
      endedOfferKey(event),
      ...(event.data.request === undefined ? [] : [requestKey(event.data.request)]),
    ],
    OfferDeclined: endedOfferKey,
    OfferWithdrawn: endedOfferKey,
    OfferLapsed: endedOfferKey,
    RequestDeclined: ({ data }) => requestKey(data.request),
    RequestWithdrawn: ({ data }) => requestKey(data.request),
    RequestLapsed: ({ data }) => requestKey(data.request),
  },
  run: ({ data }) =>
    'transfer' in data
      ? commandToRun<LapseForbiddenOffer>('LapseForbiddenOffer', data)
      : commandToRun<LapseForbiddenRequest>('LapseForbiddenRequest', data),
});
