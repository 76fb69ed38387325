// The state of a live page, and the deciders for opening, posting on and editing one.
import {
  accept,
  after,
  decider,
  defined,
  instantOf,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Instant,
  type Recorded,
  type Rejection,
} from '#kernel';
import { mediaPlaced, mediaRejections, type MediaPlaced, type Writing } from '../media/index.ts';
import type { ChangeLivePage, EndLivePage, OpenLivePage, PostLiveLine, TakeDownLiveLine } from './live.commands.ts';
import type { LiveEvent } from './live.events.ts';
import { liveRejections as rejections } from './rejections.ts';

type Happening = LiveEvent | MediaPlaced;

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

function evolve(state: LivePage, { type, data, time }: Recorded<Happening>): LivePage {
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
    default:
      return state;
  }
}

const livePage: Fold<Happening, LivePage> = {
  name: 'live-page',
  initial: { status: 'absent', delayMinutes: 0, lines: [] },
  evolve,
};

type Reporting = Act & Writing;

interface Opening extends Reporting {
  readonly isOccasionKnown: boolean;
}

interface Posting extends Reporting {
  readonly obstacleToMedium: Rejection | undefined;
}

const pathOf = (page: string, line: string): string => `/live/${page}#${line}`;

/** A line's photo becomes public at the same moment as the line. */
const photoOf = (page: string, { line, at, medium }: Line, minutes: number): MediaPlaced[] =>
  medium === undefined ? [] : [mediaPlaced(pathOf(page, line), [medium], after(at, { minutes }))];

/** Reschedules the photos of recent lines, because a new delay applies to those lines too. */
function photosMoved(state: LivePage, { page, delayMinutes }: ChangeLivePage, now: Instant): MediaPlaced[] {
  if (delayMinutes === state.delayMinutes) return [];
  const minutes = Math.max(delayMinutes, state.delayMinutes);
  return state.lines
    .filter(({ at }) => after(at, { minutes }) > now)
    .flatMap((line) => photoOf(page, line, delayMinutes));
}

function obstacleToWriting({ status }: LivePage, { mayWrite }: Writing): Rejection | undefined {
  if (!mayWrite) return mediaRejections.NotAChronicler();
  if (status === 'absent') return rejections.NoSuchLivePage();
  return status === 'ended' ? rejections.LivePageHasEnded() : undefined;
}

export const opening = decider<Happening, LivePage>()({
  ...livePage,
  decide: {
    OpenLivePage(command: OpenLivePage, state, { mayWrite, isOccasionKnown, now }: Opening): Decision<Happening> {
      if (!mayWrite) return refuse(mediaRejections.NotAChronicler());
      if (!isOccasionKnown) return refuse(rejections.NothingToReportOn());
      if (state.status === 'on') return refuse(rejections.LivePageAlreadyOpen());
      const { page, occasion, sentence, delayMinutes } = command;
      return accept<Happening>(
        { type: 'LivePageOpened', data: { page, occasion, sentence, delayMinutes } },
        ...photosMoved(state, command, now),
      );
    },
  },
});

export const posting = decider<Happening, LivePage>()({
  ...livePage,
  decide: {
    PostLiveLine({ page, text, medium }: PostLiveLine, state, context: Posting): Decision<Happening> {
      const obstacle = obstacleToWriting(state, context) ?? context.obstacleToMedium;
      if (obstacle) return refuse(obstacle);
      if (text === undefined && medium === undefined) return refuse(rejections.EmptyLiveLine());
      if (medium !== undefined && !context.publicity.pictures) return refuse(mediaRejections.PicturesNotPublic());
      const line = context.newId();
      return accept<Happening>(
        { type: 'LiveLinePosted', data: { page, line, ...defined({ text, medium }) } },
        ...photoOf(page, { line, at: context.now, medium }, state.delayMinutes),
      );
    },
  },
});

export const editing = decider<Happening, LivePage>()({
  ...livePage,
  decide: {
    ChangeLivePage(command: ChangeLivePage, state, context: Reporting): Decision<Happening> {
      const obstacle = obstacleToWriting(state, context);
      if (obstacle) return refuse(obstacle);
      const { page, sentence, delayMinutes } = command;
      return accept<Happening>(
        { type: 'LivePageChanged', data: { page, sentence, delayMinutes } },
        ...photosMoved(state, command, context.now),
      );
    },

    EndLivePage({ page }: EndLivePage, state, context: Reporting): Decision<Happening> {
      const obstacle = obstacleToWriting(state, context);
      return obstacle ? refuse(obstacle) : accept({ type: 'LivePageEnded', data: { page } });
    },

    /** Allowed even after the page has ended. */
    TakeDownLiveLine({ page, line }: TakeDownLiveLine, state, { mayWrite, now }: Reporting): Decision<Happening> {
      if (!mayWrite) return refuse(mediaRejections.NotAChronicler());
      const up = state.lines.find((one) => one.line === line);
      if (!up) return refuse(rejections.NoSuchLiveLine());
      const photoRemoved = up.medium === undefined ? [] : [mediaPlaced(pathOf(page, line), [], now)];
      return accept<Happening>({ type: 'LiveLineTakenDown', data: { page, line } }, ...photoRemoved);
    },
  },
});
