// Command handlers for a proposal, from its first draft until its text is frozen for the vote.
import { CommandHandler } from '@nestjs/cqrs';
import {
  charter,
  CHARTER_STREAM,
  inForceAs,
  isMember,
  isRegistered,
  material,
  materialStream,
  membership,
  memberStream,
  party,
  partyStream,
  register,
  REGISTER_STREAM,
} from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { objections, objectionsStream } from '../polling/objections.ts';
import { deliberation } from './deliberation.ts';
import { MOST_NAMED } from './text-faults.ts';
import { pursuit } from './pursuit.ts';
import { renewing } from './renewal.ts';
import { requiredBy, requiredInTurn } from './requirements.ts';
import { revising } from './revising.ts';
import { namedBy, partiesConcernedBy, personsConcernedBy, type ProposedText } from './measure.ts';
import {
  AdmitProposal,
  DraftProposal,
  EndUnpursued,
  FreezeProposal,
  RebaseProposal,
  RenewProtocol,
  ReviseProposal,
  StatedText,
  SubmitProposal,
  WithdrawProposal,
} from './proposal.commands.ts';
import { proposal, proposalStream, type Proposal } from './proposal.ts';
import { representativesIn } from './representatives.ts';
import { serviceKeyFor } from '../privacy/privacy.handlers.ts';
import { trusteeKey, trusteeKeyStream } from '../privacy/trustee.ts';
import type { Sealers } from '../privacy/trustees.ts';

/** Finds unknown parties and materials in a measure: a clause about a misspelt code would enforce nothing. */
function unknownIn({ measure }: Pick<ProposedText, 'measure'>, load: Load) {
  const { parties, materials } = namedBy(measure);
  const named = parties.length + materials.length;
  if (named > MOST_NAMED) return { unregistered: [], uncatalogued: [], tooManyNamed: named };
  const unregistered = parties.filter((id) => !isRegistered(load(party, partyStream(id))));
  const uncatalogued = materials.filter((code) => load(material, materialStream(code)).status === 'absent');
  return { unregistered, uncatalogued };
}

/** Loads the people, parties, materials and other proposals that a text refers to. */
export function namedIn(text: Pick<ProposedText, 'measure' | 'requires'>, load: Load) {
  const { measure } = text;
  const persons = Object.fromEntries(personsConcernedBy(measure).map((id) => [id, load(membership, memberStream(id))]));
  const parties = Object.fromEntries(partiesConcernedBy(measure).map((id) => [id, load(party, partyStream(id))]));
  return { ...unknownIn(text, load), concerned: { persons, parties }, required: requiredInTurn(text, load) };
}

/** Empty references, for commands that carry no text. */
export const NAMING_NOTHING = { unregistered: [], uncatalogued: [], concerned: { persons: {}, parties: {} } };

/** The keys that a sealed vote can use: the trustees', or the service's. */
const sealersOf = ({ trusteeKeys = [] }: FreezeProposal, load: Load, state: Proposal): Sealers => ({
  brought: Object.fromEntries(
    trusteeKeys.flatMap((key) => {
      const held = load(trusteeKey, trusteeKeyStream(key));
      return held.status !== 'absent' && isMember(load(membership, memberStream(held.trustee))) ? [[key, held]] : [];
    }),
  ),
  serviceKey: () => (state.status === 'absent' ? '' : serviceKeyFor(state.proposal, state.round + 1, load)),
});

const deliberating = (command: object, load: Load, { actor, now }: Act, state: Proposal) => {
  const self = load(membership, memberStream(actor));
  return {
    charter: load(charter, CHARTER_STREAM),
    membership: self,
    ...(command instanceof FreezeProposal
      ? {
          sealers: sealersOf(command, load, state),
          register: load(register, REGISTER_STREAM),
          objections: load(objections, objectionsStream(command.proposal)),
        }
      : {}),
    ...(command instanceof AdmitProposal || command instanceof FreezeProposal
      ? { representatives: representativesIn(state, load, now) }
      : {}),
    // Non-members are refused anyway, so skip the lookups for them.
    ...(command instanceof StatedText && isMember(self) ? namedIn(command, load) : NAMING_NOTHING),
    ...(command instanceof FreezeProposal && state.status !== 'absent'
      ? { required: requiredBy(state.text, load) }
      : {}),
  };
};

/** Starts a proposal as a draft. */
@CommandHandler(DraftProposal)
export class DraftProposalHandler extends DeciderHandler(deliberation, DraftProposal, {
  stream: (_, act) => proposalStream(act.newId()),
  context: deliberating,
}) {}

/** Puts a draft before the council. */
@CommandHandler(SubmitProposal)
export class SubmitProposalHandler extends DeciderHandler(deliberation, SubmitProposal, {
  stream: (command) => proposalStream(command.proposal),
  context: deliberating,
}) {}

export const proposalBindings: readonly CommandBinding[] = [
  handles(deliberation, [RebaseProposal, AdmitProposal, WithdrawProposal, FreezeProposal], {
    stream: (command, act) => proposalStream('proposal' in command ? command.proposal : act.newId()),
    context: deliberating,
  }),
  handles(revising, [ReviseProposal], {
    stream: (command) => proposalStream(command.proposal),
    context: deliberating,
  }),
  handles(renewing, [RenewProtocol], {
    stream: (_, act) => proposalStream(act.newId()),
    context: (command, load, act, state) => {
      const context = deliberating(command, load, act, state);
      const inForce = inForceAs(context.charter, command.protocol);
      return {
        ...context,
        before: inForce ? load(proposal, proposalStream(inForce.proposal)) : proposal.initial,
        ...(inForce
          ? namedIn({ measure: { kind: 'adopt-protocol', protocol: command.protocol, clauses: inForce.clauses } }, load)
          : {}),
      };
    },
  }),
  handles(pursuit, [EndUnpursued], { stream: (command) => proposalStream(command.proposal) }),
];
