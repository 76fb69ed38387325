// Decides on a registered party's requests for a lot or an amount of a material. If a protocol or barrier bars the
// party from the material, the request is refused and recorded as a siphon attempt.
import { communityRejections, holdsRole } from '#community';
import type { AttemptEvent } from '../enforcement/attempt.events.ts';
import { accept, decider, defined, refuse, SYSTEM_ACTOR, type Decision, type Quantity, type Rejection } from '#kernel';
import {
  siphonAttemptByRequest,
  areAttemptsCounted,
  toRejection,
  violationFields,
  checkTransfer,
  isPartyBarred,
  leavesCommunity,
} from '../enforcement/check-transfer.ts';
import { actsFor, canHold, isInNameOf, isOutside, type Holder } from '../lot-state/holder.ts';
import type { LapseForbiddenRequest } from '../impact/grandfathering.commands.ts';
import type { RequestId } from '../lot-state/lot.events.ts';
import { type AnyLotEvent, type HeldLot, isEmpty, type Lot } from '../lot-state/lot.ts';
import { requireValidQuantity } from '../movements/movement.ts';
import { movementRejections } from '../movements/rejections.ts';
import { custodyRejections as rejections } from '../lot-state/rejections.ts';
import type { DeclineRequest, RequestMaterial, WithdrawRequest } from './request.commands.ts';
import type { RequestContext } from './request.context.ts';
import { requestFold, type Request, type RequestAnswered, type RequestEvent } from '../lot-state/request.events.ts';
import type { OfferContext, OfferTerms } from './transfer.context.ts';

/**
 * Only registered parties make requests, through their representatives. Members and the community are offered lots
 * without asking.
 */
const mayRequest = (context: RequestContext): boolean =>
  canHold(context.party) &&
  'party' in context.party &&
  actsFor(context.party, { act: context, membership: context.membership }, 'requests');

type OpenRequest = Extract<Request, { status: 'open' }>;

/**
 * Returns the request if it is still waiting for an answer. Returns a rejection if it is settled, fulfilled or has an
 * open offer.
 */
function findWaitingRequest(request: Request, lots: readonly Lot[]): OpenRequest | Rejection {
  if (request.status === 'absent') return rejections.NoSuchRequest();
  if (request.status !== 'open') return rejections.RequestSettled();
  if (lots.some((lot) => lot.status === 'held' && lot.met.includes(request.request)))
    return rejections.RequestSettled();
  if (lots.some((lot) => lot.status === 'held' && lot.offer?.request === request.request))
    return rejections.RequestBeingAnswered();
  return request;
}

const isWaitingRequest = (found: OpenRequest | Rejection): found is OpenRequest => 'request' in found;

const requestFieldsOf = ({ request, party, lot }: OpenRequest, holder: Holder) => ({
  request,
  party,
  ...defined({ lot }),
  holder: holder.id,
});

/** An offer can only answer a waiting request from its own recipient, and only with the requested lot or material. */
export function whyCannotAnswerRequest(
  lot: HeldLot,
  { request: named, recipient, membership }: OfferContext,
): Rejection | undefined {
  if (!named) return undefined;
  const { state, lots } = named;
  if (state.status === 'absent') return rejections.NoSuchRequest();
  if (state.party !== recipient.id || (state.lot ?? lot.lot) !== lot.lot) return rejections.RequestIsForAnother();
  if (state.lot === undefined && !holdsRole(membership, 'keeper')) return rejections.OnlyKeepersAnswer();
  if (state.material !== lot.material) return rejections.NotTheRequestedMaterial({ material: state.material });
  const found = findWaitingRequest(state, lots);
  return isWaitingRequest(found) ? undefined : found;
}

/**
 * Links an offer to its request: as `request` if it fulfils it, or as `towards` if more loads will follow. Offering the
 * requested lot itself always fulfils it.
 */
export function linkOfferToRequest(
  { lot }: HeldLot,
  { moreToCome }: OfferTerms,
  { request: named }: OfferContext,
): { request?: RequestId; towards?: RequestId } {
  if (named?.state.status !== 'open') return {};
  const { request, lot: requested } = named.state;
  return moreToCome && requested !== lot ? { towards: request } : { request };
}

/** Records on the request which lot is on offer for it, unless the request already names that lot. */
export function withRequestAnswers(
  decision: Decision<AnyLotEvent>,
  { request: named, custodian }: OfferContext,
): Decision<AnyLotEvent | RequestAnswered> {
  const request = named?.state;
  if (!decision.accepted || request?.status !== 'open') return decision;
  const answers = decision.events.flatMap(({ type, data }): RequestAnswered[] =>
    type === 'CustodyOffered' && data.request !== undefined && data.lot !== request.lot
      ? [{ type: 'RequestAnswered', data: { ...requestFieldsOf(request, custodian), lot: data.lot } }]
      : [],
  );
  return { ...decision, events: [...decision.events, ...answers] };
}

