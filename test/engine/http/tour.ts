// A tour of the routes for whoever runs or monitors the service.
import { expect, jest } from '@jest/globals';
import { bearer } from '../../support/sse.ts';
import type { CastTour } from '../../tours/tour.ts';

export const operations: CastTour = {
  sight: {},

  async walk(town) {
    const { zara, anybody, does, tries, refuses } = town;
    const operator = await town.operator();
    for (const path of [
      '/',
      '/health/live',
      '/health/ready',
      '/metrics',
      '/openapi.json',
      '/openapi-core.json',
      '/clock',
    ])
      await does(anybody, `GET ${path}`);
    for (const [reader, query] of [
      [anybody, 'limit=5'],
      [anybody, 'types=community.party-registered.v1'],
      [zara, 'after=3'],
    ] as const)
      expect((await fetch(`${town.url}/events?${query}`, { headers: bearer(reader) })).status).toBe(200);

    await does(operator, 'POST /clock', { to: town.in({ seconds: 1 }) });
    await town.passes({ seconds: 1 });
    await refuses('ClockMovesForward', operator, 'POST /clock', { to: '2001-01-01T00:00:00Z' });

    await does(operator, 'POST /views/rebuild', { views: ['community'] });
    await refuses('RebuildUnderWay', operator, 'POST /views/rebuild');
    await town.until('/views', operator.token, ({ rebuild }) => !(rebuild as { running: boolean }).running);
    await refuses('NotFound', operator, 'POST /views/rebuild', { views: ['weather'] });

    const behind = { state: 'catching-up', reason: 'far behind', lag: 60_000 } as const;
    const status = jest.spyOn(town.service.service.stores.log, 'status').mockImplementation(() => behind);
    const reply = await tries(anybody, 'GET /health/ready').finally(() => status.mockRestore());
    expect(reply).toMatchObject({
      status: 503,
      body: { ready: false, checks: { log: { ok: false, reason: 'far behind' } } },
    });
    expect(reply.headers.get('content-type')).toContain('application/json');
  },
};
