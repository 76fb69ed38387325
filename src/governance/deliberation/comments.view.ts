// The view of comments on proposals, with every version. Texts stay encrypted, as in the log.
import { instantOf, type Recorded } from '#kernel';
import { temporal, view, oneOf, type RowsOf } from '#runtime';
import type { CommentEvent, CommentState } from './comment.ts';
import type { Shown } from '../proposal-state/proposal.events.ts';

const tables = {
  /** Keyed by CommentId. */
  comment: temporal(
    {
      proposal: 'text',
      author: 'text',
      replyTo: 'text?',
      shown: oneOf<Shown>(),
      state: oneOf<CommentState>(),
      /** The current text, encrypted. */
      text: 'text',
      /** How many versions of the text there have been. */
      texts: 'integer',
      madeAt: 'instant',
      editedAt: 'instant?',
      hiddenBy: 'text?',
      hiddenAt: 'instant?',
      /** Why it was hidden. */
      reason: 'text?',
      /** The author's appeal against the comment being hidden. Encrypted. */
      appeal: 'text?',
      decidedBy: 'text?',
      decidedAt: 'instant?',
      decisionReason: 'text?',
    },
    [['proposal'], ['state'], ['author'], ['replyTo']],
  ),
  /** Every version, keyed by `<CommentId>.<n>` and counted from 1. */
  commentText: temporal({ comment: 'text', text: 'text', writtenAt: 'instant' }, [['comment']]),
};

type Rows = RowsOf<typeof tables>;

function addVersion(rows: Rows, comment: string, number: number, text: string, time: number): void {
  rows.commentText.open(`${comment}.${number}`, { comment, text, writtenAt: instantOf(time) });
}

const NOT_MODERATED = {
  hiddenBy: null,
  hiddenAt: null,
  reason: null,
  appeal: null,
  decidedBy: null,
  decidedAt: null,
  decisionReason: null,
};

const projectAppealDecision =
  (state: CommentState) =>
  ({ data, time }: Recorded<Extract<CommentEvent, { type: 'HidingUpheld' | 'CommentRestored' }>>, rows: Rows) =>
    rows.comment.change(data.comment, {
      state,
      decidedBy: data.by,
      decidedAt: instantOf(time),
      decisionReason: data.reason,
    });

export const commentsView = view<CommentEvent>()({
  name: 'comments',
  version: 2,
  tables,
  project: {
    CommentMade({ data: { comment, proposal, author, shown, text, replyTo = null }, time }, rows) {
      rows.comment.open(comment, {
        proposal,
        author,
        replyTo,
        shown,
        state: 'shown',
        text,
        texts: 1,
        madeAt: instantOf(time),
        editedAt: null,
        ...NOT_MODERATED,
      });
      addVersion(rows, comment, 1, text, time);
    },
    CommentEdited({ data: { comment, text }, time }, rows) {
      const texts = rows.comment.require(comment).texts + 1;
      rows.comment.change(comment, { state: 'shown', text, texts, editedAt: instantOf(time) });
      addVersion(rows, comment, texts, text, time);
    },
    CommentWithdrawn: ({ data }, rows) => rows.comment.change(data.comment, { state: 'withdrawn' }),
    CommentHidden: ({ data: { comment, by, reason }, time }, rows) =>
      rows.comment.change(comment, {
        state: 'hidden',
        ...NOT_MODERATED,
        hiddenBy: by,
        hiddenAt: instantOf(time),
        reason,
      }),
    HidingAppealed: ({ data }, rows) =>
      rows.comment.change(data.comment, { state: 'appealed', appeal: data.statement }),
    HidingUpheld: projectAppealDecision('upheld'),
    CommentRestored: projectAppealDecision('restored'),
  },
});
