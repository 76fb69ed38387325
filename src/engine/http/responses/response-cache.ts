// Caches the responses of routes that thousands of visitors read at once. Each response is computed at most once a
// second, and cache hits bypass Nest.
import { hash } from 'node:crypto';
import { RouteConfig } from '@nestjs/platform-fastify';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { isCrowdRequest } from '../auth/crowd.ts';
import { asksForPage } from '../requests/representation.ts';
import { acceptsBrotli } from './compression.ts';
import { ALLOWED_ORIGIN } from './cross-origin.ts';
import { matchesIfNoneMatch } from './responses.ts';
import { requestedSheetFormat } from './sheets.ts';

/** An extra cache key from the request, such as its language. It must have few possible values. */
type Variant = (request: FastifyRequest) => string;

const SHARED = 'shared';

/** Caches a `@ForCrowds()` route's text response for one second. */
export const Shared = (variant: Variant = () => ''): MethodDecorator => RouteConfig({ [SHARED]: variant });

/** How long a response is cached, in ms. */
const LIFETIME = 1_000;
/** The most cached responses per route. */
const MAX_COPIES = 200;

/** Matches a URL whose query holds only tracking parameters from social networks and newsletters. */
const TRACKING = /^([^?]*)\?(?:(?:utm_\w+|[a-z]+clid|igsh(?:id)?|mibextid|mc_[ce]id)(?:=[^&]*)?(?:&|$))+$/;

interface CachedResponse {
  /** The ETag. Pages have none. */
  readonly tag: string | undefined;
  readonly headers: ReturnType<FastifyReply['getHeaders']>;
  readonly body: Buffer;
}

interface Entry {
  readonly begunAt: number;
  /** Resolves to undefined if the request that was computing the response failed. */
  readonly copy: Promise<CachedResponse | undefined>;
}

function sendCached({ tag, headers, body }: CachedResponse, request: FastifyRequest, reply: FastifyReply): void {
  void reply.headers(headers);
  void (tag !== undefined && matchesIfNoneMatch(request, tag) ? reply.code(304).send() : reply.send(body));
}

class ResponseCache {
  private readonly entries = new Map<string, Entry>();
  private readonly makers = new WeakMap<FastifyRequest, (copy: CachedResponse | undefined) => void>();
  private readonly variant: Variant;

  constructor(variant: Variant) {
    this.variant = variant;
  }

  /**
   * Only the first request runs the route. Later ones wait for its response, so even a slow response is computed once.
   */
  serve(request: FastifyRequest, reply: FastifyReply, goOn: () => void): void {
    const untracked = TRACKING.exec(request.url)?.[1];
    if (untracked !== undefined && asksForPage(request)) return void reply.redirect(untracked);
    if (!isCrowdRequest(request)) return goOn();
    const kind = [asksForPage(request), requestedSheetFormat(request), acceptsBrotli(request), this.variant(request)];
    // A copy keeps its headers, which name the origin that may read it.
    const key = `${request.url} ${kind.join()} ${String(reply.getHeader(ALLOWED_ORIGIN))}`;
    const entry = this.entries.get(key);
    if (entry && performance.now() - entry.begunAt < LIFETIME)
      return void entry.copy.then((copy) => (copy ? sendCached(copy, request, reply) : goOn()));
    const { promise: copy, resolve } = Promise.withResolvers<CachedResponse | undefined>();
    this.entries.delete(key);
    if (this.entries.size >= MAX_COPIES) this.entries.delete(this.entries.keys().next().value as string);
    this.entries.set(key, { begunAt: performance.now(), copy });
    this.makers.set(request, resolve);
    reply.raw.once('close', () => resolve(undefined));
    goOn();
  }

  /**
   * Caches the response if this request is the one that others are waiting for.
   * @returns the payload to send
   */
  storeResponse(request: FastifyRequest, reply: FastifyReply, payload: unknown): unknown {
    const made = this.makers.get(request);
    if (!made) return payload;
    if (reply.statusCode !== 200 || !(typeof payload === 'string' || Buffer.isBuffer(payload))) {
      made(undefined);
      return payload;
    }
    // Use a hash of the body as the ETag, not the log position. The position changes with every ballot even if the
    // response stays the same. And the response can change with time alone, when a delay expires.
    const tag = asksForPage(request) ? undefined : `"${hash('sha256', payload, 'base64url').slice(0, 16)}"`;
    if (tag !== undefined) void reply.header('etag', tag);
    made({ tag, headers: reply.getHeaders(), body: Buffer.from(payload) });
    if (tag === undefined || !matchesIfNoneMatch(request, tag)) return payload;
    void reply.code(304);
    return null;
  }
}

/** Installs the cache. A route's own hooks run last, so responses are cached after compression. */
export function installResponseCache(server: FastifyInstance): void {
  server.addHook('onRoute', (route) => {
    const variant = (route.config as { readonly [SHARED]?: Variant } | undefined)?.[SHARED];
    if (!variant || route.method !== 'GET') return;
    const copies = new ResponseCache(variant);
    route.onRequest = (request, reply, done) => copies.serve(request, reply, done);
    route.onSend = (request, reply, payload, done) => done(null, copies.storeResponse(request, reply, payload));
  });
}
