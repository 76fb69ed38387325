// Editing, withdrawing, hiding and restoring a comment.
import { AppealHiding, DecideAppeal, EditComment, HideComment, WithdrawComment } from '../../commands/index.ts';
import { commentOn, commentsView, HIDDEN, type CommentState } from '#governance';
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { Written } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { theProposal } from '../../proposals/pages/subjects.ts';

/**
 * Loads the comment named in the URL. Hidden text is left out: only the comment's own page shows it, because that page
 * records who reads it.
 */
async function theComment(visit: Visit) {
  const { title, href, row } = await theProposal(visit);
  const id = visit.params['comment'] ?? '';
  const tables = await visit.read(commentsView);
  const read = { asked: tables, now: tables, viewer: visit.viewer, secrets: visit };
  const { state, text } = commentOn(read, row.key, id, { limit: 1 }) ?? notFound('comment', id);
  const shown = state === 'withdrawn' || HIDDEN.includes(state as CommentState) ? null : text;
  return { title, href: `${href}#c-${id}`, text: shown };
}

async function theCommentQuoted(visit: Visit) {
  const comment = await theComment(visit);
  return { ...comment, details: comment.text !== null && <Written class="quote">“{comment.text}”</Written> };
}

const COMMENT = 'proposals/:proposal/comments/:comment';

const appealDecision = (decision: 'restore' | 'uphold') =>
  commandForm(DecideAppeal, {
    path: `${COMMENT}/appeal-decision/${decision}`,
    section: 'decisions',
    subject: theComment,
    hidden: () => ({ restore: decision === 'restore' }),
    text: (words) => words.decisions.moderation[decision],
    sample: () => ({ reason: '-' }),
  });

export const commentForms = [
  commandForm(EditComment, {
    path: `${COMMENT}/edit`,
    section: 'decisions',
    subject: theComment,
    text: (words) => words.decisions.moderation.edit,
    saved: ({ text }) => ({ text: text ?? '' }),
    sample: () => ({ text: '-' }),
  }),
  commandForm(WithdrawComment, {
    path: `${COMMENT}/withdrawal`,
    section: 'decisions',
    subject: theCommentQuoted,
    text: (words) => words.decisions.moderation.withdraw,
  }),
  commandForm(HideComment, {
    path: `${COMMENT}/hiding`,
    section: 'decisions',
    subject: theCommentQuoted,
    text: (words) => words.decisions.moderation.hide,
    sample: () => ({ reason: '-' }),
  }),
  commandForm(AppealHiding, {
    path: `${COMMENT}/appeal`,
    section: 'decisions',
    subject: theComment,
    text: (words) => words.decisions.moderation.appeal,
    sample: () => ({ statement: '-' }),
  }),
  appealDecision('restore'),
  appealDecision('uphold'),
];
