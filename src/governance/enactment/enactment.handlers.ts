// Command handlers for what follows a vote: the contest period, a veto and enactment.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, membership, memberStream, partyStream } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { loadDowntime } from '../outages/downtime.context.ts';
import { disputesStream } from '../disputes/dispute.events.ts';
import { disputes } from '../disputes/dispute.ts';
import { overrideVoteSealing } from '../privacy/privacy.context.ts';
import {
  CarryOutOnParty,
  CarryOutOnPerson,
  ConcludeEnactment,
  DeclineRole,
  EnactMeasure,
  EndContest,
  EndTimelock,
  VetoProposal,
} from './enactment.commands.ts';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { loadRepresentatives } from '../proposal-state/representatives.ts';
import { loadDirectRequirements } from './requirements.ts';
import { preEnactmentDecider } from './contest.ts';
import { enactMeasureDecider, enactmentConclusionDecider, enactmentResultOf } from './enact-measure.ts';
import {
  combineOutcomes,
  summariseOrders,
  loadForgoers,
  loadOrderTargets,
  orderOutcomeOf,
  partyOrderDecider,
  personOrderDecider,
} from './orders.ts';
import { createExternalCheck } from '../proposal-state/council.context.ts';
import { loadWonTerms } from '../protocol-status/won-terms.queries.ts';
import { loadRivalElections } from './rival-elections.ts';
import { decliningDecider } from './declining.ts';

/** Loads the context for carrying out a proposal's order on a person or party. */
const loadOrderContext = async (
  { proposal: id, person }: { readonly proposal: string; readonly person?: string },
  load: Load,
  { now }: Act,
) => ({
  concerned: (await loadOrderTargets(id, load, now)).find(
    ({ order }) => !('person' in order) || order.person === person,
  ),
  proposal: load(proposalFold, proposalStream(id)),
});

@CommandHandler(VetoProposal)
export class VetoProposalHandler extends DeciderHandler(preEnactmentDecider, VetoProposal, {
  stream: (command) => proposalStream(command.proposal),
  context: (_, load, { actor, now }, state) => ({
    sealedFor: () => overrideVoteSealing(state, load),
    membership: load(membership, memberStream(actor)),
    representatives: loadRepresentatives(state, load, now),
    membershipOf: (person) => load(membership, memberStream(person)),
    // Only the decider's other commands read `disputes`, so an empty list will do.
    disputes: disputes.initial,
  }),
}) {}

@CommandHandler(DeclineRole)
export class DeclineRoleHandler extends DeciderHandler(decliningDecider, DeclineRole, {
  stream: (_, { actor }) => memberStream(actor),
  context: async (_, load, { now }) => ({ wonTerms: await loadWonTerms(load, now) }),
}) {}

export const serviceCommands = [
  handles(preEnactmentDecider, [EndContest, EndTimelock], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, { now }, state) => ({
      sealedFor: () => overrideVoteSealing(state, load),
      membership: membership.initial,
      representatives: [],
      ...loadDowntime(load, now),
      membershipOf: (person) => load(membership, memberStream(person)),
      disputes: command instanceof EndContest ? load(disputes, disputesStream(command.proposal)) : disputes.initial,
    }),
  }),
  handles(enactMeasureDecider, [EnactMeasure], {
    stream: () => CHARTER_STREAM,
    async context(command, load, { now }) {
      const of = load(proposalFold, proposalStream(command.proposal));
      const required = of.status === 'absent' ? {} : loadDirectRequirements(of.text, load);
      const forgoers = of.status === 'absent' ? [] : loadForgoers(of, load);
      return {
        proposal: of,
        required,
        forgoers,
        rivals: await loadRivalElections(of, load, now),
        isExternal: createExternalCheck(load),
      };
    },
  }),
  handles(enactmentConclusionDecider, [ConcludeEnactment], {
    stream: (command) => proposalStream(command.proposal),
    async context({ proposal }, load, { now }, state) {
      if (state.status === 'absent') return { found: {} };
      const targets = await loadOrderTargets(proposal, load, now);
      const outcomes = targets.map((one) => orderOutcomeOf(one, proposal, { now, since: state.passedAt ?? now }));
      return {
        found: enactmentResultOf(load(charter, CHARTER_STREAM), proposal, () => combineOutcomes(outcomes)),
        orders: summariseOrders(targets, outcomes, proposal),
      };
    },
  }),
  handles(personOrderDecider, [CarryOutOnPerson], {
    stream: (command) => memberStream(command.person),
    context: loadOrderContext,
  }),
  handles(partyOrderDecider, [CarryOutOnParty], {
    stream: (command) => partyStream(command.party),
    context: loadOrderContext,
  }),
];
