// Command handlers for live pages.
import { CommandHandler } from '@nestjs/cqrs';
import { gatheringFold, gatheringStream } from '#defence/gatherings';
import { DeciderHandler } from '#http';
import { incidentFold, incidentStream } from '#defence/incidents';
import type { Act } from '#kernel';
import { obstacleToShowing, writingOf } from '../media/index.ts';
import type { Load } from '#runtime';
import { ChangeLivePage, EndLivePage, OpenLivePage, PostLiveLine, TakeDownLiveLine } from './live.commands.ts';
import { liveStream } from './live.events.ts';
import { editing, opening, posting } from './live.ts';

const stream = ({ page }: { readonly page: string }): string => liveStream(page);
const context = (_: object, load: Load, act: Act) => writingOf(load, act);

function isOccasionKnown({ occasion, page }: OpenLivePage, load: Load): boolean {
  const { status } =
    occasion === 'gathering' ? load(gatheringFold, gatheringStream(page)) : load(incidentFold, incidentStream(page));
  return status !== 'absent';
}

@CommandHandler(OpenLivePage)
export class OpenLivePageHandler extends DeciderHandler(opening, OpenLivePage, {
  stream,
  context: (command, load, act) => ({ ...writingOf(load, act), isOccasionKnown: isOccasionKnown(command, load) }),
}) {}

@CommandHandler(PostLiveLine)
export class PostLiveLineHandler extends DeciderHandler(posting, PostLiveLine, {
  stream,
  context: ({ medium }, load, act) => ({
    ...writingOf(load, act),
    obstacleToMedium: obstacleToShowing(medium === undefined ? [] : [medium], load),
  }),
}) {}

@CommandHandler(ChangeLivePage)
export class ChangeLivePageHandler extends DeciderHandler(editing, ChangeLivePage, { stream, context }) {}

@CommandHandler(EndLivePage)
export class EndLivePageHandler extends DeciderHandler(editing, EndLivePage, { stream, context }) {}

@CommandHandler(TakeDownLiveLine)
export class TakeDownLiveLineHandler extends DeciderHandler(editing, TakeDownLiveLine, { stream, context }) {}
