import { CommandHandler } from '@nestjs/cqrs';
import { membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { TakeBackVote } from './taking-back.commands.ts';
import { loadOthersPart, originFold, takingBackDecider } from './taking-back.ts';

/** Appends to the copy's stream, so that the proposal that goes on has its whole history there. */
@CommandHandler(TakeBackVote)
export class TakeBackVoteHandler extends DeciderHandler(takingBackDecider, TakeBackVote, {
  stream: (_, act) => proposalStream(act.newId()),
  context: async ({ proposal }, load, { actor }) => {
    const vote = load(proposalFold, proposalStream(proposal));
    return {
      vote,
      origin: load(originFold, proposalStream(proposal)),
      membership: load(membership, memberStream(actor)),
      ...(await loadOthersPart(vote, load)),
    };
  },
}) {}
