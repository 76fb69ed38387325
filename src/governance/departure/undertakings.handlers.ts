// Binds the commands that clean up after a membership ends to their deciders.
import { handles } from '#runtime';
import { delegationStream } from '../delegation/delegation.ts';
import { delegationsView } from '../delegation/delegation.view.ts';
import { disputesView, listUnruledDisputesOf } from '../disputes/dispute.view.ts';
import { proposalStream } from '../proposal-state/proposal.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { EndDelegation, ListHearings, ListUndertakings, WithdrawAbandoned } from './undertakings.commands.ts';
import {
  nextDelegationsToEnd,
  endDelegationDecider,
  hearingsDecider,
  nextAbandonedProposals,
  undertakingsDecider,
  undertakingsStream,
  withdrawAbandonedDecider,
} from './undertakings.ts';

export const serviceCommands = [
  handles(undertakingsDecider, [ListUndertakings], {
    stream: ({ person }) => undertakingsStream(person),
    context: async (leaving, load) => {
      const { endedAt } = leaving;
      const found = await load.closedSet(protocolStatusView, endedAt, (tables) =>
        nextAbandonedProposals(tables, leaving),
      );
      return {
        found:
          found.next === undefined
            ? {
                ...found,
                ...(await load.closedSet(delegationsView, endedAt, (tables) => nextDelegationsToEnd(tables, leaving))),
              }
            : { ...found, delegations: [] },
      };
    },
  }),
  handles(hearingsDecider, [ListHearings], {
    stream: ({ person }) => undertakingsStream(person),
    context: async ({ person, vacatedAt }, load) => ({
      hearings: await load.closedSet(disputesView, vacatedAt, (tables) => listUnruledDisputesOf(tables, person)),
    }),
  }),
  handles(endDelegationDecider, [EndDelegation], { stream: ({ person }) => delegationStream(person) }),
  handles(withdrawAbandonedDecider, [WithdrawAbandoned], { stream: ({ proposal }) => proposalStream(proposal) }),
];
