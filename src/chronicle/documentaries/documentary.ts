// The state of a documentary, and the deciders for publishing, changing and withdrawing one.
import { accept, decider, defined, refuse, type Act, type Decision, type Fold, type Rejection } from '#kernel';
import { mediaRejections } from '../media/index.ts';
import type { ChangeDocumentary, PublishDocumentary, WithdrawDocumentary } from './documentary.commands.ts';
import type { Contents, DocumentaryEvent } from './documentary.events.ts';
import { documentaryRejections as rejections } from './rejections.ts';

interface Documentary {
  readonly isPublished: boolean;
}

const documentaryFold: Fold<DocumentaryEvent, Documentary> = {
  name: 'documentary',
  initial: { isPublished: false },
  evolve: (_, { type }) => ({ isPublished: type !== 'DocumentaryWithdrawn' }),
};

interface Writer extends Act {
  readonly mayWrite: boolean;
}

interface Compiling extends Writer {
  /** Whether every story that the command names is published. */
  readonly areStoriesPublished: boolean;
}

function faultOf({ stories = [], from, to }: PublishDocumentary, context: Compiling): Rejection | undefined {
  if (!context.mayWrite) return mediaRejections.NotAChronicler();
  if (from === undefined ? to !== undefined : to === undefined || to < from) return rejections.PeriodUnclear();
  if (stories.length === 0 && from === undefined) return rejections.DocumentaryEmpty();
  return context.areStoriesPublished ? undefined : rejections.ChapterNotPublished();
}

const contentsIn = ({ title, introduction, stories = [], from, to }: PublishDocumentary): Contents => ({
  title,
  stories,
  ...defined({ introduction, period: from && to ? { from, to } : undefined }),
});

export const compiling = decider<DocumentaryEvent, Documentary>()({
  ...documentaryFold,
  decide: {
    PublishDocumentary(command: PublishDocumentary, _, context: Compiling): Decision<DocumentaryEvent> {
      const fault = faultOf(command, context);
      if (fault) return refuse(fault);
      return accept({ type: 'DocumentaryPublished', data: { documentary: context.newId(), ...contentsIn(command) } });
    },

    ChangeDocumentary(command: ChangeDocumentary, { isPublished }, context: Compiling): Decision<DocumentaryEvent> {
      const fault = isPublished ? faultOf(command, context) : rejections.NoSuchDocumentary();
      if (fault) return refuse(fault);
      return accept({ type: 'DocumentaryChanged', data: { documentary: command.documentary, ...contentsIn(command) } });
    },
  },
});

export const withdrawing = decider<DocumentaryEvent, Documentary>()({
  ...documentaryFold,
  decide: {
    WithdrawDocumentary({ documentary }: WithdrawDocumentary, state, { mayWrite }: Writer): Decision<DocumentaryEvent> {
      if (!state.isPublished) return refuse(rejections.NoSuchDocumentary());
      if (!mayWrite) return refuse(mediaRejections.NotAChronicler());
      return accept({ type: 'DocumentaryWithdrawn', data: { documentary } });
    },
  },
});
