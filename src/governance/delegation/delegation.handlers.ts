// Handlers for commands on delegations.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { GiveDelegation, RevokeDelegation } from './delegation.commands.ts';
import { delegationDecider, delegationStream, proposalOfScope } from './delegation.ts';

const delegationStreams: StreamsOf<typeof delegationDecider> = {
  stream: (_, { actor }) => delegationStream(actor),
  context: (command, load, { actor }) => {
    const of = proposalOfScope(command.scope);
    return {
      charter: load(charter, CHARTER_STREAM),
      membership: load(membership, memberStream(actor)),
      delegate: command instanceof GiveDelegation ? load(membership, memberStream(command.to)) : membership.initial,
      proposal: of === undefined ? proposalFold.initial : load(proposalFold, proposalStream(of)),
    };
  },
};

@CommandHandler(GiveDelegation)
export class GiveDelegationHandler extends DeciderHandler(delegationDecider, GiveDelegation, delegationStreams) {}

@CommandHandler(RevokeDelegation)
export class RevokeDelegationHandler extends DeciderHandler(delegationDecider, RevokeDelegation, delegationStreams) {}
