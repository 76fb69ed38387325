import { CommandHandler } from '@nestjs/cqrs';
import { membership, memberStream, party, partyStream } from '#community';
import { placeFold, placeStream } from '#custody';
import { DeciderHandler } from '#http';
import { MarkGate } from './gate.commands.ts';
import { gateStream, gateDecider } from './gate.ts';

@CommandHandler(MarkGate)
export class MarkGateHandler extends DeciderHandler(gateDecider, MarkGate, {
  stream: ({ place }) => gateStream(place),
  context(command, load, { actor }) {
    const place = load(placeFold, placeStream(command.place));
    const host = place.status === 'absent' ? party.initial : load(party, partyStream(place.party));
    return { standing: load(membership, memberStream(actor)), place, host };
  },
}) {}
