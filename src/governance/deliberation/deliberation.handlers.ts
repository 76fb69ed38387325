// Binds the deliberation commands to their deciders and loads their context.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, isMember, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type Load, type StreamsOf } from '#runtime';
import { inadmissibilityDecider, sponsoredAdmissionDecider } from './admissibility.ts';
import {
  AdmitSponsored,
  FindInadmissible,
  SponsorProposal,
  TakeBackVote,
  TakeOverProposal,
  WithdrawSponsorship,
} from '../proposals/proposal.commands.ts';
import { loadTextReferences, withWonTerms, NO_TEXT_REFERENCES } from '../proposals/proposal.context.ts';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { loadRepresentatives } from '../proposal-state/representatives.ts';
import { acceptAmendmentDecider } from './accept-amendment.ts';
import { AcceptAmendment, ProposeAmendment, RejectAmendment, WithdrawAmendment } from './amendment.commands.ts';
import { amendment, amendmentDecider, amendmentStream } from './amendment.ts';
import {
  AppealHiding,
  DecideAppeal,
  EditComment,
  HideComment,
  MakeComment,
  WithdrawComment,
} from './comment.commands.ts';
import { comment, commentDecider, commentStream } from './comment.ts';
import { EnterContribution } from './contributions.commands.ts';
import { contributionDecider, contributions, contributionsStream } from './contributions.ts';
import { sponsors, sponsorshipDecider, sponsorsStream } from './sponsoring.ts';
import { takeoverDecider } from './takeover.ts';
import { loadOtherBallots, originFold, takingBackDecider } from './taking-back.ts';

const loadActorMembership = (load: Load, { actor }: Act) => ({ membership: load(membership, memberStream(actor)) });

@CommandHandler(FindInadmissible)
export class FindInadmissibleHandler extends DeciderHandler(inadmissibilityDecider, FindInadmissible, {
  stream: (command) => proposalStream(command.proposal),
  context: (_, load, act, state) => ({
    ...loadActorMembership(load, act),
    representatives: loadRepresentatives(state, load, act.now),
  }),
}) {}

const sponsorshipStreams: StreamsOf<typeof sponsorshipDecider> = {
  stream: (command) => sponsorsStream(command.proposal),
  context: (command, load, act) => ({
    ...loadActorMembership(load, act),
    charter: load(charter, CHARTER_STREAM),
    proposal: load(proposalFold, proposalStream(command.proposal)),
  }),
};

@CommandHandler(SponsorProposal)
export class SponsorProposalHandler extends DeciderHandler(sponsorshipDecider, SponsorProposal, sponsorshipStreams) {}

@CommandHandler(WithdrawSponsorship)
export class WithdrawSponsorshipHandler extends DeciderHandler(
  sponsorshipDecider,
  WithdrawSponsorship,
  sponsorshipStreams,
) {}

@CommandHandler(TakeOverProposal)
export class TakeOverProposalHandler extends DeciderHandler(takeoverDecider, TakeOverProposal, {
  stream: (command) => proposalStream(command.proposal),
  context: (command, load, act, state) => {
    const of = load(sponsors, sponsorsStream(command.proposal));
    return {
      ...loadActorMembership(load, act),
      proposer: state.status === 'absent' ? membership.initial : load(membership, memberStream(state.proposer)),
      representatives: loadRepresentatives(state, load, act.now),
      sponsors: of,
      isSponsored: of.persons.some((person) => isMember(load(membership, memberStream(person)))),
    };
  },
}) {}

/** Appends to the copy's stream, so that the proposal that goes on has its whole history there. */
@CommandHandler(TakeBackVote)
export class TakeBackVoteHandler extends DeciderHandler(takingBackDecider, TakeBackVote, {
  stream: (_, act) => proposalStream(act.newId()),
  context: async ({ proposal }, load, act) => {
    const vote = load(proposalFold, proposalStream(proposal));
    return {
      ...loadActorMembership(load, act),
      vote,
      origin: load(originFold, proposalStream(proposal)),
      ...(await loadOtherBallots(vote, load, act.now)),
    };
  },
}) {}

