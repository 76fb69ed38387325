// Decides on confirming an offer. A two-person clause requires confirmation from somebody other than the giver and the
// receiver.
import { isMember } from '#community';
import { accept, acceptAsDoneBy, refuse, type Decision, type Rejection } from '#kernel';
import { custodyRejections as rejections } from '../lot-state/rejections.ts';
import { completeRecordedHandover, type RecordedHandoverContext } from '../recorded-handovers/recorded-handover.ts';
import { isInNameOf } from '../lot-state/holder.ts';
import { findLeftWithSale, type AnyLotEvent, type Lot, type OpenOffer } from '../lot-state/lot.ts';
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
  const left = findLeftWithSale(state, transfer);
  if (left) {
    const unfit = whyCannotConfirm(left, context);
    return unfit ? refuse(unfit) : acceptAsDoneBy(left.commandId);
  }
  const found = findOpenOffer(state, transfer);
  if (!isOpenOffer(found)) return refuse(found);
  const unfit = whyCannotConfirm(found.offer, context);
  if (unfit) return refuse(unfit);
  const confirmed: AnyLotEvent = {
    type: 'TransferConfirmed',
    data: { ...transferFieldsOf(found.lot, found.offer), by: context.actor },
  };
  return completeRecordedHandover(found, context, confirmed) ?? accept(confirmed);
}
