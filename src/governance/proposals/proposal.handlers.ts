// Command handlers for a proposal, from its first draft until its text is frozen for the vote.
import { CommandHandler } from '@nestjs/cqrs';
import { findProtocolInForce } from '#community';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { proposalDecider } from './proposal.decider.ts';
import { inactivityDecider } from './inactivity.ts';
import {
  AdmitProposal,
  DraftProposal,
  EndUnpursued,
  FreezeProposal,
  RebaseProposal,
  RenewProtocol,
  ReviseProposal,
  SubmitProposal,
  WithdrawProposal,
} from './proposal.commands.ts';
import { loadProposalBasics, loadProposalContext, loadTextReferences } from './proposal.context.ts';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { renewalDecider } from './renewal.ts';
import { revisionDecider } from './revising.ts';

@CommandHandler(DraftProposal)
export class DraftProposalHandler extends DeciderHandler(proposalDecider, DraftProposal, {
  stream: (_, act) => proposalStream(act.newId()),
  context: loadProposalContext,
}) {}

@CommandHandler(SubmitProposal)
export class SubmitProposalHandler extends DeciderHandler(proposalDecider, SubmitProposal, {
  stream: (command) => proposalStream(command.proposal),
  context: loadProposalContext,
}) {}

const proposalStreams: StreamsOf<typeof proposalDecider> = {
  stream: (command, act) => proposalStream('proposal' in command ? command.proposal : act.newId()),
  context: loadProposalContext,
};

@CommandHandler(RebaseProposal)
export class RebaseProposalHandler extends DeciderHandler(proposalDecider, RebaseProposal, proposalStreams) {}

@CommandHandler(AdmitProposal)
export class AdmitProposalHandler extends DeciderHandler(proposalDecider, AdmitProposal, proposalStreams) {}

@CommandHandler(WithdrawProposal)
export class WithdrawProposalHandler extends DeciderHandler(proposalDecider, WithdrawProposal, proposalStreams) {}

@CommandHandler(FreezeProposal)
export class FreezeProposalHandler extends DeciderHandler(proposalDecider, FreezeProposal, proposalStreams) {}

@CommandHandler(ReviseProposal)
export class ReviseProposalHandler extends DeciderHandler(revisionDecider, ReviseProposal, {
  stream: (command) => proposalStream(command.proposal),
  context: loadProposalContext,
}) {}

@CommandHandler(RenewProtocol)
export class RenewProtocolHandler extends DeciderHandler(renewalDecider, RenewProtocol, {
  stream: (_, act) => proposalStream(act.newId()),
  context: (command, load, act, state) => {
    const context = loadProposalBasics(command, load, act, state);
    const inForce = findProtocolInForce(context.charter, command.protocol);
    return {
      ...context,
      before: inForce ? load(proposalFold, proposalStream(inForce.proposal)) : proposalFold.initial,
      ...(inForce
        ? loadTextReferences(
            { measure: { kind: 'adopt-protocol', protocol: command.protocol, clauses: inForce.clauses } },
            load,
            act.now,
          )
        : {}),
    };
  },
}) {}

export const serviceCommands = [
  handles(inactivityDecider, [EndUnpursued], { stream: (command) => proposalStream(command.proposal) }),
];
