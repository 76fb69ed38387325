// The state of a live page, and the deciders for opening, posting on and editing one.
import {
  accept,
  after,
  decider,
  defined,
  ignoreUnknown,
  instantOf,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Instant,
  type Recorded,
  type Rejection,
} from '#kernel';
import { buildMediaPlacedEvent, mediaRejections, type MediaPlaced, type WritingRights } from '../media/index.ts';
import type { ChangeLivePage, EndLivePage, OpenLivePage, PostLiveLine, TakeDownLiveLine } from './live.commands.ts';
import type { LiveEvent } from './live.events.ts';
import { liveRejections as rejections } from './rejections.ts';

type LivePageEvent = LiveEvent | MediaPlaced;

interface Line {
  readonly line: string;
  readonly at: Instant;
  readonly medium: string | undefined;
}

interface LivePage {
  readonly status: 'absent' | 'on' | 'ended';
  readonly delayMinutes: number;
  /** The lines that have not been taken down. */
  readonly lines: readonly Line[];
}

function evolve(state: LivePage, { type, data, time }: Recorded<LivePageEvent>): LivePage {
  switch (type) {
    case 'LivePageOpened':
    case 'LivePageChanged':
      return { ...state, status: 'on', delayMinutes: data.delayMinutes };
    case 'LivePageEnded':
      return { ...state, status: 'ended' };
    case 'LiveLinePosted':
      return { ...state, lines: [...state.lines, { line: data.line, at: instantOf(time), medium: data.medium }] };
    case 'LiveLineTakenDown':
      return { ...state, lines: state.lines.filter(({ line }) => line !== data.line) };
    case 'MediaPlaced':
      return state;
    default:
      return ignoreUnknown(state, type);
  }
}

const livePageFold: Fold<LivePageEvent, LivePage> = {
  name: 'live-page',
  initial: { status: 'absent', delayMinutes: 0, lines: [] },
  evolve,
};

type WriterContext = Act & WritingRights;

interface OpenContext extends WriterContext {
  readonly isOccasionKnown: boolean;
}

interface PostContext extends WriterContext {
  readonly obstacleToMedium: Rejection | undefined;
}

const linePath = (page: string, line: string): string => `/live/${page}#${line}`;

/** Schedules a line's photo to become public at the same moment as the line. */
const schedulePhoto = (page: string, { line, at, medium }: Line, minutes: number): MediaPlaced[] =>
  medium === undefined ? [] : [buildMediaPlacedEvent(linePath(page, line), [medium], after(at, { minutes }))];

/** Reschedules the photos of recent lines, because a new delay applies to those lines too. */
function reschedulePhotos(state: LivePage, { page, delayMinutes }: ChangeLivePage, now: Instant): MediaPlaced[] {
  if (delayMinutes === state.delayMinutes) return [];
  const minutes = Math.max(delayMinutes, state.delayMinutes);
  return state.lines
    .filter(({ at }) => after(at, { minutes }) > now)
    .flatMap((line) => schedulePhoto(page, line, delayMinutes));
}

function whyCannotWrite({ status }: LivePage, { mayWrite }: WritingRights): Rejection | undefined {
  if (!mayWrite) return mediaRejections.NotAChronicler();
  if (status === 'absent') return rejections.NoSuchLivePage();
  return status === 'ended' ? rejections.LivePageHasEnded() : undefined;
}

export const openLivePageDecider = decider<LivePageEvent, LivePage>()({
  ...livePageFold,
  decide: {
    OpenLivePage(
      command: OpenLivePage,
      state,
      { mayWrite, isOccasionKnown, now }: OpenContext,
    ): Decision<LivePageEvent> {
      if (!mayWrite) return refuse(mediaRejections.NotAChronicler());
      if (!isOccasionKnown) return refuse(rejections.NothingToReportOn());
      if (state.status === 'on') return refuse(rejections.LivePageAlreadyOpen());
      const { page, occasion, sentence, delayMinutes } = command;
      return accept<LivePageEvent>(
        { type: 'LivePageOpened', data: { page, occasion, sentence, delayMinutes } },
        ...reschedulePhotos(state, command, now),
      );
    },
  },
});

export const postLineDecider = decider<LivePageEvent, LivePage>()({
  ...livePageFold,
  decide: {
    PostLiveLine({ page, text, medium }: PostLiveLine, state, context: PostContext): Decision<LivePageEvent> {
      const obstacle = whyCannotWrite(state, context) ?? context.obstacleToMedium;
      if (obstacle) return refuse(obstacle);
      if (text === undefined && medium === undefined) return refuse(rejections.EmptyLiveLine());
      if (medium !== undefined && !context.publicity.pictures) return refuse(mediaRejections.PicturesNotPublic());
      const line = context.newId();
      return accept<LivePageEvent>(
        { type: 'LiveLinePosted', data: { page, line, ...defined({ text, medium }) } },
        ...schedulePhoto(page, { line, at: context.now, medium }, state.delayMinutes),
      );
    },
  },
});

export const editLivePageDecider = decider<LivePageEvent, LivePage>()({
  ...livePageFold,
  decide: {
    ChangeLivePage(command: ChangeLivePage, state, context: WriterContext): Decision<LivePageEvent> {
      const obstacle = whyCannotWrite(state, context);
      if (obstacle) return refuse(obstacle);
      const { page, sentence, delayMinutes } = command;
      return accept<LivePageEvent>(
        { type: 'LivePageChanged', data: { page, sentence, delayMinutes } },
        ...reschedulePhotos(state, command, context.now),
      );
    },

    EndLivePage({ page }: EndLivePage, state, context: WriterContext): Decision<LivePageEvent> {
      const obstacle = whyCannotWrite(state, context);
      return obstacle ? refuse(obstacle) : accept({ type: 'LivePageEnded', data: { page } });
    },

    /** Allowed even after the page has ended. */
    TakeDownLiveLine(
      { page, line }: TakeDownLiveLine,
      state,
      { mayWrite, now }: WriterContext,
    ): Decision<LivePageEvent> {
      if (!mayWrite) return refuse(mediaRejections.NotAChronicler());
      const up = state.lines.find((one) => one.line === line);
      if (!up) return refuse(rejections.NoSuchLiveLine());
      const photoRemoved = up.medium === undefined ? [] : [buildMediaPlacedEvent(linePath(page, line), [], now)];
      return accept<LivePageEvent>({ type: 'LiveLineTakenDown', data: { page, line } }, ...photoRemoved);
    },
  },
});
