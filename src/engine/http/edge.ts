// Biolithic's own HTTP server (the "edge"): sets up Nest on Fastify, listens, and shuts down cleanly. A host has its own.
import 'reflect-metadata';
import { randomBytes } from 'node:crypto';
import type { Server as HttpsServer } from 'node:https';
import type { Socket } from 'node:net';
import type { DynamicModule, INestApplication, Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { watchCertificate, readCertificate, type CertificateFiles } from './operations/certificate.ts';
import { NestLogger, toRequestLogger, type Logger } from './operations/logger.ts';
import { ownFilter } from './own-routes.ts';
import { toProblem, PROBLEM_TYPE, sendProblem, type OnProblem } from './problems/problem.ts';
import { edgeRejections } from './problems/rejections.ts';
import { moveExtensionToAcceptHeader } from './requests/extension.ts';
import { representation } from './requests/representation.ts';

export interface EdgeSettings {
  readonly bodyLimit: number;
  /** Largest evidence file, in bytes. */
  readonly evidenceLimit: number;
  /** The addresses and networks of trusted proxies. Without any, X-Forwarded-For is ignored. */
  readonly trustProxy?: readonly string[] | undefined;
  /** Without a certificate, the server speaks plain HTTP. */
  readonly certificate?: CertificateFiles | undefined;
  readonly logger: Logger;
  readonly onProblem: OnProblem;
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
/**
 * How long shutdown waits before it cuts connections that are still busy, in ms. That is long enough to answer every
 * request that has fully arrived.
 */
const GRACE = 10_000;
const MAX_PARAMETER_LENGTH = 256;

/** The adapter of a server that serves nothing but Biolithic. */
export class OwnAdapter extends FastifyAdapter {}

/**
 * Creates the application without listening yet.
 * @param root must import `HttpModule`
 * @throws CertificateUnusable
 */
export async function openEdge(root: DynamicModule | Type, settings: EdgeSettings): Promise<Edge> {
  const { bodyLimit, evidenceLimit, trustProxy, certificate, logger, onProblem } = settings;
  const run = randomBytes(4).toString('hex');
  let requests = 0;
  const requestLogger = toRequestLogger(logger);
  const adapter = new OwnAdapter({
    ...(certificate ? { https: readCertificate(certificate) } : {}),
    bodyLimit,
    // Fastify's info messages duplicate ours, so log only its warnings and errors, unless debugging.
    loggerInstance: logger.child(
      {},
      logger.isLevelEnabled('debug') ? {} : { level: logger.isLevelEnabled('warn') ? 'warn' : logger.level },
    ),
    // Share one logger, because creating a child for each request costs more than the few lines that we write.
    childLoggerFactory: () => requestLogger,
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
  } as ConstructorParameters<typeof OwnAdapter>[0]);
  const app = await NestFactory.create<NestFastifyApplication>(root, adapter, {
    bodyParser: false,
    abortOnError: false,
    logger: new NestLogger(logger),
  });
  try {
    // The global filter gets what reaches no controller, such as an unknown path or an unreadable body.
    await app.useGlobalFilters(ownFilter).init();
  } catch (error) {
    await app.close();
    throw error;
  }
  const server = adapter.getInstance<FastifyInstance>();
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
    const cut = setTimeout(() => this.closeAllConnections(), GRACE);
    try {
      await this.app.close();
    } finally {
      clearInterval(sweep);
      clearTimeout(hangUp);
      clearTimeout(cut);
    }
  }

  /** Closes the remaining connections by force. */
  closeAllConnections(): void {
    this.server.server.closeAllConnections();
  }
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
