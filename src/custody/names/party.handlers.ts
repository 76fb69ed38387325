// The handlers that retire a party or join it to another. Their deciders are in the community area, which cannot see
// proposals or stock.
import { CommandHandler } from '@nestjs/cqrs';
import {
  communityView,
  isNamedByProtocol,
  loadCharterAndMembership,
  party,
  partyJoiningDecider,
  partyRetirementDecider,
  partyStream,
  privateBuyersOf,
  type PartyTies,
  type Charter,
  type CommunityTables,
} from '#community';
import { JoinParty, RetireParty } from '#community/parties/party.commands.ts';
import {
  partiesAndMaterialsIn,
  partiesConcernedBy,
  PENDING_STATES,
  protocolStatusView,
  type GovernanceTables,
} from '#governance';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { accountStream } from '../lot-state/lot.events.ts';
import type { CustodyTables } from '../material-custody/index.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { TRANSFER_STATES } from '../material-custody/transfer.rows.ts';
import { carryingOverDecider, loadTakingsOfDouble } from './carrying-over.ts';
import { CarryOverTakings } from './name.commands.ts';

const isNamedByBarrier = (charter: Charter, id: string): boolean =>
  charter.status !== 'absent' &&
  charter.barriers.some(({ scope }) => [scope.parties, scope.exceptions].flat().includes(id));

const isNamedByProposal = ({ proposal }: GovernanceTables, id: string): boolean =>
  PENDING_STATES.flatMap((state) => [...proposal.scan({ state })]).some(({ measure }) =>
    [...partiesConcernedBy(measure), ...partiesAndMaterialsIn(measure).parties].includes(id),
  );

const isAffiliate = (tables: CommunityTables, id: string): boolean =>
  [...tables.party.scan()].some(({ affiliates }) => affiliates.includes(id));

const hasDealings = ({ lot, holding, place, request, transfer }: CustodyTables, id: string): boolean =>
  [
    lot.list({ where: { owner: id }, limit: 1 }),
    holding.list({ where: { custodian: id }, limit: 1 }),
    place.list({ where: { party: id }, limit: 1 }),
    request.list({ where: { party: id }, limit: 1 }),
    // Transfers are indexed by party only together with their state.
    ...TRANSFER_STATES.flatMap((state) => [
      transfer.list({ where: { to: id, state }, limit: 1 }),
      transfer.list({ where: { from: id, state }, limit: 1 }),
    ]),
  ].some(({ rows }) => rows.length > 0);

async function loadPartyTies(id: string, load: Load, act: Act): Promise<PartyTies> {
  const { charter, membership } = loadCharterAndMembership(load, act);
  const position = load.positionAt(act.now);
  const isProposed = await load.closedSet(protocolStatusView, position, (tables) => isNamedByProposal(tables, id));
  return {
    officer: membership,
    isNamed: isProposed || isNamedByProtocol(charter, id) || isNamedByBarrier(charter, id),
    isAffiliate: await load.closedSet(communityView, position, (tables) => isAffiliate(tables, id)),
  };
}

@CommandHandler(RetireParty)
export class RetirePartyHandler extends DeciderHandler(partyRetirementDecider, RetireParty, {
  stream: (command) => partyStream(command.party),
  context: async ({ party: id }, load, act) => ({
    ...(await loadPartyTies(id, load, act)),
    isUsed: await load.closedSet(materialCustodyView, load.positionAt(act.now), (tables) => hasDealings(tables, id)),
  }),
}) {}

@CommandHandler(JoinParty)
export class JoinPartyHandler extends DeciderHandler(partyJoiningDecider, JoinParty, {
  stream: (command) => partyStream(command.party),
  async context({ party: id, into }, load, act) {
    const { charter } = loadCharterAndMembership(load, act);
    return {
      ...(await loadPartyTies(id, load, act)),
      into: load(party, partyStream(into)),
      privateBuyers: privateBuyersOf(charter.status === 'absent' ? undefined : charter.community),
    };
  },
}) {}

export const serviceCommands = [
  handles(carryingOverDecider, [CarryOverTakings], {
    stream: (command) => accountStream(command.party),
    context: loadTakingsOfDouble,
  }),
];
