// Binds the deliberation commands to their deciders and loads their context.
import { charter, CHARTER_STREAM, isMember, membership, memberStream } from '#community';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { inadmissibilityDecider, sponsoredAdmissionDecider } from '../proposals/admissibility.ts';
import { acceptAmendmentDecider } from './accept-amendment.ts';
import { AcceptAmendment, ProposeAmendment, RejectAmendment, WithdrawAmendment } from './amendment.commands.ts';
import { amendmentDecider, amendment, amendmentStream } from './amendment.ts';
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
import { contributions, contributionsStream, contributionDecider } from './contributions.ts';
import { loadTextReferences, NO_TEXT_REFERENCES } from '../proposals/proposal.handlers.ts';
import {
  AdmitSponsored,
  FindInadmissible,
  SponsorProposal,
  TakeOverProposal,
  WithdrawSponsorship,
} from '../proposals/proposal.commands.ts';
import { proposalFold, proposalStream } from '../proposals/proposal.ts';
import { loadRepresentatives } from '../proposals/representatives.ts';
import { sponsorshipDecider, sponsors, sponsorsStream } from './sponsoring.ts';
import { takeoverDecider } from './takeover.ts';

const loadActorMembership = (load: Load, { actor }: Act) => ({ membership: load(membership, memberStream(actor)) });

export const deliberationBindings: readonly CommandBinding[] = [
  handles(inadmissibilityDecider, [FindInadmissible], {
    stream: (command) => proposalStream(command.proposal),
    context: (_, load, act, state) => ({
      ...loadActorMembership(load, act),
      representatives: loadRepresentatives(state, load, act.now),
    }),
  }),
  handles(sponsoredAdmissionDecider, [AdmitSponsored], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load) => ({ sponsors: load(sponsors, sponsorsStream(command.proposal)) }),
  }),
  handles(sponsorshipDecider, [SponsorProposal, WithdrawSponsorship], {
    stream: (command) => sponsorsStream(command.proposal),
    context: (command, load, act) => ({
      ...loadActorMembership(load, act),
      charter: load(charter, CHARTER_STREAM),
      proposal: load(proposalFold, proposalStream(command.proposal)),
    }),
  }),
  handles(takeoverDecider, [TakeOverProposal], {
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
  }),
  handles(contributionDecider, [EnterContribution], {
    stream: (command) => contributionsStream(command.proposal, command.person),
  }),
  handles(commentDecider, [MakeComment, EditComment, WithdrawComment, HideComment, AppealHiding, DecideAppeal], {
    stream: (command, act) => commentStream('comment' in command ? command.comment : act.newId()),
    context: (command, load, act) => {
      const of = load(proposalFold, proposalStream(command.proposal));
      return {
        ...loadActorMembership(load, act),
        proposal: of,
        representatives:
          command instanceof HideComment || command instanceof DecideAppeal
            ? loadRepresentatives(of, load, act.now)
            : [],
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
  }),
  handles(amendmentDecider, [ProposeAmendment, WithdrawAmendment, RejectAmendment], {
    stream: (command, act) => amendmentStream('amendment' in command ? command.amendment : act.newId()),
    context: (command, load, act) => ({
      ...loadActorMembership(load, act),
      charter: load(charter, CHARTER_STREAM),
      proposal: load(proposalFold, proposalStream(command.proposal)),
      contributions:
        command instanceof ProposeAmendment
          ? load(contributions, contributionsStream(command.proposal, act.actor))
          : contributions.initial,
      ...(command instanceof ProposeAmendment ? loadTextReferences(command, load) : NO_TEXT_REFERENCES),
    }),
  }),
  handles(acceptAmendmentDecider, [AcceptAmendment], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, act) => {
      const found = load(amendment, amendmentStream(command.amendment));
      return {
        ...loadActorMembership(load, act),
        charter: load(charter, CHARTER_STREAM),
        amendment: found,
        ...(found.status === 'absent' ? NO_TEXT_REFERENCES : loadTextReferences(found.text, load)),
      };
    },
  }),
];