function decideLotRequest(purpose: string, context: RequestContext): Decision<RequestEvent> {
  const { lot, party, charter } = context;
  if (lot.status === 'absent') return refuse(rejections.NoSuchLot());
  if (isEmpty(lot)) return refuse(movementRejections.LotIsEmpty({ lot: lot.lot }));
  if (lot.custodian === party.id) return refuse(rejections.HeldAlready());
  const { material, madeOf, quantity, custodian: holder } = lot;
  const check = {
    act: 'request',
    material,
    madeOf,
    quantity,
    holder: party,
    gets: 'custody',
    ...context.reckoning,
  } as const;
  const violations = checkTransfer(charter, context.now, { ...check, ...leavesCommunity(lot, context, party) });
  if (violations && !isPartyBarred(charter, violations)) return refuse(toRejection(violations));
  if (violations)
    return refuse(
      toRejection(violations, context.commandId),
      siphonAttemptByRequest(lot, party.id, violations, context),
    );
  return accept({
    type: 'MaterialRequested',
    data: { request: context.newId(), party: party.id, lot: lot.lot, material, holder, purpose },
  });
}

/**
 * Decides on a request for an amount of a material. It is checked as if the community had that amount, so that the
 * response reveals nothing about the real stock.
 */
function decideAmountRequest(
  material: string,
  quantity: Quantity,
  purpose: string,
  context: RequestContext,
): Decision<RequestEvent> {
  const { party, charter, custodian, commandId: attempt, actor } = context;
  if (!context.isCatalogued) return refuse(communityRejections.NotInTheCatalogue({ materials: [material] }));
  const check = { act: 'request', material, quantity, holder: party, gets: 'custody', ...context.reckoning } as const;
  const violations = checkTransfer(charter, context.now, isOutside(party) ? { ...check, leaves: {} } : check);
  const wanted = { party: party.id, material, quantity };
  if (!violations)
    return accept({
      type: 'MaterialRequested',
      data: { request: context.newId(), ...wanted, holder: custodian.id, purpose },
    });
  if (!isPartyBarred(charter, violations)) return refuse(toRejection(violations));
  const counts = areAttemptsCounted(charter, material) ? { counts: true as const } : {};
  const siphonAttempt: AttemptEvent = {
    type: 'SiphonAttempted',
    data: { attempt, ...wanted, ...violationFields(violations), actor, ...counts, kind: 'automatic', act: 'request' },
  };
  return refuse(toRejection(violations, attempt), siphonAttempt);
}

export const requestDecider = decider<RequestEvent, Request>()({
  ...requestFold,
  decide: {
    RequestMaterial(
      { lot, material, quantity, purpose }: RequestMaterial,
      _: Request,
      context: RequestContext,
    ): Decision<RequestEvent> {
      if (!mayRequest(context)) return refuse(rejections.MayNotRequest());
      if (!isInNameOf(context, context.party)) return refuse(rejections.InAnotherName());
      if (!material && !quantity) return decideLotRequest(purpose, context);
      if (lot || !material || !quantity) return refuse(rejections.AskForLotOrMaterial());
      return decideAmountRequest(material, requireValidQuantity(quantity), purpose, context);
    },

    DeclineRequest(_: DeclineRequest, state: Request, context: RequestContext): Decision<RequestEvent> {
      if (state.status === 'absent') return refuse(rejections.NoSuchRequest());
      const { custodian, membership } = context;
      if (!actsFor(custodian, { act: context, membership }, 'transfers')) return refuse(rejections.NotTheCustodian());
      if (!isInNameOf(context, custodian)) return refuse(rejections.InAnotherName());
      const found = findWaitingRequest(state, context.lots);
      return isWaitingRequest(found)
        ? accept({ type: 'RequestDeclined', data: requestFieldsOf(found, custodian) })
        : refuse(found);
    },

    WithdrawRequest(_: WithdrawRequest, state: Request, context: RequestContext): Decision<RequestEvent> {
      if (state.status === 'absent') return refuse(rejections.NoSuchRequest());
      if (!mayRequest(context)) return refuse(rejections.MayNotRequest());
      if (!isInNameOf(context, context.party)) return refuse(rejections.InAnotherName());
      const found = findWaitingRequest(state, context.lots);
      return isWaitingRequest(found)
        ? accept({ type: 'RequestWithdrawn', data: requestFieldsOf(found, context.custodian) })
        : refuse(found);
    },

    LapseForbiddenRequest(
      { because }: LapseForbiddenRequest,
      state: Request,
      context: RequestContext,
    ): Decision<RequestEvent> {
      if (context.actor !== SYSTEM_ACTOR) return refuse(rejections.OnlyTheServiceLapses());
      const found = findWaitingRequest(state, context.lots);
      return isWaitingRequest(found)
        ? accept({ type: 'RequestLapsed', data: { ...requestFieldsOf(found, context.custodian), because } })
        : refuse(found);
    },
  },
});
