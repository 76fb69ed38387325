// Command handlers for splitting, merging, moving and writing off lots, and for finds and recoveries.
import type { Act } from '#kernel';
import { handles, type CommandBinding } from '#runtime';
import { loadIntake } from '../lots/intake.ts';
import { lotStream } from '../lots/lot.events.ts';
import { lotFold } from '../lots/lot.ts';
import { loadMovement } from '../movements/in-hand.ts';
import { movementStream } from '../movements/movement.events.ts';
import { custodyRejections } from '../rejections.ts';
import { loadDestination } from './destination.ts';
import { finding, missingFold } from './find.ts';
import { merging, moving, partId, splitting } from './heap.ts';
import { MergeLots, MoveLot, RecordFind, RecoverTaken, SplitLot, WriteOff } from './heaps.commands.ts';
import { writingOff } from './write-off.ts';

const stream = (_: object, act: Act): string => movementStream(act.newId());

export const heapBindings: readonly CommandBinding[] = [
  handles(splitting, [SplitLot], {
    stream,
    context: ({ lot, parts }, load, act) =>
      loadMovement([lot, ...parts.map((_, index) => partId(act, index))], load, act),
  }),
  handles(merging, [MergeLots], {
    stream,
    context: ({ lot, lots }, load, act) => loadMovement([lot, ...lots], load, act),
  }),
  handles(writingOff, [WriteOff], {
    stream,
    context: ({ lot }, load, act) => loadMovement([lot, partId(act)], load, act),
  }),
  handles(moving, [MoveLot], {
    stream,
    context: ({ lot, place }, load, act) => ({ ...loadMovement([lot], load, act), ...loadDestination(place, load) }),
  }),
  handles(finding, [RecordFind, RecoverTaken], {
    stream,
    context({ lot: id }, load, act) {
      const lot = load(lotFold, lotStream(id));
      if (lot.status === 'absent') throw custodyRejections.NoSuchLot({ lot: id });
      return {
        ...loadMovement([id], load, act),
        intake: loadIntake(lot, load, act),
        missing: load(missingFold, lotStream(id)),
      };
    },
  }),
];
