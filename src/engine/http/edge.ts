// The HTTP server (the "edge"): sets up Nest on Fastify, listens, and shuts down cleanly.
import 'reflect-metadata';
import { randomBytes } from 'node:crypto';
import type { Server as HttpsServer } from 'node:https';
import type { Socket } from 'node:net';
import type { Abstract, DynamicModule, INestApplication, Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { LogController, type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify';
import { warnOfUntrustedProxy } from './requests/proxy-warning.ts';
import { serveAssets } from './responses/assets.ts';
import { installBodyParsers } from './requests/body.ts';
import { CALLER } from './auth/caller.ts';
import { watchCertificate, readCertificate, type CertificateFiles } from './operations/certificate.ts';
import { compressResponses } from './responses/compression.ts';
import { allowCrossOriginReads } from './responses/cross-origin.ts';
import { Downloads } from './responses/downloads.ts';
import { installEmbeds } from './responses/embeds.ts';
import { ApiDocsPages, serveDocsPages } from './openapi/docs-page.ts';
import { moveExtensionToAcceptHeader } from './requests/extension.ts';
import { installFormParsers } from './requests/form-body.ts';
import { logRequests, NestLogger, type Logger } from './operations/logger.ts';
import { BrowserPages } from './responses/pages.ts';
import { toProblem, PROBLEM_TYPE, sendProblem } from './problems/problem.ts';
import { createHintFinder, type Hints } from './problems/hints.ts';
import { ProblemFilter, type Routes } from './problems/problem-filter.ts';
import { setTimeline, type Timeline } from './requests/reading.ts';
import { rowSchemaOf } from './openapi/api-routes.ts';
import { edgeRejections } from './problems/rejections.ts';
import { lineUpPages } from './requests/page-line.ts';
import { representation } from './requests/representation.ts';
import { installResponseHook } from './responses/responses.ts';
import { installSecurityHeaders } from './responses/security-headers.ts';
import { installResponseCache } from './responses/response-cache.ts';
import { announceStaleness, type Staleness } from './responses/staleness.ts';
import { PHONE } from './auth/shared-phone.ts';
import { admitOnlyPlayer } from './requests/sole-writer.ts';
import type { ClockWatch } from '#runtime';
import { holdRequests, refuseWhileClockIsInDoubt } from './requests/clock-gate.ts';

export interface EdgeSettings {
  readonly bodyLimit: number;
  /** Largest evidence file, in bytes. */
  readonly evidenceLimit: number;
  /** The addresses and networks of trusted proxies. Without any, X-Forwarded-For is ignored. */
  readonly trustProxy: readonly string[] | undefined;
  /** The origins whose pages may read the API. Without any, CORS is off. */
  readonly allowOrigins?: readonly string[] | undefined;
  /** Without a certificate, the server speaks plain HTTP. */
  readonly certificate?: CertificateFiles | undefined;
  /** If set, only the example's player, which has this key, can write. */
  readonly playerKey?: string | undefined;
  /** What refusals tell a programmer to do next. */
  readonly hints?: () => Hints;
  readonly logger: Logger;
  readonly timeline: Timeline;
  readonly staleness: Staleness;
  readonly clockWatch?: ClockWatch;
  /** Requests wait for this, and fail if it does. */
  readonly heldUntil?: Promise<void> | undefined;
  readonly onProblem: (name: string) => void;
}

/**
 * The time allowed for receiving a request, in ms. It stops slow senders from holding connections open. Extra time is
 * added for the largest permitted upload.
 */
const REQUEST_TIMEOUT_MS = 120_000;
/** A phone with poor reception sends 256 kbit/s. */
const SLOW_BYTES_PER_SECOND = 32 * 1024;
/** How often idle connections are closed during shutdown, in ms. */
const SWEEP = 20;
/** How long a connection that has sent no request may stay open during shutdown, in ms. */
const SILENCE = 500;
const MAX_PARAMETER_LENGTH = 256;

/** Creates the application without listening yet. @throws CertificateUnusable */
export async function openEdge(root: DynamicModule | Type, settings: EdgeSettings): Promise<Edge> {
  const { bodyLimit, evidenceLimit, trustProxy, allowOrigins, certificate, logger, timeline, onProblem } = settings;
  const run = randomBytes(4).toString('hex');
  let requests = 0;
  const adapter = new FastifyAdapter({
    ...(certificate ? { https: readCertificate(certificate) } : {}),
    bodyLimit,
    // Fastify's info messages duplicate ours, so log only its warnings and errors, unless debugging.
    loggerInstance: logger.child(
      {},
      logger.isLevelEnabled('debug') ? {} : { level: logger.isLevelEnabled('warn') ? 'warn' : logger.level },
    ),
    logController: new LogController({ disableRequestLogging: true }),
    // Share one logger, because creating a child for each request costs more than the few lines that we write.
    childLoggerFactory: () => logger,
    requestTimeout: REQUEST_TIMEOUT_MS + Math.ceil(evidenceLimit / SLOW_BYTES_PER_SECOND) * 1000,
    // Keep answering requests on open connections during shutdown.
    return503OnClosing: false,
    // Trust forwarding headers only from known proxies.
    trustProxy: trustProxy === undefined ? false : [...trustProxy],
    genReqId: () => `${run}-${(requests += 1).toString(36)}`,
    routerOptions: { maxParamLength: MAX_PARAMETER_LENGTH, constraints: { representation } },
    rewriteUrl: moveExtensionToAcceptHeader,
    skipMiddie: true,
    clientErrorHandler: refuseUnreadableRequest,
    frameworkErrors: (error: Error, request: FastifyRequest, reply: FastifyReply) =>
      sendProblem(error, request, reply, onProblem),
  } as ConstructorParameters<typeof FastifyAdapter>[0]);
  const server = adapter.getInstance<FastifyInstance>();
  await installSecurityHeaders(server);
  if (allowOrigins) allowCrossOriginReads(server, allowOrigins);
  if (settings.playerKey !== undefined) admitOnlyPlayer(server, settings.playerKey);
  if (settings.clockWatch) refuseWhileClockIsInDoubt(server, settings.clockWatch);
  if (settings.heldUntil) holdRequests(server, settings.heldUntil);
  server.decorateRequest(CALLER, undefined);
  server.decorateRequest(PHONE, undefined);
  installBodyParsers(server);
  installFormParsers(server);
  let pages: BrowserPages | undefined;
  installResponseHook(
    server,
    () => pages,
    (route) => rowSchemaOf(app, route),
    () => app.get(Downloads, { strict: false }),
  );
  announceStaleness(server, settings.staleness);
  logRequests(server, logger);
  warnOfUntrustedProxy(server);
  setTimeline(server, timeline);
  installEmbeds(server);
  await compressResponses(server);
  serveAssets(server);
  installResponseCache(server);
  lineUpPages(server);
  const routes = collectRoutes(server);
  const app = await NestFactory.create<NestFastifyApplication>(root, adapter, {
    bodyParser: false,
    abortOnError: false,
    logger: new NestLogger(logger),
  });
  app.useGlobalFilters(new ProblemFilter(onProblem, routes, () => pages, createHintFinder(app, settings.hints)));
  const docs = findOptional(app, ApiDocsPages);
  if (docs) serveDocsPages(server, docs);
  await app.init();
  pages = findOptional(app, BrowserPages);
  const unfollow = certificate && watchCertificate(server.server as unknown as HttpsServer, certificate, logger);
  return new Edge(app, server, unfollow);
}

export class Edge {
  readonly app: INestApplication;
  private readonly server: FastifyInstance;
  /** Stops watching for renewed certificates. */
  private readonly unfollow: (() => void) | undefined;
  /** Connections that have sent no request yet. Node does not count them as idle, so we must close them ourselves. */
  private readonly silent = new Set<Socket>();

  constructor(app: INestApplication, server: FastifyInstance, unfollow: (() => void) | undefined) {
    this.app = app;
    this.server = server;
    this.unfollow = unfollow;
    server.server.on('connection', (socket: Socket) => {
      this.silent.add(socket);
      socket.once('close', () => this.silent.delete(socket));
    });
    server.server.on('request', ({ socket }) => this.silent.delete(socket));
  }

  /** @returns the server's URL, without a trailing slash */
  async listen(host: string, port: number): Promise<string> {
    await this.server.ready();
    // A hall's phones all connect at once, and one that finds the queue full tries again only seconds later.
    return this.server.listen({ host, port, backlog: 4_096 });
  }

  /** Stops accepting connections, finishes the pending requests, and closes. */
  async close(): Promise<void> {
    this.unfollow?.();
    // A connection that was busy when shutdown began stays open after its response, so keep closing idle ones.
    const sweep = setInterval(() => this.server.server.closeIdleConnections(), SWEEP);
    const hangUp = setTimeout(() => {
      for (const socket of this.silent) socket.destroy();
    }, SILENCE);
    try {
      await this.app.close();
    } finally {
      clearInterval(sweep);
      clearTimeout(hangUp);
    }
  }

  /** Closes the remaining connections by force. */
  closeAllConnections(): void {
    this.server.server.closeAllConnections();
  }
}

/** Returns undefined if the application was assembled without this provider. */
function findOptional<T>(app: INestApplication, token: Abstract<T>): T | undefined {
  try {
    return app.get(token, { strict: false });
  } catch {
    return undefined;
  }
}

function collectRoutes(server: FastifyInstance): Routes {
  const routes: { method: string; pattern: RegExp }[] = [];
  server.addHook('onRoute', ({ method, url, constraints }) => {
    // Record only API routes, not pages.
    if (constraints && 'representation' in constraints) return;
    const pattern = new RegExp(`^${url.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/:[^/]+/g, '[^/]+')}$`);
    for (const one of [method].flat()) routes.push({ method: one, pattern });
  });
  return routes;
}

/** Responds to requests that never reach a route: invalid HTTP, oversized headers, or a timeout. */
function refuseUnreadableRequest(error: NodeJS.ErrnoException, socket: Socket): void {
  if (error.code === 'ECONNRESET' || socket.destroyed) return;
  const rejection =
    error.code === 'HPE_HEADER_OVERFLOW'
      ? edgeRejections.HeadersTooLarge()
      : error.code === 'ERR_HTTP_REQUEST_TIMEOUT'
        ? edgeRejections.TooSlow()
        : edgeRejections.MalformedRequest();
  const body = JSON.stringify(toProblem(rejection, 'unread'));
  if (socket.writable) {
    socket.write(
      `HTTP/1.1 ${rejection.status} Refused\r\ncontent-type: ${PROBLEM_TYPE}\r\ncontent-length: ${Buffer.byteLength(body)}\r\nconnection: close\r\n\r\n${body}`,
    );
  }
  socket.destroySoon();
}
