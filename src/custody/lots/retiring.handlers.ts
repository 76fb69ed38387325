// The handler for retiring a party. The decider belongs to the community area, but only custody knows whether the party
// was ever used.
import { CommandHandler } from '@nestjs/cqrs';
import { RetireParty } from '#community/parties/party.commands.ts';
import { loadRetiringContext, partyRetirementDecider, partyStream } from '#community';
import { DeciderHandler } from '#http';
import type { ReaderOf } from '#runtime';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { TRANSFER_STATES } from '../material-custody/transfer.rows.ts';

type Tables = ReaderOf<typeof materialCustodyView.tables>;

const hasDealings = ({ lot, holding, place, request, transfer }: Tables, party: string): boolean =>
  [
    lot.list({ where: { owner: party }, limit: 1 }),
    holding.list({ where: { custodian: party }, limit: 1 }),
    place.list({ where: { party }, limit: 1 }),
    request.list({ where: { party }, limit: 1 }),
    // Transfers are indexed by party only together with their state.
    ...TRANSFER_STATES.flatMap((state) => [
      transfer.list({ where: { to: party, state }, limit: 1 }),
      transfer.list({ where: { from: party, state }, limit: 1 }),
    ]),
  ].some(({ rows }) => rows.length > 0);

@CommandHandler(RetireParty)
export class RetirePartyHandler extends DeciderHandler(partyRetirementDecider, RetireParty, {
  stream: ({ party }) => partyStream(party),
  context: async ({ party }, load, { actor, now }) => ({
    ...loadRetiringContext(party, actor, load),
    isUsed: await load.closedSet(materialCustodyView, load.positionAt(now), (tables) => hasDealings(tables, party)),
  }),
}) {}
