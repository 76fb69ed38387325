import type { Page } from '#runtime';
import type { Visit } from '../visit.ts';
import { buttonClass } from './button-link.tsx';

interface Props {
  readonly visit: Visit;
  /** The cursor for the next page. Null or undefined on the last page, where no link is shown. */
  readonly next: string | number | null | undefined;
  /** The list's path, if it may differ from the current one. */
  readonly path?: string;
  /** Filters to carry over to the next page. */
  readonly query?: Readonly<Record<string, string | number | undefined>>;
  /** The query parameter that takes the cursor. */
  readonly param?: string;
  /** The id of the element to scroll to. */
  readonly anchor?: string;
  readonly label?: string;
  readonly rel?: 'next';
  /** Draws the link as a button. */
  readonly button?: boolean;
  /** Leaves out the paragraph around the link. */
  readonly inline?: boolean;
  /** The CSS class of the paragraph around the link. */
  readonly class?: string;
}

function nextPageUrl({ visit, next, path = visit.path, query, param = 'cursor', anchor }: Props): string {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries({ ...query, [param]: next }))
    if (value !== undefined) search.set(name, String(value));
  // Remove `asOf`, because `visit.to` adds it again if the reader is viewing a past time.
  search.delete('asOf');
  const address = visit.to(`${path}?${search.toString()}`);
  return anchor === undefined ? address : `${address}#${anchor}`;
}

/** The link to a list's next page. */
export function Pager(props: Props) {
  const { visit, next, label = visit.words.readable.next, rel, button, inline } = props;
  if (next === undefined || next === null) return null;
  const link = (
    <a class={button ? buttonClass({ variant: 'secondary' }) : undefined} rel={rel} href={nextPageUrl(props)}>
      {label}
    </a>
  );
  return inline ? link : <p class={props.class}>{link}</p>;
}

/** Returns the page of an in-memory list that the request's `cursor` points to. */
export function paginate<R>({ query }: Pick<Visit, 'query'>, rows: readonly R[], size: number): Page<R> {
  const start = Math.max(0, Math.trunc(Number(query['cursor'])) || 0);
  return { rows: rows.slice(start, start + size), ...(start + size < rows.length && { next: String(start + size) }) };
}
