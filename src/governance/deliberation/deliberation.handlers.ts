// Binds the deliberation commands to their deciders and loads their context.
import { charter, CHARTER_STREAM, isMember, membership, memberStream } from '#community';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { admissibility, sponsoredAdmission } from '../proposals/admissibility.ts';
import { accepting } from './accepting.ts';
import { AcceptAmendment, ProposeAmendment, RejectAmendment, WithdrawAmendment } from './amendment.commands.ts';
import { amending, amendment, amendmentStream } from './amendment.ts';
import {
  AppealHiding,
  DecideAppeal,
  EditComment,
  HideComment,
  MakeComment,
  WithdrawComment,
} from './comment.commands.ts';
import { comment, commenting, commentStream } from './comment.ts';
import { EnterContribution } from './contributions.commands.ts';
import { contributions, contributionsStream, entering } from './contributions.ts';
import { namedIn, NAMING_NOTHING } from '../proposals/proposal.handlers.ts';
import {
  AdmitSponsored,
  FindInadmissible,
  SponsorProposal,
  TakeOverProposal,
  WithdrawSponsorship,
} from '../proposals/proposal.commands.ts';
import { proposal, proposalStream } from '../proposals/proposal.ts';
import { representativesIn } from '../proposals/representatives.ts';
import { sponsoring, sponsors, sponsorsStream } from './sponsoring.ts';
import { takingOver } from './taking-over.ts';

const standing = (load: Load, { actor }: Act) => ({ membership: load(membership, memberStream(actor)) });

export const deliberationBindings: readonly CommandBinding[] = [
  handles(admissibility, [FindInadmissible], {
    stream: (command) => proposalStream(command.proposal),
    context: (_, load, act, state) => ({
      ...standing(load, act),
      representatives: representativesIn(state, load, act.now),
    }),
  }),
  handles(sponsoredAdmission, [AdmitSponsored], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load) => ({ sponsors: load(sponsors, sponsorsStream(command.proposal)) }),
  }),
  handles(sponsoring, [SponsorProposal, WithdrawSponsorship], {
    stream: (command) => sponsorsStream(command.proposal),
    context: (command, load, act) => ({
      ...standing(load, act),
      charter: load(charter, CHARTER_STREAM),
      proposal: load(proposal, proposalStream(command.proposal)),
    }),
  }),
  handles(takingOver, [TakeOverProposal], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, act, state) => {
      const of = load(sponsors, sponsorsStream(command.proposal));
      return {
        ...standing(load, act),
        proposer: state.status === 'absent' ? membership.initial : load(membership, memberStream(state.proposer)),
        representatives: representativesIn(state, load, act.now),
        sponsors: of,
        isSponsored: of.persons.some((person) => isMember(load(membership, memberStream(person)))),
      };
    },
  }),
  handles(entering, [EnterContribution], {
    stream: (command) => contributionsStream(command.proposal, command.person),
  }),
  handles(commenting, [MakeComment, EditComment, WithdrawComment, HideComment, AppealHiding, DecideAppeal], {
    stream: (command, act) => commentStream('comment' in command ? command.comment : act.newId()),
    context: (command, load, act) => {
      const of = load(proposal, proposalStream(command.proposal));
      return {
        ...standing(load, act),
        proposal: of,
        representatives:
          command instanceof HideComment || command instanceof DecideAppeal ? representativesIn(of, load, act.now) : [],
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
  handles(amending, [ProposeAmendment, WithdrawAmendment, RejectAmendment], {
    stream: (command, act) => amendmentStream('amendment' in command ? command.amendment : act.newId()),
    context: (command, load, act) => ({
      ...standing(load, act),
      charter: load(charter, CHARTER_STREAM),
      proposal: load(proposal, proposalStream(command.proposal)),
      contributions:
        command instanceof ProposeAmendment
          ? load(contributions, contributionsStream(command.proposal, act.actor))
          : contributions.initial,
      ...(command instanceof ProposeAmendment ? namedIn(command, load) : NAMING_NOTHING),
    }),
  }),
  handles(accepting, [AcceptAmendment], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, act) => {
      const found = load(amendment, amendmentStream(command.amendment));
      return {
        ...standing(load, act),
        charter: load(charter, CHARTER_STREAM),
        amendment: found,
        ...(found.status === 'absent' ? NAMING_NOTHING : namedIn(found.text, load)),
      };
    },
  }),
];
