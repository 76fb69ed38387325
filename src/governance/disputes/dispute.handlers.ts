// Handlers for commands on disputes.
import { CommandHandler } from '@nestjs/cqrs';
import { holdsRole, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { provisionalBallotFold } from '../polling/provisional.ts';
import { overrideVoteSealing } from '../privacy/privacy.context.ts';
import { proposalFold, proposalStream } from '../proposals/proposal.ts';
import { loadRepresentatives } from '../proposals/representatives.ts';
import { ballotStream } from '../voting/ballot.ts';
import { annulmentDecider } from './annulment.ts';
import {
  AnnulVote,
  CorrectDispute,
  DrawArbiters,
  GiveOpinion,
  LapseDispute,
  OpenDispute,
  RecountVote,
  ReplaceArbiter,
} from './dispute.commands.ts';
import {
  loadArbiterCandidates,
  NOBODY,
  recountDisputedVote,
  drawSecretForDispute,
  voteOfficialsOf,
} from './dispute.context.ts';
import { disputesStream } from './dispute.events.ts';
import { disputeDecider, disputes } from './dispute.ts';
import { rulingDecider } from './ruling.ts';

const disputeStreams: StreamsOf<typeof disputeDecider> = {
  stream: (command) => disputesStream(command.proposal),
  context: async (command, load, { actor, now }, state) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    const isOpening = command instanceof OpenDispute;
    return {
      proposal: of,
      representatives: isOpening ? loadRepresentatives(of, load, now) : [],
      membership: isOpening ? load(membership, memberStream(actor)) : membership.initial,
      provisional: isOpening ? load(provisionalBallotFold, ballotStream(command.proposal, actor)) : undefined,
      recount: command instanceof RecountVote ? await recountDisputedVote(state, command, load) : undefined,
    };
  },
};

@CommandHandler(OpenDispute)
export class OpenDisputeHandler extends DeciderHandler(disputeDecider, OpenDispute, disputeStreams) {}

@CommandHandler(CorrectDispute)
export class CorrectDisputeHandler extends DeciderHandler(disputeDecider, CorrectDispute, disputeStreams) {}

const rulingStreams: StreamsOf<typeof rulingDecider> = {
  stream: (command) => disputesStream(command.proposal),
  context: async (command, load, { actor, now }, state) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    const isDraw = command instanceof DrawArbiters;
    return {
      proposal: of,
      representatives: isDraw ? loadRepresentatives(of, load, now) : [],
      membership: command instanceof GiveOpinion ? load(membership, memberStream(actor)) : membership.initial,
      candidates: isDraw ? await loadArbiterCandidates(state, command.dispute, load) : NOBODY,
      hands: isDraw ? voteOfficialsOf(state, command, load) : [],
      secret: isDraw ? drawSecretForDispute(state, command, load) : '',
      holds: (office, person) => holdsRole(load(membership, memberStream(person)), office),
    };
  },
};

@CommandHandler(GiveOpinion)
export class GiveOpinionHandler extends DeciderHandler(rulingDecider, GiveOpinion, rulingStreams) {}

export const serviceCommands = [
  handles(disputeDecider, [RecountVote], disputeStreams),
  handles(rulingDecider, [DrawArbiters, ReplaceArbiter, LapseDispute], rulingStreams),
  handles(annulmentDecider, [AnnulVote], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, _, state) => ({
      disputes: load(disputes, disputesStream(command.proposal)),
      sealedFor: () => overrideVoteSealing(state, load),
    }),
  }),
];
