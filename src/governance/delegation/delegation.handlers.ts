// Handlers for commands on delegations.
import { charter, CHARTER_STREAM, membership, memberStream } from '#community';
import { handles, type CommandBinding } from '#runtime';
import { GiveDelegation, RevokeDelegation } from './delegation.commands.ts';
import { delegationDecider, delegationStream, proposalIn } from './delegation.ts';
import { proposalFold, proposalStream } from '../proposals/proposal.ts';

export const delegationBindings: readonly CommandBinding[] = [
  handles(delegationDecider, [GiveDelegation, RevokeDelegation], {
    stream: (_, { actor }) => delegationStream(actor),
    context: (command, load, { actor }) => {
      const of = proposalIn(command.scope);
      return {
        charter: load(charter, CHARTER_STREAM),
        membership: load(membership, memberStream(actor)),
        delegate: command instanceof GiveDelegation ? load(membership, memberStream(command.to)) : membership.initial,
        proposal: of === undefined ? proposalFold.initial : load(proposalFold, proposalStream(of)),
      };
    },
  }),
];
