// The handler for entering the ballots of members who have no sign-in.
import { CommandHandler } from '@nestjs/cqrs';
import { isLinked, membership, memberStream, person, personStream } from '#community';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { loadRepresentatives } from '../proposal-state/representatives.ts';
import { ballotDecider, ballotStream } from '../voting/ballot.ts';
import { paperMarkFold, stationMarkedAt } from '../voting/paper-mark.ts';
import { EnterBallot } from './entering.commands.ts';
import { enteringDecider } from './entering.ts';
import { isStillOnRoll } from './paper-votes.context.ts';

const enteringStreams: StreamsOf<typeof enteringDecider> = {
  stream: ({ proposal, voter }) => ballotStream(proposal, voter),
  context: async ({ proposal, voter }, load, { actor, now }, waiting) => {
    const of = load(proposalFold, proposalStream(proposal));
    const stream = ballotStream(proposal, voter);
    return {
      proposal: of,
      membership: load(membership, memberStream(actor)),
      representatives: loadRepresentatives(of, load, now),
      isOnRoll: await isStillOnRoll(of, voter, load),
      hasSignIn: isLinked(load(person, personStream(voter))),
      ballot: load(ballotDecider, stream),
      votedAt: of.status === 'absent' ? undefined : stationMarkedAt(load(paperMarkFold, stream), of.round),
      enteredBy: waiting ? load(membership, memberStream(waiting.steward)) : undefined,
    };
  },
};

@CommandHandler(EnterBallot)
export class EnterBallotHandler extends DeciderHandler(enteringDecider, EnterBallot, enteringStreams) {}
