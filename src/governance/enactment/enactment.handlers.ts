// Command handlers for what follows a vote: contest, veto, enactment and suspension.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, membership, memberStream, partyStream, representedBy } from '#community';
import { DeciderHandler } from '#http';
import { handles, type CommandBinding, type Load } from '#runtime';
import { EndContest, EndTimelock, VetoProposal } from './enactment.commands.ts';
import { aftermath } from './contest.ts';
import { cameOf, concernedBy, concernedIn, onParty, onPerson } from './carrying-out.ts';
import { disputes } from '../disputes/dispute.ts';
import { disputesStream } from '../disputes/dispute.events.ts';
import { conclusion, enactment, foundIn } from './enactment.ts';
import {
  AnnounceSunset,
  CarryOutOnParty,
  CarryOutOnPerson,
  ConcludeEnactment,
  EndProtocol,
  EnactMeasure,
  UndoDecision,
} from '../proposals/proposal.commands.ts';
import { proposal, proposalStream } from '../proposals/proposal.ts';
import { representativesIn } from '../proposals/representatives.ts';
import { sealedAgain } from '../privacy/privacy.handlers.ts';
import { sunset } from '../proposals/renewal.ts';
import { requiredBy } from '../proposals/requirements.ts';
import { EndSuspension, SuspendClause } from '../suspensions/suspension.commands.ts';
import { suspension } from '../suspensions/suspension.ts';
import { undoing } from '../disputes/undoing.ts';

/** Loads the context for carrying out a proposal's order on a person or party. */
const ordered = ({ proposal: id }: { readonly proposal: string }, load: Load) => ({
  concerned: concernedIn(id, load),
  proposal: load(proposal, proposalStream(id)),
});

@CommandHandler(VetoProposal)
export class VetoProposalHandler extends DeciderHandler(aftermath, VetoProposal, {
  stream: (command) => proposalStream(command.proposal),
  context: (_, load, { actor, now }, state) => ({
    sealedFor: () => sealedAgain(state, load),
    membership: load(membership, memberStream(actor)),
    representatives: representativesIn(state, load, now),
    membershipOf: (person) => load(membership, memberStream(person)),
    // The decider's other commands need these; a veto does not.
    disputes: disputes.initial,
  }),
}) {}

export const aftermathBindings: readonly CommandBinding[] = [
  handles(aftermath, [EndContest, EndTimelock], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, _, state) => ({
      sealedFor: () => sealedAgain(state, load),
      membership: membership.initial,
      representatives: [],
      membershipOf: (person) => load(membership, memberStream(person)),
      disputes: command instanceof EndContest ? load(disputes, disputesStream(command.proposal)) : disputes.initial,
    }),
  }),
  handles(enactment, [EnactMeasure], {
    stream: () => CHARTER_STREAM,
    context: (command, load) => {
      const of = load(proposal, proposalStream(command.proposal));
      return { proposal: of, required: of.status === 'absent' ? {} : requiredBy(of.text, load) };
    },
  }),
  handles(undoing, [UndoDecision], { stream: () => CHARTER_STREAM }),
  handles(suspension, [SuspendClause, EndSuspension], {
    stream: () => CHARTER_STREAM,
    context: (command, load, { actor, now }) => ({
      membership: load(membership, memberStream(actor)),
      represented: command instanceof SuspendClause ? representedBy(actor, load, now) : [],
    }),
  }),
  handles(sunset, [AnnounceSunset, EndProtocol], { stream: () => CHARTER_STREAM }),
  handles(conclusion, [ConcludeEnactment], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, { now }, state) => ({
      found:
        state.status === 'absent'
          ? {}
          : foundIn(load(charter, CHARTER_STREAM), command.proposal, (order) =>
              cameOf(concernedBy(order, load), command.proposal, { now, since: state.passedAt ?? now }),
            ),
    }),
  }),
  handles(onPerson, [CarryOutOnPerson], {
    stream: (command) => memberStream(command.person),
    context: ordered,
  }),
  handles(onParty, [CarryOutOnParty], {
    stream: (command) => partyStream(command.party),
    context: ordered,
  }),
];
