// Reads all pages of a list, for a spreadsheet.
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { FastifyRequest } from 'fastify';
import type { Answer } from './answer.ts';
import type { Download } from './download-queue.ts';
import { edgeRejections } from '../problems/rejections.ts';

export type Row = Readonly<Record<string, unknown>>;

/** Rows that can be gone through any number of times. Other requests are answered between the pages. */
export type PagedRows = AsyncIterable<readonly Row[]>;

interface PageOfRows {
  readonly rows: readonly Row[];
  readonly next?: string;
}

const MAX_ROWS = 100_000;
const PAGE = 500;
/** A list with more JSON than this is large. That is about 5,000 rows. */
const MAX_SMALL_BYTES = 4 * 1024 * 1024;

/** Whether the body is a page of a list that goes on by cursor. Only those can be exported. */
export function isPageOfRows(body: unknown): body is PageOfRows {
  const { rows, next = '' } = (body ?? {}) as { readonly rows?: unknown; readonly next?: unknown };
  return Array.isArray(rows) && typeof next === 'string';
}

const parsePage = (json: Buffer): PageOfRows | undefined => {
  const body: unknown = JSON.parse(json.toString());
  return isPageOfRows(body) ? body : undefined;
};

/** All pages of a list. */
export interface ListPages extends PagedRows {
  /** The same rows, last first. */
  readonly reversed: PagedRows;
}

/** @param later further pages, as deflated JSON. As objects they would take twenty times the memory. */
export function toPagedRows(first: readonly Row[], { pause }: Download, later: readonly Buffer[] = []): ListPages {
  const readers = [
    ...Array.from({ length: Math.ceil(first.length / PAGE) }, (_, n) => () => first.slice(n * PAGE, (n + 1) * PAGE)),
    ...later.map((page) => () => parsePage(inflateRawSync(page))?.rows ?? []),
  ];
  async function* readPages(some: readonly (() => readonly Row[])[]) {
    for (const [index, read] of some.entries()) {
      if (index > 0) await pause();
      yield read();
    }
  }
  const backwards = readers.toReversed().map((read) => () => read().toReversed());
  return {
    [Symbol.asyncIterator]: () => readPages(readers),
    reversed: { [Symbol.asyncIterator]: () => readPages(backwards) },
  };
}

/**
 * Fetches all pages of a list as of one position, or returns undefined if the response is not a list. It calls the same
 * route with the caller's credentials, so an export shows no more than paging would.
 * @throws Rejection TooManyRows, TooManyDownloads
 */
export async function fetchWholeList(
  { server, url, query, headers: { authorization, cookie } }: FastifyRequest,
  { body: first, position }: Answer,
  download: Download,
): Promise<ListPages | undefined> {
  if (!isPageOfRows(first)) return undefined;
  const path = url.replace(/\?.*/s, '');
  const headers = { accept: 'application/json', ...(authorization && { authorization }), ...(cookie && { cookie }) };
  const later: Buffer[] = [];
  let rows = first.rows.length;
  let bytes = 0;
  for (let { next } = first; next !== undefined;) {
    if (bytes > MAX_SMALL_BYTES) await download.takeTurn();
    // An injected request never lets the event loop turn.
    await download.pause();
    const asked = new URLSearchParams({
      asOf: String(position),
      ...(query as Record<string, string>),
      limit: String(PAGE),
      cursor: next,
    });
    const { rawPayload } = await server.inject({ url: `${path}?${asked.toString()}`, headers });
    const page = parsePage(rawPayload);
    if (!page) throw edgeRejections.Unavailable({ why: 'list' });
    rows += page.rows.length;
    if (rows > MAX_ROWS) throw edgeRejections.TooManyRows({ most: MAX_ROWS });
    bytes += rawPayload.length;
    later.push(deflateRawSync(rawPayload, { level: 1 }));
    next = page.next;
  }
  return toPagedRows(first.rows, download, later);
}
