// Loads the state that the decisions in proposal.handlers.ts need.
import {
  charter,
  CHARTER_STREAM,
  isMember,
  isRegistered,
  material,
  materialStream,
  membership,
  memberStream,
  party,
  partyStream,
  REGISTER_STREAM,
  registerFold,
  isForCouncil,
  loadCandidate,
} from '#community';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { objections, objectionsStream } from '../paper-votes/objections.ts';
import { serviceKeyFor } from '../privacy/privacy.context.ts';
import { trusteeKeyDecider, trusteeKeyStream } from '../privacy/trustee.ts';
import type { Sealers } from '../privacy/trustees.ts';
import {
  partiesAndMaterialsIn,
  partiesConcernedBy,
  personsConcernedBy,
  singleMeasuresOf,
  type ProposedText,
} from '../proposal-state/measure.ts';
import { AdmitProposal, FreezeProposal, StatedText } from './proposal.commands.ts';
import type { Proposal } from '../proposal-state/proposal.ts';
import { loadRepresentatives } from '../proposal-state/representatives.ts';
import { loadAllRequirements, loadDirectRequirements } from '../enactment/requirements.ts';
import { MAX_REFERENCES } from './text-checks.ts';
import { createExternalCheck, loadCouncillors } from '../proposal-state/council.context.ts';
import { type Instant } from '#kernel';
import { loadWonTerms } from '../protocol-status/won-terms.queries.ts';

/**
 * Finds the parties and materials that a measure names but that are not registered. A clause with a misspelt code would
 * enforce nothing.
 */
function findUnknownReferences({ measure }: Pick<ProposedText, 'measure'>, load: Load) {
  const { parties, materials } = partiesAndMaterialsIn(measure);
  const named = parties.length + materials.length;
  if (named > MAX_REFERENCES) return { unregistered: [], uncatalogued: [], tooManyNamed: named };
  const unregistered = parties.filter((id) => !isRegistered(load(party, partyStream(id))));
  const uncatalogued = materials.filter((code) => load(material, materialStream(code)).status === 'absent');
  return { unregistered, uncatalogued };
}

/** Loads the people, parties, materials and other proposals that a text refers to. */
export function loadTextReferences(text: Pick<ProposedText, 'measure' | 'requires'>, load: Load, now: Instant) {
  const { measure } = text;
  const persons = Object.fromEntries(personsConcernedBy(measure).map((id) => [id, loadCandidate(id, load, now)]));
  const parties = Object.fromEntries(partiesConcernedBy(measure).map((id) => [id, load(party, partyStream(id))]));
  return {
    ...findUnknownReferences(text, load),
    concerned: { persons, parties },
    required: loadAllRequirements(text, load),
    isExternal: createExternalCheck(load),
  };
}

/** Adds the terms that a text's recall could end before they begin. Other texts need not wait for a view. */
export const withWonTerms = <C extends object>(
  context: C,
  text: Pick<ProposedText, 'measure'> | undefined,
  load: Load,
  now: Instant,
): C | Promise<C> =>
  text && singleMeasuresOf(text.measure).some(({ kind }) => kind === 'recall-role')
    ? loadWonTerms(load, now).then((wonTerms) => ({ ...context, wonTerms }))
    : context;

/** Empty references, for commands that carry no text. */
export const NO_TEXT_REFERENCES = {
  unregistered: [],
  uncatalogued: [],
  concerned: { persons: {}, parties: {} },
  isExternal: () => false,
};

/** The keys that a sealed vote can use: the trustees', or the service's. */
const loadSealingKeys = ({ trusteeKeys = [] }: FreezeProposal, load: Load, state: Proposal): Sealers => ({
  brought: Object.fromEntries(
    trusteeKeys.flatMap((key) => {
      const held = load(trusteeKeyDecider, trusteeKeyStream(key));
      return held.status !== 'absent' && isMember(load(membership, memberStream(held.trustee))) ? [[key, held]] : [];
    }),
  ),
  serviceKey: () => (state.status === 'absent' ? '' : serviceKeyFor(state.proposal, state.round + 1, load)),
});

/** What every way of calling a vote on a proposal needs. */
export const loadFreezeContext = (proposal: string, load: Load, { actor, now }: Act, state: Proposal) => ({
  charter: load(charter, CHARTER_STREAM),
  membership: load(membership, memberStream(actor)),
  register: load(registerFold, REGISTER_STREAM),
  objections: load(objections, objectionsStream(proposal)),
  representatives: loadRepresentatives(state, load, now),
  required: state.status === 'absent' ? {} : loadDirectRequirements(state.text, load),
  councillors: state.status !== 'absent' && isForCouncil(state.text) ? loadCouncillors(load, now) : [],
  isExternal: createExternalCheck(load),
});

export const loadProposalBasics = (command: object, load: Load, act: Act, state: Proposal) => {
  const actorMembership = load(membership, memberStream(act.actor));
  return {
    charter: load(charter, CHARTER_STREAM),
    membership: actorMembership,

    ...(command instanceof AdmitProposal ? { representatives: loadRepresentatives(state, load, act.now) } : {}),
    // Non-members are refused anyway, so skip the lookups for them.
    ...(command instanceof StatedText && isMember(actorMembership)
      ? loadTextReferences(command, load, act.now)
      : NO_TEXT_REFERENCES),
    ...(command instanceof FreezeProposal
      ? { ...loadFreezeContext(command.proposal, load, act, state), sealers: loadSealingKeys(command, load, state) }
      : {}),
  };
};

export const loadProposalContext = (command: object, load: Load, act: Act, state: Proposal) =>
  withWonTerms(
    loadProposalBasics(command, load, act, state),
    command instanceof StatedText ? command : undefined,
    load,
    act.now,
  );
