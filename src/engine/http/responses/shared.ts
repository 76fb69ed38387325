// A crowd shares one copy of an answer. It is made at most once a second, and sent without entering Nest.
import { hash } from 'node:crypto';
import { RouteConfig } from '@nestjs/platform-fastify';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { isOneOfCrowd } from '../auth/crowd.ts';
import { asksForPage } from '../requests/representation.ts';
import { takesBrotli } from './compression.ts';
import { isKnownTo } from './responses.ts';
import { sheetAskedFor } from './sheets.ts';

/** Whatever else in a request changes the answer, such as its language. It must have few values. */
type Variant = (request: FastifyRequest) => string;

const SHARED = 'shared';

/** For a `@ForCrowds()` route whose answer is a text that may be a second old. */
export const Shared = (variant: Variant = () => ''): MethodDecorator => RouteConfig({ [SHARED]: variant });

/** In ms. */
const LIFETIME = 1_000;
/** Per route. */
const MOST_COPIES = 200;

/** A query with nothing but what social networks and newsletters add to a link. */
const TRACKING = /^([^?]*)\?(?:(?:utm_\w+|[a-z]+clid|igsh(?:id)?|mibextid|mc_[ce]id)(?:=[^&]*)?(?:&|$))+$/;

interface Copy {
  /** Names the body. Pages have none. */
  readonly tag: string | undefined;
  readonly headers: ReturnType<FastifyReply['getHeaders']>;
  readonly body: Buffer;
}

interface Entry {
  readonly begunAt: number;
  /** undefined if the request that was to make it failed. */
  readonly copy: Promise<Copy | undefined>;
}

function send({ tag, headers, body }: Copy, request: FastifyRequest, reply: FastifyReply): void {
  void reply.headers(headers);
  void (tag !== undefined && isKnownTo(request, tag) ? reply.code(304).send() : reply.send(body));
}

class Copies {
  private readonly entries = new Map<string, Entry>();
  private readonly makers = new WeakMap<FastifyRequest, (copy: Copy | undefined) => void>();
  private readonly variant: Variant;

  constructor(variant: Variant) {
    this.variant = variant;
  }

  /** The first request goes on to its route. Those that follow wait for its answer, so a slow one is still made only once. */
  serve(request: FastifyRequest, reply: FastifyReply, goOn: () => void): void {
    const untracked = TRACKING.exec(request.url)?.[1];
    if (untracked !== undefined && asksForPage(request)) return void reply.redirect(untracked);
    if (!isOneOfCrowd(request)) return goOn();
    const kind = [asksForPage(request), sheetAskedFor(request), takesBrotli(request), this.variant(request)];
    const key = `${request.url} ${kind.join()}`;
    const entry = this.entries.get(key);
    if (entry && performance.now() - entry.begunAt < LIFETIME)
      return void entry.copy.then((copy) => (copy ? send(copy, request, reply) : goOn()));
    const { promise: copy, resolve } = Promise.withResolvers<Copy | undefined>();
    this.entries.delete(key);
    if (this.entries.size >= MOST_COPIES) this.entries.delete(this.entries.keys().next().value as string);
    this.entries.set(key, { begunAt: performance.now(), copy });
    this.makers.set(request, resolve);
    reply.raw.once('close', () => resolve(undefined));
    goOn();
  }

  /** @returns what to send to this request */
  keep(request: FastifyRequest, reply: FastifyReply, payload: unknown): unknown {
    const made = this.makers.get(request);
    if (!made) return payload;
    if (reply.statusCode !== 200 || !(typeof payload === 'string' || Buffer.isBuffer(payload))) {
      made(undefined);
      return payload;
    }
    // A position would not do as the tag: it moves with every vote, and stands still while a delay runs out.
    const tag = asksForPage(request) ? undefined : `"${hash('sha256', payload, 'base64url').slice(0, 16)}"`;
    if (tag !== undefined) void reply.header('etag', tag);
    made({ tag, headers: reply.getHeaders(), body: Buffer.from(payload) });
    if (tag === undefined || !isKnownTo(request, tag)) return payload;
    void reply.code(304);
    return null;
  }
}

/** A route's own hooks run last, so a copy is already compressed. */
export function shareAnswers(server: FastifyInstance): void {
  server.addHook('onRoute', (route) => {
    const variant = (route.config as { readonly [SHARED]?: Variant } | undefined)?.[SHARED];
    if (!variant || route.method !== 'GET') return;
    const copies = new Copies(variant);
    route.onRequest = (request, reply, done) => copies.serve(request, reply, done);
    route.onSend = (request, reply, payload, done) => done(null, copies.keep(request, reply, payload));
  });
}
