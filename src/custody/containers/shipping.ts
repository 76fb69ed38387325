// Decides on handing over a container. Each lot is checked separately, and one refused lot stops the whole handover.
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import { isOutside } from '../lot-state/holder.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import type { AnswerContext, OfferContext } from '../lots/transfer.context.ts';
import { offerAnswerDecider, decideAcceptance, decideOffer } from '../lots/transfer.ts';
import { placeFieldsOf } from '../movements/place.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import type { AcceptContainer, DeclineContainer, OfferContainer, WithdrawContainer } from './container.commands.ts';
import { asUnpacked, containerFold, type Container, type ContainerEvent } from './container.ts';
import { containerRejections as rejections } from './rejections.ts';
import { countsTowardsLimit } from '../lots/leaving.ts';
import { decideAllOrNone } from '../lots/all-or-none.ts';
import { recordAcceptanceDecider } from '../recorded-handovers/recorded-handover.ts';

type ShippingEvent = ContainerEvent | AnyLotEvent;

interface ContainerOfferContext extends Act {
  readonly contents: readonly { readonly lot: HeldLot; readonly context: OfferContext }[];
}

interface ContainerAnswerContext extends Act {
  /** The lots that are still on offer. */
  readonly offered: readonly { readonly lot: HeldLot; readonly transfer: string; readonly context: AnswerContext }[];
  /** The lots whose offer has lapsed. */
  readonly lapsed: readonly HeldLot[];
}

export const containerOfferDecider = decider<ShippingEvent, Container>()({
  ...containerFold,
  decide: {
    OfferContainer({ container, to, passes }: OfferContainer, _, { contents, newId }: ContainerOfferContext) {
      const from = contents[0]?.lot.custodian;
      if (from === undefined) return refuse(rejections.ContainerIsEmpty());
      const all = decideAllOrNone(contents, ({ lot, context }) => {
        const decision = decideOffer(lot, { to, passes }, context, newId(lot.lot));
        return decision.accepted && countsTowardsLimit(lot, passes, context)
          ? refuse(custodyRejections.LotMustTravelAlone())
          : decision;
      });
      return all.accepted
        ? accept<ShippingEvent>(
            { type: 'ContainerOffered', data: { container, offer: newId(), from, to } },
            ...all.events,
          )
        : all;
    },
  },
});

/** An answer must name the open offer, so that nobody accepts a container that was repacked after they saw it. */
function requireOpenOffer(id: string, state: Container, { offered }: ContainerAnswerContext) {
  if (state?.offer?.offer !== id || offered.length === 0) throw custodyRejections.NoSuchOffer();
  return state.offer;
}

const decideOfferEnd =
  (how: 'DeclineOffer' | 'WithdrawOffer') =>
  ({ offer }: DeclineContainer | WithdrawContainer, state: Container, act: ContainerAnswerContext) => {
    requireOpenOffer(offer, state, act);
    return decideAllOrNone(act.offered, ({ lot, transfer, context }) =>
      offerAnswerDecider.decide[how]({ lot: lot.lot, transfer }, asUnpacked(lot), context),
    );
  };

function decideReceipts(
  { offered, lapsed }: ContainerAnswerContext,
  decide: (one: ContainerAnswerContext['offered'][number]) => Decision<AnyLotEvent>,
): Decision<AnyLotEvent> {
  const all = decideAllOrNone(offered, (one) => {
    const decision = decide(one);
    return decision.accepted && decision.first ? refuse(custodyRejections.LotMustTravelAlone()) : decision;
  });
  return all.accepted && lapsed[0] ? refuse(rejections.ContainerOfferBroken({ lot: lapsed[0].lot })) : all;
}

function withUnpacking(event: AnyLotEvent): AnyLotEvent[] {
  if (event.type !== 'OfferAccepted') return [event];
  const { lot, material, owner, to, passes } = event.data;
  const data = { lot, material, owner: passes === 'custody' ? owner : to, custodian: to, container: null };
  return [event, { type: 'LotPacked', data }];
}

export const containerAnswerDecider = decider<ShippingEvent, Container>()({
  ...containerFold,
  decide: {
    AcceptContainer({ container, offer: id }: AcceptContainer, state, act: ContainerAnswerContext) {
      const offer = requireOpenOffer(id, state, act);
      const all = decideReceipts(act, ({ lot, transfer, context }) => decideAcceptance(lot, { transfer }, context));
      if (!all.accepted) return all;
      const { place, recipient } = act.offered[0]?.context ?? {};
      const data = !place && recipient && isOutside(recipient) ? { ...offer, unplaced: true as const } : offer;
      const moved: ShippingEvent[] = place
        ? [{ type: 'ContainerMoved', data: { container, custodian: offer.to, ...placeFieldsOf(place) } }]
        : [];
      return accept<ShippingEvent>({ type: 'ContainerAccepted', data }, ...moved, ...all.events);
    },

    /** Only the lots change hands, because nobody could unpack or return a container for a party without an account. */
    RecordContainerAcceptance({ offer }: AcceptContainer, state, act: ContainerAnswerContext) {
      requireOpenOffer(offer, state, act);
      const { decide } = recordAcceptanceDecider;
      const all = decideReceipts(act, ({ lot, transfer, context }) =>
        decide.RecordAcceptance({ lot: lot.lot, transfer }, asUnpacked(lot), { ...context, keeper: undefined }),
      );
      return all.accepted ? accept(...all.events.flatMap(withUnpacking)) : all;
    },

    DeclineContainer: decideOfferEnd('DeclineOffer'),
    WithdrawContainer: decideOfferEnd('WithdrawOffer'),
  },
});
