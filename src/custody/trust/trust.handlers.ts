// Command handlers for lots held in trust.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { lotStream } from '../lot-state/lot.events.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { KeepTrust, ListHoldings } from './trust.commands.ts';
import { GiveUpOwnership } from '../lots/lot.commands.ts';
import { holdingsListingDecider, holdingsStream, listAffectedLots, trustDecider } from './trust.ts';

const trustStreams: StreamsOf<typeof trustDecider> = {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, { actor }) => ({
    charter: load(charter, CHARTER_STREAM),
    standing: load(membership, memberStream(command instanceof KeepTrust ? command.person : actor)),
  }),
};

@CommandHandler(GiveUpOwnership)
export class GiveUpOwnershipHandler extends DeciderHandler(trustDecider, GiveUpOwnership, trustStreams) {}

export const serviceCommands = [
  handles(holdingsListingDecider, [ListHoldings], {
    stream: ({ person }) => holdingsStream(person),
    context: async ({ person, changedAt, after }, load) => ({
      holdings: await load.closedSet(materialCustodyView, changedAt, (tables) =>
        listAffectedLots(tables, person, after),
      ),
    }),
  }),
  handles(trustDecider, [KeepTrust], trustStreams),
];
