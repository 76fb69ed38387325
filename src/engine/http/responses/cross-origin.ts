// Lets pages on other origins read the API (CORS), with a bearer token or none. They can never send a command or use a
// cookie.
import type { FastifyInstance } from 'fastify';
import { POSITION_HEADER, UNKNOWN_TYPES_HEADER } from './responses.ts';
import { STALE_HEADER } from './staleness.ts';

export const ALLOWED_ORIGIN = 'access-control-allow-origin';

const READABLE = {
  'access-control-expose-headers': `etag, ${POSITION_HEADER}, ${STALE_HEADER}, ${UNKNOWN_TYPES_HEADER}, link, retry-after, content-disposition`,
  'cross-origin-resource-policy': 'cross-origin',
};

const PREFLIGHT = {
  'access-control-allow-methods': 'GET, HEAD',
  'access-control-allow-headers': 'authorization, if-none-match, last-event-id',
  'access-control-max-age': '7200',
};

const isRead = (method: string | undefined): boolean => method === 'GET' || method === 'HEAD';

/** Install after the security headers, because it overrides their resource policy. */
export function allowCrossOriginReads(server: FastifyInstance, origins: readonly string[]): void {
  server.addHook('onRequest', ({ method, headers }, reply, done) => {
    const { origin } = headers;
    const isPreflight = method === 'OPTIONS';
    // Browsers allow POST after any successful preflight, whichever methods it lists. So only a read's may succeed.
    const intended = isPreflight ? headers['access-control-request-method'] : method;
    if (origin === undefined || !origins.includes(origin) || !isRead(intended)) return done();
    void reply.header(ALLOWED_ORIGIN, origin);
    if (isPreflight) return void reply.code(204).headers(PREFLIGHT).send();
    delete headers.cookie;
    void reply.headers(READABLE);
    done();
  });
  // Routes set their own Vary header, so this adds to it afterwards.
  server.addHook('onSend', (_request, reply, payload, done) => {
    const vary = reply.getHeader('vary')?.toString();
    if (!vary?.includes('origin')) void reply.header('vary', vary ? `${vary}, origin` : 'origin');
    done(null, payload);
  });
}
