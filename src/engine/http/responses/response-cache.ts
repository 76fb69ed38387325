// Caches the responses of routes that thousands of visitors read at once. Each response is computed at most once a
// second, and cache hits bypass Nest.
import { hash } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { RouteConfig } from '@nestjs/platform-fastify';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { LRUCache } from 'lru-cache';
import { isCrowdRequest } from '../auth/crowd.ts';
import { asksForPage } from '../requests/representation.ts';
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
  private readonly entries = new LRUCache<string, Entry>({ max: MAX_COPIES });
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
    const kind = [
      asksForPage(request),
      requestedSheetFormat(request),
      request.headers['accept-encoding'],
      this.variant(request),
    ];
    // A copy keeps its headers, which name the origin that may read it.
    const key = `${request.url} ${kind.join()} ${String(reply.getHeader(ALLOWED_ORIGIN))}`;
    const entry = this.entries.get(key);
    if (entry && performance.now() - entry.begunAt < LIFETIME)
      return void entry.copy.then((copy) => (copy ? sendCached(copy, request, reply) : goOn()));
    const { promise: copy, resolve } = Promise.withResolvers<CachedResponse | undefined>();
    this.entries.set(key, { begunAt: performance.now(), copy });
    this.makers.set(request, resolve);
    reply.raw.once('close', () => resolve(undefined));
    goOn();
  }

  /**
   * Caches the response if this request is the one that others are waiting for.
   * @returns the payload to send
   */
  async storeResponse(request: FastifyRequest, reply: FastifyReply, sent: unknown): Promise<unknown> {
    const made = this.makers.get(request);
    if (!made) return sent;
    // A long response is compressed as a stream.
    const payload = sent instanceof Readable && reply.hasHeader('content-encoding') ? await buffer(sent) : sent;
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

/** Installs the cache. Its hooks come after those of compression, so it holds the compressed copy. */
export function installResponseCache(server: FastifyInstance): void {
  server.addHook('onRoute', (route) => {
    const variant = (route.config as { readonly [SHARED]?: Variant } | undefined)?.[SHARED];
    if (!variant || route.method !== 'GET') return;
    const copies = new ResponseCache(variant);
    route.onRequest = [route.onRequest ?? []]
      .flat()
      .concat((request, reply, done) => copies.serve(request, reply, done));
    route.onSend = [route.onSend ?? []]
      .flat()
      .concat(
        (request, reply, payload, done) =>
          void copies.storeResponse(request, reply, payload).then((sent) => done(null, sent), done),
      );
  });
}
