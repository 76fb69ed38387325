// Pages, uploads and the feed are written for Fastify, so any other server is refused.
import type { HttpAdapterHost } from '@nestjs/core';

/**
 * It must not return the Fastify instance: awaiting that loads the routes, before Nest has set their error handler.
 * @param close runs before the refusal, because Nest runs no shutdown hook after a failed start
 */
export async function requireFastify({ httpAdapter }: HttpAdapterHost, close?: () => Promise<void>): Promise<void> {
  if (httpAdapter?.getType() === 'fastify') return;
  await close?.();
  throw new Error(
    'Biolithic needs Fastify. Pass new FastifyAdapter(), from @nestjs/platform-fastify, to NestFactory.create or createNestApplication. The application need not listen.',
  );
}
