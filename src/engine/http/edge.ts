// The edge as one thing: Nest on Fastify around a service, from open doors to a clean end.
import 'reflect-metadata';
import { randomBytes } from 'node:crypto';
import type { Server as HttpsServer } from 'node:https';
import type { Socket } from 'node:net';
import type { DynamicModule, INestApplication, Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { LogController, type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify';
import { ApiDocument } from './openapi/api-document.ts';
import { serveAssets } from './responses/assets.ts';
import { parseBodies } from './requests/body.ts';
import { CALLER } from './auth/caller.ts';
import { followCertificate, readCertificate, type CertificateFiles } from './operations/certificate.ts';
import { compressPages } from './responses/compression.ts';
import { serveDocsPage } from './openapi/docs-page.ts';
import { withoutExtension } from './requests/extension.ts';
import { parseForms } from './requests/form-body.ts';
import { logRequests, NestLogger, type Logger } from './operations/logger.ts';
import { BrowserPages } from './responses/pages.ts';
import { problemOf, PROBLEM_TYPE, sendProblem } from './problems/problem.ts';
import { ProblemFilter, type Routes } from './problems/problem-filter.ts';
import { setTimeline, type Timeline } from './requests/reading.ts';
import { rowSchemaOf } from './openapi/api-routes.ts';
import { edgeRejections } from './problems/rejections.ts';
import { representation } from './requests/representation.ts';
import { describeAnswers } from './responses/responses.ts';
import { sendSecurityHeaders } from './responses/security-headers.ts';
import { shareAnswers } from './responses/shared.ts';

export interface EdgeSettings {
  readonly bodyLimit: number;
  /** Largest evidence file, in bytes. */
  readonly evidenceLimit: number;
  /** Addresses and networks of proxies; absent: nobody's X-Forwarded-For is believed. */
  readonly trustProxy: readonly string[] | undefined;
  /** Absent: plain HTTP. */
  readonly certificate?: CertificateFiles | undefined;
  readonly logger: Logger;
  readonly timeline: Timeline;
  readonly onProblem: (name: string) => void;
}

/** A request has this long to arrive, ms, plus what the largest file takes: slow senders do not hold connections for ever. */
const ARRIVAL = 120_000;
/** A phone with poor reception sends 256 kbit/s. */
const SLOW_BYTES_PER_SECOND = 32 * 1024;
/** While closing, idle connections are looked for this often, ms. */
const SWEEP = 20;
/** While closing, a connection over which nothing was ever asked is given this long, ms. */
const SILENCE = 500;
const LONGEST_PARAMETER = 256;

/** Makes the application; nothing listens yet. @throws CertificateUnusable */
export async function openEdge(root: DynamicModule | Type, settings: EdgeSettings): Promise<Edge> {
  const { bodyLimit, evidenceLimit, trustProxy, certificate, logger, timeline, onProblem } = settings;
  const run = randomBytes(4).toString('hex');
  let requests = 0;
  const adapter = new FastifyAdapter({
    ...(certificate ? { https: readCertificate(certificate) } : {}),
    bodyLimit,
    // Fastify's own messages repeat ours, but for what goes wrong.
    loggerInstance: logger.child(
      {},
      logger.isLevelEnabled('debug') ? {} : { level: logger.isLevelEnabled('warn') ? 'warn' : logger.level },
    ),
    logController: new LogController({ disableRequestLogging: true }),
    // One logger for all: a child for every request costs more than the few lines that are written.
    childLoggerFactory: () => logger,
    requestTimeout: ARRIVAL + Math.ceil(evidenceLimit / SLOW_BYTES_PER_SECOND) * 1000,
    // While closing, what comes on open connections is still answered.
    return503OnClosing: false,
    // Nothing that a client says about itself is believed, but where a known proxy says it.
    trustProxy: trustProxy === undefined ? false : [...trustProxy],
    genReqId: () => `${run}-${(requests += 1).toString(36)}`,
    routerOptions: { maxParamLength: LONGEST_PARAMETER, constraints: { representation } },
    rewriteUrl: withoutExtension,
    skipMiddie: true,
    clientErrorHandler: refuseUnreadable,
    frameworkErrors: (error: Error, request: FastifyRequest, reply: FastifyReply) =>
      sendProblem(error, request, reply, onProblem),
  } as ConstructorParameters<typeof FastifyAdapter>[0]);
  const server = adapter.getInstance() as unknown as FastifyInstance;
  await sendSecurityHeaders(server);
  server.decorateRequest(CALLER, undefined);
  parseBodies(server);
  parseForms(server);
  let pages: BrowserPages | undefined;
  describeAnswers(
    server,
    () => pages,
    (route) => rowSchemaOf(app, route),
  );
  logRequests(server, logger);
  setTimeline(server, timeline);
  serveDocsPage(server, () => app.get(ApiDocument));
  serveAssets(server);
  compressPages(server);
  shareAnswers(server);
  const routes = rememberRoutes(server);
  const app = await NestFactory.create<NestFastifyApplication>(root, adapter, {
    bodyParser: false,
    abortOnError: false,
    logger: new NestLogger(logger),
  });
  app.useGlobalFilters(new ProblemFilter(onProblem, routes, () => pages));
  await app.init();
  pages = pagesOf(app);
  const unfollow = certificate && followCertificate(server.server as unknown as HttpsServer, certificate, logger);
  return new Edge(app, server, unfollow);
}

export class Edge {
  readonly app: INestApplication;
  private readonly server: FastifyInstance;
  /** Ends looking for new certificates. */
  private readonly unfollow: (() => void) | undefined;
  /** Connections over which nothing has been asked yet: to the HTTP server they are not idle. */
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

  /** @returns where it listens, as a URL without a slash at the end */
  async listen(host: string, port: number): Promise<string> {
    await this.server.ready();
    return this.server.listen({ host, port });
  }

  /** Takes no new connections, answers what was sent, and closes. */
  async close(): Promise<void> {
    this.unfollow?.();
    // A connection whose last answer was on its way when closing began is kept open by its client.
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

  /** Cuts the connections that are left. */
  cut(): void {
    this.server.server.closeAllConnections();
  }
}

/** Modules can be served without pages. */
function pagesOf(app: INestApplication): BrowserPages | undefined {
  try {
    return app.get(BrowserPages, { strict: false });
  } catch {
    return undefined;
  }
}

function rememberRoutes(server: FastifyInstance): Routes {
  const routes: { method: string; pattern: RegExp }[] = [];
  server.addHook('onRoute', ({ method, url, constraints }) => {
    // Pages are beside the routes of programs.
    if (constraints && 'representation' in constraints) return;
    const pattern = new RegExp(`^${url.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/:[^/]+/g, '[^/]+')}$`);
    for (const one of [method].flat()) routes.push({ method: one, pattern });
  });
  return routes;
}

/** What is no HTTP at all, or has headers beyond measure, never gets to a route. */
function refuseUnreadable(error: NodeJS.ErrnoException, socket: Socket): void {
  if (error.code === 'ECONNRESET' || socket.destroyed) return;
  const rejection =
    error.code === 'HPE_HEADER_OVERFLOW'
      ? edgeRejections.HeadersTooLarge()
      : error.code === 'ERR_HTTP_REQUEST_TIMEOUT'
        ? edgeRejections.TooSlow()
        : edgeRejections.MalformedRequest();
  const body = JSON.stringify(problemOf(rejection, 'unread'));
  if (socket.writable) {
    socket.write(
      `HTTP/1.1 ${rejection.status} Refused\r\ncontent-type: ${PROBLEM_TYPE}\r\ncontent-length: ${Buffer.byteLength(body)}\r\nconnection: close\r\n\r\n${body}`,
    );
  }
  socket.destroySoon();
}
