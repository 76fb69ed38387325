// Command handlers for splitting, merging, moving and writing off lots, and for finds and recoveries.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import type { StreamsOf } from '#runtime';
import { loadIntakeContext } from '../lots/intake.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { lotFold } from '../lot-state/lot.ts';
import { loadMovementContext } from '../movements/in-hand.ts';
import { movementStream } from '../lot-state/movement.events.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { loadDestination } from '../movements/destination.ts';
import { foundMaterialDecider, missingFold } from './find.ts';
import { mergeDecider, moveDecider, partId, splitDecider } from './heap.ts';
import { MergeLots, MoveLot, RecordFind, RecoverTaken, SplitLot, WriteOff } from './heaps.commands.ts';
import { writeOffDecider } from './write-off.ts';

const newMovementStream = (_: object, act: Act): string => movementStream(act.newId());

@CommandHandler(SplitLot)
export class SplitLotHandler extends DeciderHandler(splitDecider, SplitLot, {
  stream: newMovementStream,
  context: ({ lot, parts, occurredAt }, load, act) =>
    loadMovementContext([lot, ...parts.map((_, index) => partId(act, index))], load, act, occurredAt),
}) {}

@CommandHandler(MergeLots)
export class MergeLotsHandler extends DeciderHandler(mergeDecider, MergeLots, {
  stream: newMovementStream,
  context: ({ lot, lots, occurredAt }, load, act) => loadMovementContext([lot, ...lots], load, act, occurredAt),
}) {}

@CommandHandler(WriteOff)
export class WriteOffHandler extends DeciderHandler(writeOffDecider, WriteOff, {
  stream: newMovementStream,
  context: ({ lot, occurredAt }, load, act) => loadMovementContext([lot, partId(act)], load, act, occurredAt),
}) {}

@CommandHandler(MoveLot)
export class MoveLotHandler extends DeciderHandler(moveDecider, MoveLot, {
  stream: newMovementStream,
  context: ({ lot, place }, load, act) => ({
    ...loadMovementContext([lot], load, act),
    ...loadDestination(place, load),
  }),
}) {}

const foundMaterialStreams: StreamsOf<typeof foundMaterialDecider> = {
  stream: newMovementStream,
  context({ lot: id }, load, act) {
    const lot = load(lotFold, lotStream(id));
    if (lot.status === 'absent') throw custodyRejections.NoSuchLot({ lot: id });
    return {
      ...loadMovementContext([id], load, act),
      intake: loadIntakeContext(lot, load, act),
      missing: load(missingFold, lotStream(id)),
    };
  },
};

@CommandHandler(RecordFind)
export class RecordFindHandler extends DeciderHandler(foundMaterialDecider, RecordFind, foundMaterialStreams) {}

@CommandHandler(RecoverTaken)
export class RecoverTakenHandler extends DeciderHandler(foundMaterialDecider, RecoverTaken, foundMaterialStreams) {}
