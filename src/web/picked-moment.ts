// Translates the pages' `at` parameter (a local time) into `asOf`, for URLs that have no page and fall through to the
// API.
import { Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance, FastifyRequest, preHandlerHookHandler } from 'fastify';
import { asksForPage } from '#http';
import { Visits } from './visits.ts';

@Injectable()
export class LocalTimeQueryHook {
  constructor(
    host: HttpAdapterHost,
    private readonly visits: Visits,
  ) {
    const translate: preHandlerHookHandler = (request, _reply, done) => {
      if (asksForPage(request) && 'at' in (request.query as object)) this.translate(request).then(() => done(), done);
      else done();
    };
    host.httpAdapter.getInstance<FastifyInstance>().addHook('onRoute', (route) => {
      const isPage = route.constraints?.['representation'] !== undefined;
      if (route.method === 'GET' && !isPage) route.preHandler = [route.preHandler ?? [], translate].flat();
    });
  }

  private async translate(request: FastifyRequest): Promise<void> {
    const { isPast, position } = await this.visits.begin(request);
    const { at: _at, ...rest } = request.query as Readonly<Record<string, unknown>>;
    request.query = isPast ? { ...rest, asOf: String(position) } : rest;
  }
}
