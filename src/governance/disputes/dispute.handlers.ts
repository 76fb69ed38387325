// Handlers for commands on disputes.
import { CommandHandler } from '@nestjs/cqrs';
import { membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { loadDowntime } from '../outages/downtime.context.ts';
import { provisionalBallotFold } from '../paper-votes/provisional.ts';
import { overrideVoteSealing } from '../privacy/privacy.context.ts';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { loadRepresentatives } from '../proposal-state/representatives.ts';
import { ballotStream } from '../voting/ballot.events.ts';
import { annulmentDecider } from './annulment.ts';
import { disputeCorrectionDecider } from './correction.ts';
import {
  AnnulVote,
  AnswerDispute,
  CorrectDispute,
  CorrectDisputeAnswer,
  DrawArbiters,
  ExtendRuling,
  GiveOpinion,
  LapseDispute,
  OpenDispute,
  RecountVote,
  ReplaceArbiter,
  StepAsideFromDispute,
} from './dispute.commands.ts';
import {
  calledAt,
  drawSecretForDispute,
  loadFirstRound,
  recountDisputedVote,
  voteOfficialsOf,
} from './dispute.context.ts';
import { disputesStream } from './dispute.events.ts';
import { disputeDecider, disputes } from './dispute.ts';
import { createRoleCheck, loadCandidatesAt, loadCandidatesForNames, NO_CANDIDATES } from './panel.context.ts';
import { rulingDecider } from './ruling.ts';

const disputeStreams: StreamsOf<typeof disputeDecider> = {
  stream: (command) => disputesStream(command.proposal),
  context: async (command, load, { actor, now }, state) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    const isOpening = command instanceof OpenDispute;
    const named = isOpening ? (command.named ?? []) : [];
    return {
      ...(await loadCandidatesForNames(named, calledAt(of), load, now)),
      firstRound: named.length > 0 ? loadFirstRound(of, load) : [],
      hands: named.length > 0 && of.status !== 'absent' ? voteOfficialsOf(of.proposal, of.round, load) : [],
      holds: createRoleCheck(load),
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

const correctionStreams: StreamsOf<typeof disputeCorrectionDecider> = {
  stream: (command) => disputesStream(command.proposal),
  context: (command, load) => ({ proposal: load(proposalFold, proposalStream(command.proposal)) }),
};

@CommandHandler(CorrectDispute)
export class CorrectDisputeHandler extends DeciderHandler(
  disputeCorrectionDecider,
  CorrectDispute,
  correctionStreams,
) {}

@CommandHandler(CorrectDisputeAnswer)
export class CorrectDisputeAnswerHandler extends DeciderHandler(
  disputeCorrectionDecider,
  CorrectDisputeAnswer,
  correctionStreams,
) {}

const rulingStreams: StreamsOf<typeof rulingDecider> = {
  stream: (command) => disputesStream(command.proposal),
  context: async (command, load, { actor, now }, state) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    const isDraw = command instanceof DrawArbiters;
    const drawnFor =
      isDraw || command instanceof StepAsideFromDispute
        ? state.find(({ dispute }) => dispute === command.dispute)
        : undefined;
    return {
      ...(drawnFor ? await loadCandidatesAt(drawnFor.opened.position, calledAt(of), load) : NO_CANDIDATES),
      firstRound: drawnFor ? loadFirstRound(of, load) : [],
      proposal: of,
      representatives: drawnFor ? loadRepresentatives(of, load, now) : [],
      membership: command instanceof GiveOpinion ? load(membership, memberStream(actor)) : membership.initial,
      hands: drawnFor ? voteOfficialsOf(command.proposal, drawnFor.round, load) : [],
      ...((command instanceof LapseDispute || command instanceof ExtendRuling) && loadDowntime(load, now)),
      secret: isDraw ? drawSecretForDispute(state, command, load) : '',
      holds: createRoleCheck(load),
    };
  },
};

@CommandHandler(AnswerDispute)
export class AnswerDisputeHandler extends DeciderHandler(rulingDecider, AnswerDispute, rulingStreams) {}

@CommandHandler(StepAsideFromDispute)
export class StepAsideFromDisputeHandler extends DeciderHandler(rulingDecider, StepAsideFromDispute, rulingStreams) {}

@CommandHandler(GiveOpinion)
export class GiveOpinionHandler extends DeciderHandler(rulingDecider, GiveOpinion, rulingStreams) {}

export const serviceCommands = [
  handles(disputeDecider, [RecountVote], disputeStreams),
  handles(rulingDecider, [DrawArbiters, ReplaceArbiter, ExtendRuling, LapseDispute], rulingStreams),
  handles(annulmentDecider, [AnnulVote], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, _, state) => ({
      disputes: load(disputes, disputesStream(command.proposal)),
      sealedFor: () => overrideVoteSealing(state, load),
    }),
  }),
];