const commentStreams: StreamsOf<typeof commentDecider> = {
  stream: (command, act) => commentStream('comment' in command ? command.comment : act.newId()),
  context: (command, load, act) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    return {
      ...loadActorMembership(load, act),
      proposal: of,
      representatives:
        command instanceof HideComment || command instanceof DecideAppeal ? loadRepresentatives(of, load, act.now) : [],
      answered:
        command instanceof MakeComment && command.replyTo !== undefined
          ? load(comment, commentStream(command.replyTo))
          : comment.initial,
      contributions:
        command instanceof MakeComment
          ? load(contributions, contributionsStream(command.proposal, act.actor))
          : contributions.initial,
    };
  },
};

@CommandHandler(MakeComment)
export class MakeCommentHandler extends DeciderHandler(commentDecider, MakeComment, commentStreams) {}

@CommandHandler(EditComment)
export class EditCommentHandler extends DeciderHandler(commentDecider, EditComment, commentStreams) {}

@CommandHandler(WithdrawComment)
export class WithdrawCommentHandler extends DeciderHandler(commentDecider, WithdrawComment, commentStreams) {}

@CommandHandler(HideComment)
export class HideCommentHandler extends DeciderHandler(commentDecider, HideComment, commentStreams) {}

@CommandHandler(AppealHiding)
export class AppealHidingHandler extends DeciderHandler(commentDecider, AppealHiding, commentStreams) {}

@CommandHandler(DecideAppeal)
export class DecideAppealHandler extends DeciderHandler(commentDecider, DecideAppeal, commentStreams) {}

const amendmentStreams: StreamsOf<typeof amendmentDecider> = {
  stream: (command, act) => amendmentStream('amendment' in command ? command.amendment : act.newId()),
  context: async (command, load, act) => ({
    ...loadActorMembership(load, act),
    charter: load(charter, CHARTER_STREAM),
    proposal: load(proposalFold, proposalStream(command.proposal)),
    contributions:
      command instanceof ProposeAmendment
        ? load(contributions, contributionsStream(command.proposal, act.actor))
        : contributions.initial,
    ...(command instanceof ProposeAmendment
      ? await withWonTerms(loadTextReferences(command, load, act.now), command, load, act.now)
      : NO_TEXT_REFERENCES),
  }),
};

@CommandHandler(ProposeAmendment)
export class ProposeAmendmentHandler extends DeciderHandler(amendmentDecider, ProposeAmendment, amendmentStreams) {}

@CommandHandler(WithdrawAmendment)
export class WithdrawAmendmentHandler extends DeciderHandler(amendmentDecider, WithdrawAmendment, amendmentStreams) {}

@CommandHandler(RejectAmendment)
export class RejectAmendmentHandler extends DeciderHandler(amendmentDecider, RejectAmendment, amendmentStreams) {}

@CommandHandler(AcceptAmendment)
export class AcceptAmendmentHandler extends DeciderHandler(acceptAmendmentDecider, AcceptAmendment, {
  stream: (command) => proposalStream(command.proposal),
  context: async (command, load, act) => {
    const found = load(amendment, amendmentStream(command.amendment));
    return {
      ...loadActorMembership(load, act),
      charter: load(charter, CHARTER_STREAM),
      amendment: found,
      ...(found.status === 'absent'
        ? NO_TEXT_REFERENCES
        : await withWonTerms(loadTextReferences(found.text, load, act.now), found.text, load, act.now)),
    };
  },
}) {}

export const serviceCommands = [
  handles(sponsoredAdmissionDecider, [AdmitSponsored], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load) => ({ sponsors: load(sponsors, sponsorsStream(command.proposal)) }),
  }),
  handles(contributionDecider, [EnterContribution], {
    stream: (command) => contributionsStream(command.proposal, command.person),
  }),
];
