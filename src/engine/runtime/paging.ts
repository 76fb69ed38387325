// Pages through a view's lists: from the request to the rows that the viewer may see.
import { maySee, type Audience, type Viewer } from '#kernel';
import type { Page } from './view.ts';
import { cursorRejections } from './views/cursor.ts';

/** How many pages with no visible rows to skip before returning an empty page. */
const MAX_SKIPPED_PAGES = 20;

/**
 * Returns the rows of a page that the viewer may see, which may be fewer than the limit. It skips pages with nothing
 * visible, but can still return an empty page with a `next` cursor.
 */
export function readVisiblePage<R>(
  viewer: Viewer,
  audienceOf: (row: R) => readonly Audience[],
  read: (after?: string) => Page<R>,
): Page<R> {
  let page = read();
  for (let passed = 0; ; passed += 1) {
    const rows = page.rows.filter((row) => maySee(viewer, audienceOf(row)));
    const { next } = page;
    if (rows.length > 0 || next === undefined || passed === MAX_SKIPPED_PAGES)
      return next === undefined ? { rows } : { rows, next };
    page = read(next);
  }
}

/** Like `readVisiblePage`, for rows that are keyed by the id of a proposal or a session. */
export const readPageOfDecisions = <R extends { readonly key: string }>(
  viewer: Viewer,
  read: (after?: string) => Page<R>,
): Page<R> => readVisiblePage(viewer, ({ key }) => [{ decision: key }], read);

export const mapPage = <R, S>({ rows, next }: Page<R>, show: (row: R) => S): Page<S> => ({
  rows: rows.map(show),
  ...(next === undefined ? {} : { next }),
});

/** The requested page of a list: a cursor and a row limit. */
export interface RequestedPage {
  readonly after?: string | undefined;
  readonly limit?: number | undefined;
}

/**
 * Converts a page request into a table reader's options. If `later` is given, it replaces the request's cursor.
 * `readVisiblePage` uses it to skip pages.
 */
export function toPageOptions(
  { after, limit }: RequestedPage,
  later = after,
): { readonly after?: string; readonly limit?: number } {
  return { ...(limit === undefined ? {} : { limit }), ...(later === undefined ? {} : { after: later }) };
}

/** Returns the first `limit` rows that match. Rows that do not match do not count towards the limit. */
export function takeMatching<R>(rows: Iterable<R>, limit: number, matches: (row: R) => boolean): R[] {
  const waiting: R[] = [];
  for (const row of rows) if (matches(row) && waiting.push(row) === limit) break;
  return waiting;
}

/** Converts a list's query string into a table reader's options: `cursor` becomes `after`. */
export const toListOptions = <F extends { readonly cursor?: string }>({
  cursor,
  ...rest
}: F): Omit<F, 'cursor'> & { readonly after?: string } => ({
  ...rest,
  ...(cursor === undefined ? {} : { after: cursor }),
});

/**
 * One page of a list that is in memory. Its cursor names its last row. If that row has left the list, nobody can tell
 * where to go on, so the cursor is refused.
 * @throws Rejection InvalidCursor
 */
export function slicePage<R>(
  all: readonly R[],
  cursorOf: (row: R) => string,
  { after, limit = Infinity }: RequestedPage,
): Page<R> {
  const start = after === undefined ? 0 : all.findIndex((row) => cursorOf(row) === after) + 1;
  if (after !== undefined && start === 0) throw cursorRejections.InvalidCursor();
  const rows = all.slice(start, start + limit);
  const last = rows.at(-1);
  return last !== undefined && start + limit < all.length ? { rows, next: cursorOf(last) } : { rows };
}
