// Routes for health checks, Prometheus metrics and the OpenAPI document.
import { Controller, Get, Header, HttpCode, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { count } from '../openapi/properties.ts';
import { Public } from '../auth/access.ts';
import { AlsoAnswers, Answers, Describes, objectOf } from '../openapi/describe.ts';
import { Metrics } from './metrics.ts';
import { ApiDocument, OPENAPI_DOCUMENT } from '../openapi/api-document.ts';
import { Readiness, type ReadinessReport } from './readiness.ts';
import { VIEW_STATUS_SCHEMA } from './views.controller.ts';

const checkSchema = (facts: Readonly<Record<string, object>> = {}, optional: Readonly<Record<string, object>> = {}) =>
  objectOf(
    {
      ok: { type: 'boolean', description: 'Whether the check passed.' },
      ...facts,
    },
    { reason: { type: 'string', description: 'Why the check failed.' }, ...optional },
  );

type Checks = Readonly<Record<keyof ReadinessReport['checks'], object>>;

const CHECKS: Checks = {
  log: {
    ...checkSchema({
      state: {
        enum: ['ok', 'catching-up', 'unavailable', 'diverged'],
        description: 'The state of this replica’s copy of the log.',
      },
      lag: { type: 'number', minimum: 0, description: 'How far this replica lags behind the log, in milliseconds.' },
      position: count('The latest position in the log.'),
    }),
    description: 'Whether the event log is available.',
  },
  views: {
    ...checkSchema({ views: { type: 'array', items: VIEW_STATUS_SCHEMA, description: 'The status of each view.' } }),
    description: 'Whether the views can serve reads.',
  },
  obligations: {
    ...checkSchema({
      open: count('How many tasks are pending.'),
      overdue: count('How many tasks are overdue.'),
      refused: count('How many tasks were refused.'),
    }),
    description: 'Whether the service is keeping up with its own tasks, such as closing votes.',
  },
  clock: {
    ...checkSchema({}, { driftMs: { type: 'integer', description: 'How far the clock has jumped, in milliseconds.' } }),
    description: 'Whether the system clock can be trusted.',
  },
  accepting: { ...checkSchema(), description: 'Whether the service is accepting commands.' },
};

const REPORT = objectOf({
  ready: { type: 'boolean', description: 'Whether the service is ready for requests.' },
  version: { type: 'string', description: 'The version of Biolithic, such as 1.0.0.' },
  checks: { ...objectOf(CHECKS), description: 'The individual checks.' },
});

@Controller()
@Public()
export class StatusController {
  constructor(
    private readonly readiness: Readiness,
    private readonly metrics: Metrics,
    private readonly document: ApiDocument,
  ) {}

  @Get('health/live')
  @Describes('Check that the process is alive')
  @Answers('Liveness', {
    type: 'object',
    properties: { live: { const: true, description: 'Always true: the process is responding.' } },
    required: ['live'],
  })
  live(): { live: true } {
    return { live: true };
  }

  @Get('health/ready')
  @Describes('Check that the service is ready for requests', 'If it is not, the same report comes with status 503.')
  @Answers('Readiness', REPORT)
  @AlsoAnswers(503, 'The service is not ready. The report says why.')
  ready(@Res({ passthrough: true }) reply: FastifyReply): ReadinessReport {
    const report = this.readiness.report();
    void reply.header('cache-control', 'no-store').code(report.ready ? 200 : 503);
    if (!report.ready) void reply.header('retry-after', '1');
    return report;
  }

  @Get('metrics')
  @Describes('Get metrics for Prometheus')
  @Answers({ type: 'string' }, 'one', { mediaType: 'text/plain' })
  @Header('content-type', 'text/plain; version=0.0.4; charset=utf-8')
  metricsText(): Promise<string> {
    return this.metrics.registry.metrics();
  }

  @Get('openapi.json')
  @HttpCode(200)
  @Describes('Get this API’s OpenAPI document')
  @Answers('OpenApiDocument', OPENAPI_DOCUMENT)
  @Header('content-type', 'application/json; charset=utf-8')
  async openapi(): Promise<string> {
    return this.document.toJsonText();
  }
}
