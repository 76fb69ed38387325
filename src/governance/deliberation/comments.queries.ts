// Queries for comments. Access depends on a comment's current state, even when reading the past, so a historical query
// cannot reveal a comment that was later hidden, withdrawn or edited.
import { mayReadWithdrawn, maySee, type Audience, type Instant, type Viewer } from '#kernel';
import {
  mapPage,
  readVisiblePage,
  toPageOptions,
  type Page,
  type Read,
  type ReaderOf,
  type RequestedPage,
  type Secrets,
} from '#runtime';
import { HIDDEN_COMMENT_STATES, type CommentState } from './comment.ts';
import { commentsView } from './comments.view.ts';

type T = typeof commentsView.tables;
export type CommentTables = ReaderOf<T>;
type CommentRow = Read<T['comment']['columns']>;
type CommentTextRow = Read<T['commentText']['columns']>;

/** A comment with its texts decrypted. A text is null if the viewer may not read it or its key was destroyed. */
export type CommentShown = Omit<CommentRow, 'text' | 'appeal'> & {
  readonly text: string | null;
  readonly appeal: string | null;
};
type CommentTextShown = Omit<CommentTextRow, 'text'> & { readonly text: string | null };
export type CommentPage = CommentShown & { readonly history: Page<CommentTextShown> };

export interface CommentsRead {
  /** The tables as of the requested position. */
  readonly asked: CommentTables;
  /** The tables as they are now. */
  readonly now: CommentTables;
  readonly viewer: Viewer;
  readonly secrets: Pick<Secrets, 'open'>;
}

/** How many comments a proposal's page shows at once. */
export const COMMENTS_PER_PAGE = 100;

const audienceOf = ({ shown }: CommentRow): readonly Audience[] => [shown];

/**
 * Who may read a hidden comment or an appeal: the author and stewards. Auditors are not listed because they can read
 * everything.
 */
const restrictedAudienceOf = (row: CommentRow): readonly Audience[] => [{ role: 'steward' }, { person: row.author }];

const currentCommentState = ({ now }: CommentsRead, row: Pick<CommentRow, 'key' | 'state'>): CommentState =>
  (now.comment.get(row.key) ?? row).state;

function mayReadText(read: CommentsRead, row: CommentRow): boolean {
  const { viewer } = read;
  const state = currentCommentState(read, row);
  if (state === 'withdrawn') return maySee(viewer, []);
  return HIDDEN_COMMENT_STATES.includes(state) ? maySee(viewer, restrictedAudienceOf(row)) : true;
}

/** The comment with the version of its text that the viewer may read. */
function withReadableVersion({ now, viewer }: CommentsRead, row: CommentRow): CommentRow {
  const { text, texts, editedAt } = (!mayReadWithdrawn(viewer, [row.author]) && now.comment.get(row.key)) || row;
  return { ...row, text, texts, editedAt };
}

function decryptComment(read: CommentsRead, row: CommentRow): CommentShown {
  const { secrets, viewer } = read;
  const appeal =
    row.appeal !== null && maySee(viewer, restrictedAudienceOf(row)) ? (secrets.open(row.appeal) ?? null) : null;
  return { ...row, text: mayReadText(read, row) ? (secrets.open(row.text) ?? null) : null, appeal };
}

/** Lists a proposal's comments, oldest first. */
export function listComments(read: CommentsRead, proposal: string, page: RequestedPage): Page<CommentShown> {
  const visible = readVisiblePage(read.viewer, audienceOf, (later) =>
    read.asked.comment.list({ where: { proposal }, ...toPageOptions(page, later) }),
  );
  return mapPage(visible, (row) => decryptComment(read, withReadableVersion(read, row)));
}

