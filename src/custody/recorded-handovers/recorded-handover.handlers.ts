// Command handlers for handovers that a keeper records.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { loadDestination } from '../movements/destination.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { loadOfferContext } from '../lots/transfer.context.ts';
import { recordAcceptanceDecider, recordHandoverDecider, loadRecordedHandoverContext } from './recorded-handover.ts';
import { RecordAcceptance, RecordHandover } from './recorded-handover.commands.ts';
import { loadCorrectors } from '../lot-state/remedy.ts';
import { isOurs } from '../lot-state/holder.ts';

/**
 * Records a sale, gift or return in one step. If a protocol forbids it, it is refused and recorded as a denied offer.
 */
@CommandHandler(RecordHandover)
export class RecordHandoverHandler extends DeciderHandler(recordHandoverDecider, RecordHandover, {
  stream: ({ lot }) => lotStream(lot),
  context(command, load, act, lot) {
    const offer = loadOfferContext(lot, { ...command, transfer: act.newId(), leftAt: command.occurredAt }, load, act);
    return {
      ...offer,
      destination: command.place === undefined ? undefined : loadDestination(command.place, load),
      // A ruling matters only for a return.
      ...(isOurs(offer.recipient) && { correctors: loadCorrectors(act.actor, [command.lot], load, 'sale') }),
    };
  },
}) {}

/** Completes an ordinary offer whose recipient has no account to accept it with. */
@CommandHandler(RecordAcceptance)
export class RecordAcceptanceHandler extends DeciderHandler(recordAcceptanceDecider, RecordAcceptance, {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, lot) => loadRecordedHandoverContext(lot, command, load, act),
}) {}
