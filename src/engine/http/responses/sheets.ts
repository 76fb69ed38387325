// Exports a list as a spreadsheet, with all its pages.
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { encodeFileName } from '#kernel';
import type { Answer } from './answer.ts';
import type { Schema } from '../openapi/api-schemas.ts';
import { edgeRejections } from '../problems/rejections.ts';
import { XLSX } from '../requests/extension.ts';
import { NEGOTIATED_BY } from '../requests/representation.ts';

type Row = Readonly<Record<string, unknown>>;

interface PageOfRows {
  readonly rows: readonly Row[];
  readonly next?: string;
}

export type SheetFormat = 'csv' | 'xlsx';

export interface WholeList {
  /** The route's path: `/facilities/:facility/runs`. */
  readonly route: string;
  readonly rows: readonly Row[];
  /** The schema of one row. It supplies the headings when the list is empty. */
  readonly schema: Schema | undefined;
  /** The route's own response, for a workbook that has more than the rows. */
  readonly answer: Answer;
}

export interface SheetFile {
  /** The file name without its extension. Defaults to the last segment of the URL. */
  readonly name?: string;
  readonly content: string | Buffer;
}

export function requestedSheetFormat({ headers: { accept = '' }, method }: FastifyRequest): SheetFormat | undefined {
  if (method !== 'GET') return undefined;
  if (accept.startsWith(XLSX)) return 'xlsx';
  return accept.startsWith('text/csv') ? 'csv' : undefined;
}

const isPage = (body: unknown): body is PageOfRows =>
  Array.isArray((body as { readonly rows?: unknown } | undefined)?.rows);

const MAX_ROWS = 100_000;
const PAGE = 500;

/**
 * Fetches all pages of a list as of one position, or returns undefined if the response is not a list. It calls the same
 * route with the caller's credentials, so an export shows no more than paging would.
 */
export function fetchAllRows(
  server: FastifyInstance,
  request: FastifyRequest,
  { body, position }: Answer,
): Promise<readonly Row[]> | undefined {
  return isPage(body) ? fetchRemainingPages(server, request, body, position) : undefined;
}

async function fetchRemainingPages(
  server: FastifyInstance,
  { url, headers, query }: FastifyRequest,
  first: PageOfRows,
  position: number,
): Promise<readonly Row[]> {
  const rows = [...first.rows];
  const path = url.replace(/\?.*/s, '');
  for (let { next } = first; next !== undefined;) {
    const asked = new URLSearchParams({
      asOf: String(position),
      ...(query as Record<string, string>),
      limit: String(PAGE),
      cursor: next,
    });
    const { authorization, cookie } = headers;
    const answer = await server.inject({
      url: `${path}?${asked.toString()}`,
      headers: {
        accept: 'application/json',
        ...(authorization ? { authorization } : {}),
        ...(cookie ? { cookie } : {}),
      },
    });
    const page = answer.json<PageOfRows>();
    if (!isPage(page)) throw edgeRejections.Unavailable({ why: 'list' });
    if (rows.push(...page.rows) > MAX_ROWS) throw edgeRejections.TooManyRows({ most: MAX_ROWS });
    next = page.next;
  }
  return rows;
}

/** Sets the download headers and returns the body to send. */
export function prepareSheetDownload(
  request: FastifyRequest,
  reply: FastifyReply,
  format: SheetFormat,
  file: SheetFile,
): SheetFile['content'] {
  const name = request.url.replace(/\?.*/s, '').split('/').filter(Boolean).at(-1) ?? 'list';
  const forPeople = file.name === undefined ? '' : `; filename*=UTF-8''${encodeFileName(file.name)}.${format}`;
  void reply
    .headers({
      'content-type': format === 'csv' ? 'text/csv; charset=utf-8' : XLSX,
      'content-disposition': `attachment; filename="${name.replace(/[^\w-]/g, '')}.${format}"${forPeople}`,
      'cache-control': 'no-store',
      vary: NEGOTIATED_BY,
    })
    .serializer((written: string) => written);
  return file.content;
}