/** Finds a comment with its versions, of which most people read only the present one. `page` says which page of versions to return. */
export function findCommentWithHistory(
  read: CommentsRead,
  proposal: string,
  comment: string,
  page: RequestedPage,
): CommentPage | undefined {
  const { asked, viewer, secrets } = read;
  const row = asked.comment.get(comment);
  if (!row || row.proposal !== proposal || !maySee(viewer, audienceOf(row))) return undefined;
  const shown = withReadableVersion(read, row);
  const mayRead = ({ key }: CommentTextRow): boolean =>
    mayReadText(read, row) && (key === `${comment}.${shown.texts}` || mayReadWithdrawn(viewer, [row.author]));
  const texts = asked.commentText.list({ where: { comment }, ...toPageOptions(page) });
  return {
    ...decryptComment(read, shown),
    history: mapPage(texts, (one) => ({ ...one, text: mayRead(one) ? (secrets.open(one.text) ?? null) : null })),
  };
}

/** The authors whose restricted text appears in these rows: an appeal, or a hidden or withdrawn comment. */
export const authorsOfRestrictedText = (read: CommentsRead, rows: readonly CommentShown[]): string[] =>
  rows
    .filter(
      (row) =>
        row.appeal !== null ||
        (row.text !== null && [...HIDDEN_COMMENT_STATES, 'withdrawn'].includes(currentCommentState(read, row))),
    )
    .map(({ author }) => author);

/** An appeal against hiding a comment, which a steward has yet to decide. */
export interface AwaitedAppeal {
  readonly proposal: string;
  readonly comment: string;
}

/** The appeals that a steward may decide. Skips comments that they wrote or hid, and proposals that involve them. */
export function listAppealsForSteward(
  { comment }: CommentTables,
  steward: string,
  isPartyTo: (proposal: string) => boolean,
  limit: number,
): AwaitedAppeal[] {
  const waiting: AwaitedAppeal[] = [];
  for (const { key, proposal, author, hiddenBy } of comment.scan({ state: 'appealed' })) {
    if (author === steward || hiddenBy === steward || isPartyTo(proposal)) continue;
    if (waiting.push({ proposal, comment: key }) === limit) break;
  }
  return waiting;
}

/** Whether a comment is neither withdrawn nor hidden. */
const isStandingComment = ({ state }: CommentRow): boolean => state === 'shown' || state === 'restored';

/** How far back to look for new comments. */
interface Lookback {
  readonly since: Instant;
  /** The most comments to read from any one list. */
  readonly limit: number;
}

/** The standing comments on a proposal or in a thread that the person has not answered, newest first. */
export function listUnanswered(
  { comment }: CommentTables,
  where: { readonly proposal: string } | { readonly replyTo: string },
  person: string,
  { since, limit }: Lookback,
): CommentRow[] {
  const isKnown = ({ author, madeAt }: CommentRow): boolean => author === person || madeAt <= since;
  // Most discussions are over, and their last comment shows it.
  if (comment.list({ where, order: 'newest', limit: 1 }).rows.every(isKnown)) return [];
  const { rows } = comment.list({ where, order: 'newest', limit });
  const known = rows.findIndex(isKnown);
  return rows.slice(0, known === -1 ? limit : known).filter(isStandingComment);
}

/**
 * The replies in each thread since the viewer last wrote in it, newest first. Pages file every reply under the thread's
 * first comment, so one that follows the viewer's own reply answers them too.
 */
export function listRepliesTo(tables: CommentTables, viewer: Viewer, lookback: Lookback): CommentRow[][] {
  const { person: author } = viewer;
  if (author === undefined) return [];
  const own = tables.comment
    .list({ where: { author }, order: 'newest', limit: lookback.limit })
    .rows.filter(isStandingComment);
  const threads = new Set(own.flatMap(({ key, replyTo }) => (replyTo === null ? [key] : [key, replyTo])));
  return [...threads].map((replyTo) =>
    listUnanswered(tables, { replyTo }, author, lookback).filter((reply) => maySee(viewer, audienceOf(reply))),
  );
}

export const countStandingComments = ({ comment }: CommentTables, proposal: string): number =>
  [...comment.scan({ proposal })].filter(isStandingComment).length;
