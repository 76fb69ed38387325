// Command handlers for loads, tares and open matters.
import { material, materialStream } from '#community';
import { handles, type CommandBinding } from '#runtime';
import { loadDestination } from '../heaps/destination.ts';
import { loadIntake } from '../lots/intake.ts';
import { lotStream } from '../lots/lot.events.ts';
import { lotFold } from '../lots/lot.ts';
import { usualLoad } from './improbable.ts';
import { OpenMatter, RecordTare, RemoveTare, ResolveMatter, TakeInLoad } from './intake.commands.ts';
import { loadsStream, loadIntakeDecider } from './load.ts';
import { openMatterDecider, matterStream } from './matter.ts';
import { tareDecider, TARES_STREAM } from './tares.ts';
import { yardView } from './yard.view.ts';

export const intakeBindings: readonly CommandBinding[] = [
  handles(loadIntakeDecider, [TakeInLoad], {
    // Loads for the same heap share a stream, so that they are queued instead of conflicting with each other.
    stream: ({ into }, act) => loadsStream(into ?? act.newId()),
    async context(command, load, act) {
      const {
        into,
        place,
        quantity: { unit },
      } = command;
      const usual = await load.closedSet(yardView, load.positionAt(act.now), (tables) =>
        usualLoad(tables, command.material, unit),
      );
      return {
        ...loadIntake(command, load, act),
        usual,
        lots: (into === undefined ? [act.newId()] : [act.newId(), into]).map((lot) => load(lotFold, lotStream(lot))),
        ...loadDestination(place, load),
      };
    },
  }),
  handles(tareDecider, [RecordTare, RemoveTare], { stream: () => TARES_STREAM }),
  handles(openMatterDecider, [OpenMatter, ResolveMatter], {
    stream: (command, act) => matterStream('matter' in command ? command.matter : act.newId()),
    context: (command, load) => ({
      material: 'material' in command ? load(material, materialStream(command.material)) : material.initial,
    }),
  }),
];
