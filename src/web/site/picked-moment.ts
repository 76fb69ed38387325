// Pages select a past time with `?at=` (a local time), and the API does so with `?asOf=` (a log position). This hook
// converts the first into the second when a browser opens a URL that only the API serves.
import { Injectable } from '@nestjs/common';
import type { FastifyInstance, FastifyRequest, preHandlerHookHandler } from 'fastify';
import { asksForPage } from '#http';
import { Visits } from '#web/visits.ts';

@Injectable()
export class LocalTimeQueryHook {
  constructor(private readonly visits: Visits) {}

  install(server: FastifyInstance): void {
    const translate: preHandlerHookHandler = (request, _reply, done) => {
      if (asksForPage(request) && 'at' in request.query) this.translateAtToAsOf(request).then(() => done(), done);
      else done();
    };
    server.addHook('onRoute', (route) => {
      const isPage = route.constraints?.['representation'] !== undefined;
      if (route.method === 'GET' && !isPage) route.preHandler = [route.preHandler ?? [], translate].flat();
    });
  }

  private async translateAtToAsOf(request: FastifyRequest): Promise<void> {
    const { isPast, asOf } = await this.visits.begin(request);
    const { at: _at, ...rest } = request.query;
    request.query = isPast ? { ...rest, asOf } : rest;
  }
}
