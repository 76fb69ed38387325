// Turns routes' return values into responses, with position headers, ETags and 304s.
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { Answer, TimeDependentAnswer } from './answer.ts';
import { prepareHtmlReply, prepareRedirectReply, Html, SeeOther, type BrowserPages } from './pages.ts';
import { edgeRejections } from '../problems/rejections.ts';
import { hasSheetExtension } from '../requests/extension.ts';
import { asksForPage, NEGOTIATED_BY } from '../requests/representation.ts';
import type { Downloads } from './downloads.ts';
import { prepareSheetDownload, requestedSheetFormat, type SheetFormat, type WholeList } from './sheets.ts';
import { fetchWholeList, toPagedRows } from './whole-list.ts';
import { phoneOf } from '../auth/shared-phone.ts';

export const POSITION_HEADER = 'biolithic-position';
export const UNKNOWN_TYPES_HEADER = 'biolithic-unknown-types';

const etagOf = (position: number): string => `"${position}"`;

/** Whether If-None-Match is `*` or lists the tag, weak or strong (RFC 9110, 13.1.2). */
export const matchesIfNoneMatch = (
  { headers: { 'if-none-match': known = '' } }: FastifyRequest,
  tag: string,
): boolean => known.trim() === '*' || known.split(',').some((part) => part.trim().replace(/^W\//, '') === tag);

function unwrapAnswer(request: FastifyRequest, reply: FastifyReply, answer: Answer): unknown {
  const { position, body, mediaType } = answer;
  const tag = etagOf(position);
  reply
    .header('etag', tag)
    .header(POSITION_HEADER, String(position))
    .header('cache-control', 'private, no-cache')
    .header('vary', NEGOTIATED_BY);
  // A read of the past also depends on the viewer's current roles, which its ETag does not cover, so it never gets a
  // 304.
  const isPast = request.query['asOf'] !== undefined;
  if (matchesIfNoneMatch(request, tag) && !isPast && !(answer instanceof TimeDependentAnswer)) {
    reply.code(304);
    return undefined;
  }
  if (mediaType !== undefined) reply.header('content-type', mediaType).serializer((text: string) => text);
  return body;
}

/**
 * Installs the hook that turns routes' return values (`Html`, `SeeOther`, `Answer`) into responses, and adds the
 * position header to acknowledgements.
 * @param pages undefined without the web app
 */
export function installResponseHook(
  server: FastifyInstance,
  pages: BrowserPages | undefined,
  rowSchema: (route: string) => WholeList['schema'],
  downloads: Downloads,
): void {
  async function exportAsSheet(
    request: FastifyRequest,
    reply: FastifyReply,
    answer: Answer,
    format: SheetFormat,
    browsers: BrowserPages,
  ): Promise<unknown> {
    const route = request.routeOptions.url ?? '';
    const file = await downloads.make(reply, async (download) => {
      const rows = browsers.rowsIn(route, answer.body);
      const pages = rows ? toPagedRows(rows, download) : await fetchWholeList(request, answer, download);
      return pages && browsers.sheet(request, format, { route, pages, schema: rowSchema(route), answer });
    });
    if (file) return prepareSheetDownload(request, reply, format, file);
    if (format === 'xlsx' || hasSheetExtension(request.raw)) throw edgeRejections.NoSpreadsheet();
    // An Accept header for CSV is only a preference.
    return unwrapAnswer(request, reply, answer);
  }

  // Back shows a stored file without asking the server, so a shared phone stores none.
  server.addHook('onSend', (request, reply, payload, done) => {
    if (phoneOf(request)?.active && !String(reply.getHeader('cache-control')).includes('public'))
      reply.header('cache-control', 'no-store');
    done(null, payload);
  });

  server.addHook('preSerialization', (request, reply, payload: unknown, done) => {
    if (payload instanceof Html) return done(null, prepareHtmlReply(reply, payload));
    if (payload instanceof SeeOther) return done(null, prepareRedirectReply(reply, payload));
    if (payload instanceof Answer) {
      const format = requestedSheetFormat(request);
      if (format && pages)
        return void exportAsSheet(request, reply, payload, format, pages).then((file) => done(null, file), done);
      const shown =
        asksForPage(request) && payload.mediaType === undefined ? pages?.readable(request, payload) : undefined;
      if (!shown) return done(null, unwrapAnswer(request, reply, payload));
      return void shown.then((page) => done(null, prepareHtmlReply(reply, page)), done);
    }
    if (request.method !== 'GET' && typeof payload === 'object' && payload !== null && 'position' in payload) {
      reply.header(POSITION_HEADER, String(payload.position)).header('cache-control', 'no-store');
    }
    done(null, payload);
  });
}
