// Command handlers for correcting names and sources.
import { CommandHandler } from '@nestjs/cqrs';
import { loadCharterAndMembership, loadRenamingContext, materialStream } from '#community';
import { DeciderHandler } from '#http';
import { ledgerView } from '../ledger/ledger.view.ts';
import { loadHolder } from '../lot-state/holder.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { placeStream } from '../movements/place.ts';
import { CorrectSource, RenameMaterial, RenamePlace } from './name.commands.ts';
import {
  sourceCorrectionDecider,
  findLoadInLedger,
  MAX_RELABELLED,
  materialRenameDecider,
  placeRenameDecider,
} from './renaming.ts';
import { sourceStream } from './source.events.ts';

const isNameTaken = (rows: Iterable<{ readonly key: string; readonly name: string }>, own: string, name: string) =>
  [...rows].some((row) => row.key !== own && row.name.toLowerCase() === name.trim().toLowerCase());

@CommandHandler(RenameMaterial)
export class RenameMaterialHandler extends DeciderHandler(materialRenameDecider, RenameMaterial, {
  stream: ({ material }) => materialStream(material),
  context: async ({ material, name }, load, act) => ({
    ...loadCharterAndMembership(load, act),
    ...loadRenamingContext(material, act.actor, load),
    isTaken: await load.closedSet(materialCustodyView, load.positionAt(act.now), (tables) =>
      isNameTaken(tables.material.scan(), material, name),
    ),
  }),
}) {}

@CommandHandler(RenamePlace)
export class RenamePlaceHandler extends DeciderHandler(placeRenameDecider, RenamePlace, {
  stream: ({ place }) => placeStream(place),
  async context({ place, name }, load, act, state) {
    const { charter, membership } = loadCharterAndMembership(load, act);
    if (state.status === 'absent') return { membership, host: undefined, isTaken: false, lots: [] };
    const host = loadHolder(state.party, charter, load);
    const there = await load.closedSet(materialCustodyView, load.positionAt(act.now), (tables) => ({
      isTaken: isNameTaken(tables.place.scan({ party: state.party }), place, name),
      lots: Array.from(tables.lot.scan({ place }), ({ key }) => key).slice(-MAX_RELABELLED),
    }));
    return { membership, host, ...there };
  },
}) {}

@CommandHandler(CorrectSource)
export class CorrectSourceHandler extends DeciderHandler(sourceCorrectionDecider, CorrectSource, {
  stream: ({ lot }) => sourceStream(lot),
  context: async ({ lot }, load, act) => ({
    ...loadCharterAndMembership(load, act),
    load: await load.closedSet(ledgerView, load.positionAt(act.now), (tables) => findLoadInLedger(tables, lot)),
  }),
}) {}
