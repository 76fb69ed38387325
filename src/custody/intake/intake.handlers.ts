// Command handlers for loads, tares and open matters.
import { CommandHandler } from '@nestjs/cqrs';
import { material, materialStream } from '#community';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { loadDestination } from '../movements/destination.ts';
import { loadIntakeContext } from '../lots/intake.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { lotFold } from '../lot-state/lot.ts';
import { medianRecentLoad } from './improbable.ts';
import { OpenMatter, RecordTare, RemoveTare, ResolveMatter, TakeInLoad } from './intake.commands.ts';
import { loadIntakeDecider, loadsStream } from './load.ts';
import { matterStream, openMatterDecider } from './matter.ts';
import { wasEverMember } from './membership.ts';
import { tareDecider, TARES_STREAM } from './tares.ts';
import { yardView, readFirstEntryTime } from './yard.view.ts';

@CommandHandler(TakeInLoad)
export class TakeInLoadHandler extends DeciderHandler(loadIntakeDecider, TakeInLoad, {
  // Loads for the same heap share a stream, so that they are queued instead of conflicting with each other.
  stream: ({ into }, act) => loadsStream(into ?? act.newId()),
  async context(command, load, act) {
    const {
      into,
      place,
      quantity: { unit },
    } = command;
    const usual = await load.closedSet(yardView, load.positionAt(act.now), (tables) =>
      medianRecentLoad(tables, command.material, unit),
    );
    return {
      ...loadIntakeContext(command, load, act),
      usual,
      firstEntryAt: command.isOpeningStock
        ? await load.closedSet(yardView, load.positionAt(act.now), readFirstEntryTime)
        : undefined,
      isBringerKnown: await wasEverMember(command.broughtBy, load),
      lots: (into === undefined ? [act.newId()] : [act.newId(), into]).map((lot) => load(lotFold, lotStream(lot))),
      ...loadDestination(place, load),
    };
  },
}) {}

const tareStreams: StreamsOf<typeof tareDecider> = { stream: () => TARES_STREAM };

@CommandHandler(RecordTare)
export class RecordTareHandler extends DeciderHandler(tareDecider, RecordTare, tareStreams) {}

@CommandHandler(RemoveTare)
export class RemoveTareHandler extends DeciderHandler(tareDecider, RemoveTare, tareStreams) {}

const openMatterStreams: StreamsOf<typeof openMatterDecider> = {
  stream: (command, act) => matterStream('matter' in command ? command.matter : act.newId()),
  context: (command, load) => ({
    material: 'material' in command ? load(material, materialStream(command.material)) : material.initial,
  }),
};

@CommandHandler(OpenMatter)
export class OpenMatterHandler extends DeciderHandler(openMatterDecider, OpenMatter, openMatterStreams) {}

@CommandHandler(ResolveMatter)
export class ResolveMatterHandler extends DeciderHandler(openMatterDecider, ResolveMatter, openMatterStreams) {}
