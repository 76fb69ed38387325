// Decides on confirming an offer. A two-person clause requires confirmation from somebody other than the giver and the
// receiver.
import { isMember } from '#community';
import { accept, decider, refuse, type Decision, type Rejection } from '#kernel';
import { custodyRejections as rejections } from '../lot-state/rejections.ts';
import { completeRecordedHandover, type RecordedHandoverContext } from '../recorded-handovers/recorded-handover.ts';
import { isInNameOf } from '../lot-state/holder.ts';
import { lotFold, type AnyLotEvent, type Lot, type OpenOffer } from '../lot-state/lot.ts';
import type { ConfirmTransfer } from './lot.commands.ts';
import { transferFieldsOf } from './receiving.ts';
import { isOpenOffer, findOpenOffer } from './transfer.ts';

function whyCannotConfirm(offer: OpenOffer, context: RecordedHandoverContext): Rejection | undefined {
  const { actor, membership } = context;
  if (!isMember(membership)) return rejections.MayNotConfirm();
  if (!isInNameOf(context)) return rejections.InAnotherName();
  if (actor === offer.offeredBy) return rejections.OwnOffer();
  return offer.confirmedBy.includes(actor) ? rejections.ConfirmedAlready() : undefined;
}

export function decideConfirmation(
  state: Lot,
  transfer: string,
  context: RecordedHandoverContext,
): Decision<AnyLotEvent> {
  const found = findOpenOffer(state, transfer);
  if (!isOpenOffer(found)) return refuse(found);
  const unfit = whyCannotConfirm(found.offer, context);
  if (unfit) return refuse(unfit);
  if (found.offer.saleNeeds) return refuse(rejections.SaleLeavesAsAWhole());
  const confirmed: AnyLotEvent = {
    type: 'TransferConfirmed',
    data: { ...transferFieldsOf(found.lot, found.offer), by: context.actor },
  };
  return completeRecordedHandover(found, context, confirmed) ?? accept(confirmed);
}

export const transferConfirmationDecider = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    ConfirmTransfer: ({ transfer }: ConfirmTransfer, lot: Lot, context: RecordedHandoverContext) =>
      decideConfirmation(lot, transfer, context),
  },
});
