// Command handlers for correcting names and sources.
import { CommandHandler } from '@nestjs/cqrs';
import { loadRenaming, materialStream } from '#community';
import { DeciderHandler } from '#http';
import { ledgerView } from '../ledger/ledger.view.ts';
import { loadHolder } from '../lots/holder.ts';
import { loadStanding } from '../lots/transfer.context.ts';
import { materialCustody } from '../lots/material-custody.view.ts';
import { placeStream } from '../movements/place.ts';
import { CorrectSource, RenameMaterial, RenamePlace } from './name.commands.ts';
import { correctingSource, loadInLedger, MOST_RELABELLED, renamingMaterial, renamingPlace } from './renaming.ts';
import { sourceStream } from './source.ts';

const isTakenAmong = (rows: Iterable<{ readonly key: string; readonly name: string }>, own: string, name: string) =>
  [...rows].some((row) => row.key !== own && row.name.toLowerCase() === name.trim().toLowerCase());

@CommandHandler(RenameMaterial)
export class RenameMaterialHandler extends DeciderHandler(renamingMaterial, RenameMaterial, {
  stream: ({ material }) => materialStream(material),
  context: async ({ material, name }, load, act) => ({
    ...loadStanding(load, act),
    ...loadRenaming(material, act.actor, load),
    isTaken: await load.closedSet(materialCustody, load.positionAt(act.now), (tables) =>
      isTakenAmong(tables.material.scan(), material, name),
    ),
  }),
}) {}

@CommandHandler(RenamePlace)
export class RenamePlaceHandler extends DeciderHandler(renamingPlace, RenamePlace, {
  stream: ({ place }) => placeStream(place),
  async context({ place, name }, load, act, state) {
    const { charter, membership } = loadStanding(load, act);
    if (state.status === 'absent') return { membership, host: undefined, isTaken: false, lots: [] };
    const host = loadHolder(state.party, charter, load);
    const there = await load.closedSet(materialCustody, load.positionAt(act.now), (tables) => ({
      isTaken: isTakenAmong(tables.place.scan({ party: state.party }), place, name),
      lots: Array.from(tables.lot.scan({ place }), ({ key }) => key).slice(-MOST_RELABELLED),
    }));
    return { membership, host, ...there };
  },
}) {}

@CommandHandler(CorrectSource)
export class CorrectSourceHandler extends DeciderHandler(correctingSource, CorrectSource, {
  stream: ({ lot }) => sourceStream(lot),
  context: async ({ lot }, load, act) => ({
    ...loadStanding(load, act),
    load: await load.closedSet(ledgerView, load.positionAt(act.now), (tables) => loadInLedger(tables, lot)),
  }),
}) {}
