// The streams that a recorded handover reads and writes.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { loadDestination } from '../heaps/destination.ts';
import { lotStream } from '../lots/lot.events.ts';
import { loadOffer } from '../lots/transfer.context.ts';
import { collecting, entering, loadEntry } from './entry.ts';
import { RecordAcceptance, RecordHandover } from './sale.commands.ts';

/** A sale, gift or return in one step. One that a protocol forbids is recorded as a denied offer. */
@CommandHandler(RecordHandover)
export class RecordHandoverHandler extends DeciderHandler(entering, RecordHandover, {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, lot) => ({
    ...loadOffer(lot, { ...command, transfer: act.newId() }, load, act),
    destination: command.place === undefined ? undefined : loadDestination(command.place, load),
  }),
}) {}

/** Completes an ordinary offer that its receiver cannot accept for want of an account. */
@CommandHandler(RecordAcceptance)
export class RecordAcceptanceHandler extends DeciderHandler(collecting, RecordAcceptance, {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, lot) => loadEntry(lot, command, load, act),
}) {}
