// Decides on confirming an offer. A two-person clause requires confirmation from somebody other than the giver and the
// receiver.
import { isMember } from '#community';
import { accept, decider, refuse, type Decision } from '#kernel';
import { custodyRejections as rejections } from '../lot-state/rejections.ts';
import { completeRecordedHandover, type RecordedHandoverContext } from '../recorded-handovers/recorded-handover.ts';
import { isInNameOf } from '../lot-state/holder.ts';
import type { ConfirmTransfer } from './lot.commands.ts';
import { lotFold, type AnyLotEvent, type Lot } from '../lot-state/lot.ts';
import { transferFieldsOf } from './receiving.ts';
import { isOpenOffer, findOpenOffer } from './transfer.ts';

export const transferConfirmationDecider = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    ConfirmTransfer(command: ConfirmTransfer, state: Lot, context: RecordedHandoverContext): Decision<AnyLotEvent> {
      const found = findOpenOffer(state, command.transfer);
      if (!isOpenOffer(found)) return refuse(found);
      const { lot, offer } = found;
      const { actor, membership } = context;
      if (!isMember(membership)) return refuse(rejections.MayNotConfirm());
      if (!isInNameOf(context)) return refuse(rejections.InAnotherName());
      if (actor === offer.offeredBy) return refuse(rejections.OwnOffer());
      if (offer.confirmedBy.includes(actor)) return refuse(rejections.ConfirmedAlready());
      const confirmed: AnyLotEvent = {
        type: 'TransferConfirmed',
        data: { ...transferFieldsOf(lot, offer), by: actor },
      };
      return completeRecordedHandover(found, confirmed, context) ?? accept(confirmed);
    },
  },
});
