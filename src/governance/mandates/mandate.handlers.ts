// Handlers for commands on barriers.
import { CommandHandler } from '@nestjs/cqrs';
import { CHARTER_STREAM, holdsRole, loadRepresentedParties, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { handles } from '#runtime';
import { loadTextReferences, NO_TEXT_REFERENCES } from '../proposals/proposal.context.ts';
import { barrierOrderDecider } from './barrier-order.ts';
import { barrierEndDecider } from './barrier.ts';
import { OrderBarrier, UpdateBarrier } from './mandate.commands.ts';

@CommandHandler(OrderBarrier)
export class OrderBarrierHandler extends DeciderHandler(barrierOrderDecider, OrderBarrier, {
  stream: () => CHARTER_STREAM,
  context: (command, load, { actor, now }) => {
    const self = load(membership, memberStream(actor));
    return {
      membership: self,
      represented: loadRepresentedParties(actor, load, now).map(({ party }) => party),
      ...(holdsRole(self, 'guardian')
        ? loadTextReferences({ measure: { ...command, kind: 'raise-barrier' } }, load, now)
        : NO_TEXT_REFERENCES),
    };
  },
}) {}

export const serviceCommands = [handles(barrierEndDecider, [UpdateBarrier], { stream: () => CHARTER_STREAM })];
