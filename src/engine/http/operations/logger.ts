// The service's diagnostic log. Its structured lines never contain bodies, tokens, query strings or names.
import type { LoggerService } from '@nestjs/common';
import type { FastifyInstance } from 'fastify';
import { pino, stdSerializers, type DestinationStream, type Logger } from 'pino';

export type { Logger };

/** Writes JSON lines to stderr, which leaves stdout for messages to people. */
export const createLogger = (
  level: string,
  to: DestinationStream = pino.destination({ dest: 2, sync: true }),
): Logger =>
  pino({ level, base: null, timestamp: pino.stdTimeFunctions.isoTime, serializers: { err: stdSerializers.err } }, to);

/** For `request.log`, where Fastify logs every request with its URL. It keeps only warnings and errors, without that. */
export const toRequestLogger = (logger: Logger): Logger =>
  logger.child(
    {},
    {
      level: logger.isLevelEnabled('warn') ? 'warn' : logger.level,
      serializers: { req: () => undefined, res: () => undefined },
    },
  );

/** Forwards Nest's messages. Its routine startup messages are logged at debug level. */
export class NestLogger implements LoggerService {
  private readonly logger: Logger;

  constructor(logger: Logger) {
    this.logger = logger;
  }

  log(message: unknown, context?: unknown): void {
    this.logger.debug({ context }, String(message));
  }

  error(message: unknown, ...rest: unknown[]): void {
    this.logger.error({ context: rest.at(-1) }, String(message));
  }

  warn(message: unknown, context?: unknown): void {
    this.logger.warn({ context }, String(message));
  }

  debug(message: unknown, context?: unknown): void {
    this.logger.trace({ context }, String(message));
  }

  verbose(message: unknown, context?: unknown): void {
    this.logger.trace({ context }, String(message));
  }
}

/** Logs one debug line per request, with the route's pattern instead of the real URL. */
export function logRequests(server: FastifyInstance, logger: Logger): void {
  if (!logger.isLevelEnabled('debug')) return;
  server.addHook('onResponse', (request, reply, done) => {
    const { method, routeOptions, id } = request;
    logger.debug(
      {
        request: id,
        method,
        route: routeOptions.url ?? 'unknown',
        status: reply.statusCode,
        ms: Math.round(reply.elapsedTime * 1000) / 1000,
      },
      'answered',
    );
    done();
  });
}
