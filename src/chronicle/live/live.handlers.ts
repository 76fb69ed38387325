import { CommandHandler } from '@nestjs/cqrs';
import { gatheringFold, gatheringStream } from '#defence/gatherings';
import { DeciderHandler } from '#http';
import { incidentFold, incidentStream } from '#defence/incidents';
import type { Act } from '#kernel';
import { whyCannotShowMedia, loadWritingRights } from '../media/index.ts';
import type { Load } from '#runtime';
import { ChangeLivePage, EndLivePage, OpenLivePage, PostLiveLine, TakeDownLiveLine } from './live.commands.ts';
import { liveStream } from './live.events.ts';
import { editLivePageDecider, openLivePageDecider, postLineDecider } from './live.ts';

const streamForCommand = ({ page }: { readonly page: string }): string => liveStream(page);
const loadWriterContext = (_: object, load: Load, act: Act) => loadWritingRights(load, act);

function isOccasionKnown({ occasion, page }: OpenLivePage, load: Load): boolean {
  const { status } =
    occasion === 'gathering' ? load(gatheringFold, gatheringStream(page)) : load(incidentFold, incidentStream(page));
  return status !== 'absent';
}

@CommandHandler(OpenLivePage)
export class OpenLivePageHandler extends DeciderHandler(openLivePageDecider, OpenLivePage, {
  stream: streamForCommand,
  context: (command, load, act) => ({
    ...loadWritingRights(load, act),
    isOccasionKnown: isOccasionKnown(command, load),
  }),
}) {}

@CommandHandler(PostLiveLine)
export class PostLiveLineHandler extends DeciderHandler(postLineDecider, PostLiveLine, {
  stream: streamForCommand,
  context: ({ medium }, load, act) => ({
    ...loadWritingRights(load, act),
    obstacleToMedium: whyCannotShowMedia(medium === undefined ? [] : [medium], load),
  }),
}) {}

@CommandHandler(ChangeLivePage)
export class ChangeLivePageHandler extends DeciderHandler(editLivePageDecider, ChangeLivePage, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(EndLivePage)
export class EndLivePageHandler extends DeciderHandler(editLivePageDecider, EndLivePage, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(TakeDownLiveLine)
export class TakeDownLiveLineHandler extends DeciderHandler(editLivePageDecider, TakeDownLiveLine, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}
