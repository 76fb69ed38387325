// Editing, withdrawing, hiding and restoring a comment.
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import {
  AppealHiding,
  DecideAppeal,
  EditComment,
  HideComment,
  WithdrawComment,
} from '#governance/deliberation/comment.commands.ts';
import { HIDDEN_COMMENT_STATES } from '#governance/deliberation/comment.ts';
import { findCommentWithHistory } from '#governance/deliberation/comments.queries.ts';
import { commentsView } from '#governance/deliberation/comments.view.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';

/**
 * Loads the comment named in the URL. Hidden text is left out: only the comment's own page shows it, because that page
 * records who reads it.
 */
async function loadComment(visit: Visit) {
  const { title, href, row } = await loadProposalSubject(visit);
  const id = visit.params['comment'] ?? '';
  const tables = await visit.read(commentsView);
  const read = { asked: tables, now: tables, viewer: visit.viewer, secrets: visit };
  const comment = findCommentWithHistory(read, row.key, id, { limit: 1 }) ?? notFound('comment', id);
  const { state, text } = comment;
  const shown = state === 'withdrawn' || HIDDEN_COMMENT_STATES.includes(state) ? null : text;
  return { title, href: `${href}#c-${id}`, text: shown, isForMembers: comment.shown !== 'public' };
}

async function loadCommentWithQuote(visit: Visit) {
  const comment = await loadComment(visit);
  const quote = comment.text !== null && visit.words.people.said({ text: comment.text });
  return { ...comment, details: quote && <UserText class="quote">{quote}</UserText> };
}

const COMMENT_PATH = 'proposals/:proposal/comments/:comment';

const appealDecisionForm = (decision: 'restore' | 'uphold') =>
  commandForm(DecideAppeal, {
    path: `${COMMENT_PATH}/appeal-decision/${decision}`,
    subject: loadComment,
    hidden: () => ({ restore: decision === 'restore' }),
    text: (words) => words.decisions.moderation[decision],
    sample: () => ({ reason: '-' }),
  });

export const commentForms = [
  commandForm(EditComment, {
    path: `${COMMENT_PATH}/edit`,
    subject: loadComment,
    text: (words) => words.decisions.moderation.edit,
    saved: ({ text }) => ({ text: text ?? '' }),
    sample: () => ({ text: '-' }),
  }),
  commandForm(WithdrawComment, {
    path: `${COMMENT_PATH}/withdrawal`,
    subject: loadCommentWithQuote,
    text: (words) => words.decisions.moderation.withdraw,
  }),
  commandForm(HideComment, {
    path: `${COMMENT_PATH}/hiding`,
    subject: loadCommentWithQuote,
    text: (words) => words.decisions.moderation.hide,
    sample: () => ({ reason: '-' }),
  }),
  commandForm(AppealHiding, {
    path: `${COMMENT_PATH}/appeal`,
    subject: loadComment,
    text: (words) => words.decisions.moderation.appeal,
    sample: () => ({ statement: '-' }),
  }),
  appealDecisionForm('restore'),
  appealDecisionForm('uphold'),
];
