// The state of a documentary, and the deciders for publishing, changing, restating and withdrawing one.
import {
  accept,
  countSteps,
  decider,
  defined,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Rejection,
  type Day,
} from '#kernel';
import { dashboardRejections, isSamePeriod, MAX_YEARS } from '../dashboards/index.ts';
import { mediaRejections } from '../media/index.ts';
import type {
  ChangeDocumentary,
  PublishDocumentary,
  RestateDocumentary,
  WithdrawDocumentary,
} from './documentary.commands.ts';
import type { Contents, DocumentaryEvent, Period } from './documentary.events.ts';
import { documentaryRejections as rejections } from './rejections.ts';

interface Documentary {
  readonly isPublished: boolean;
  readonly contents?: Contents;
  /** Whether it reports the dashboard's figures for a period. */
  readonly hasFigures?: boolean;
}

const documentaryFold: Fold<DocumentaryEvent, Documentary> = {
  name: 'documentary',
  initial: { isPublished: false },
  evolve(state, { type, data }) {
    if (type === 'DocumentaryPublished' || type === 'DocumentaryChanged') {
      const hasFigures = data.period !== undefined && (data.countsByDay ?? state.hasFigures ?? false);
      return { isPublished: true, contents: data, hasFigures };
    }
    return type === 'DocumentaryWithdrawn' ? { isPublished: false } : ignoreUnknown(state, type);
  },
};

interface WriterContext extends Act {
  readonly mayWrite: boolean;
}

interface PublishContext extends WriterContext {
  /** The command's stories that are drafts, or were withdrawn. */
  readonly unpublished: readonly string[];
}

function checkDocumentary(
  { stories = [], from, to }: PublishDocumentary,
  context: PublishContext,
  before?: Contents,
): Rejection | undefined {
  if (!context.mayWrite) return mediaRejections.NotAChronicler();
  if (from === undefined ? to !== undefined : to === undefined || to < from) return rejections.PeriodUnclear();
  if (from && to && countSteps({ from, to }, 'year') > MAX_YEARS) return dashboardRejections.TooManyYears();
  if (stories.length === 0 && from === undefined) return rejections.DocumentaryEmpty();
  // A story that was withdrawn keeps its place, in case it is published again.
  return context.unpublished.every((story) => before?.stories.includes(story))
    ? undefined
    : rejections.ChapterNotPublished();
}

/** A change that keeps the period keeps the figures too, so mending a title never alters a published number. */
function toContents({ title, introduction, stories = [], from, to }: PublishDocumentary, before?: Period): Contents {
  const period = from && to ? { from, to } : undefined;
  const isNewPeriod = period !== undefined && !isSamePeriod(period, before);
  return {
    title,
    stories,
    ...defined({ introduction, period }),
    ...(isNewPeriod && { countsByDay: true, isGross: true, saysProposed: true }),
  };
}

export const publishDocumentaryDecider = decider<DocumentaryEvent, Documentary>()({
  ...documentaryFold,
  decide: {
    PublishDocumentary(command: PublishDocumentary, _, context: PublishContext): Decision<DocumentaryEvent> {
      const fault = checkDocumentary(command, context);
      if (fault) return refuse(fault);
      return accept({ type: 'DocumentaryPublished', data: { documentary: context.newId(), ...toContents(command) } });
    },

    ChangeDocumentary(
      command: ChangeDocumentary,
      { isPublished, contents },
      context: PublishContext,
    ): Decision<DocumentaryEvent> {
      const fault = isPublished ? checkDocumentary(command, context, contents) : rejections.NoSuchDocumentary();
      if (fault) return refuse(fault);
      return accept({
        type: 'DocumentaryChanged',
        data: { documentary: command.documentary, ...toContents(command, contents?.period) },
      });
    },
  },
});

export const restateDocumentaryDecider = decider<DocumentaryEvent, Documentary>()({
  ...documentaryFold,
  decide: {
    RestateDocumentary(
      { documentary }: RestateDocumentary,
      { contents, hasFigures }: Documentary,
      { mayWrite, today }: WriterContext & { readonly today: Day },
    ): Decision<DocumentaryEvent> {
      if (!contents) return refuse(rejections.NoSuchDocumentary());
      if (!mayWrite) return refuse(mediaRejections.NotAChronicler());
      if (!hasFigures || today <= (contents.period?.to ?? today)) return refuse(rejections.NothingToRestate());
      const data = {
        ...contents,
        documentary,
        countsByDay: true,
        isGross: true,
        saysProposed: true,
        isRestated: true,
      } as const;
      return accept({ type: 'DocumentaryChanged', data });
    },
  },
});

export const withdrawDocumentaryDecider = decider<DocumentaryEvent, Documentary>()({
  ...documentaryFold,
  decide: {
    WithdrawDocumentary(
      { documentary }: WithdrawDocumentary,
      state,
      { mayWrite }: WriterContext,
    ): Decision<DocumentaryEvent> {
      if (!state.isPublished) return refuse(rejections.NoSuchDocumentary());
      if (!mayWrite) return refuse(mediaRejections.NotAChronicler());
      return accept({ type: 'DocumentaryWithdrawn', data: { documentary } });
    },
  },
});
