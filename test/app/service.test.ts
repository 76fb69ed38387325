// The whole service: from an empty directory to a clean end.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import request from 'supertest';
import { WebModule } from '#web/web.module.ts';
import { readConfig } from '#app/config.ts';
import { startService } from '#app/service.ts';
import { ExampleCast } from '#http';
import { createLogger } from '#engine/http/opening';
import { faultsOf, routesOf, type ApiDescription } from '../support/openapi.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { listen } from '../support/sse.ts';

const FOUNDING = {
  name: 'Rote Insel',
  timeZone: 'Europe/Berlin',
  language: 'de',
  charterText: 'What we reclaim is ours to decide on.',
  founderName: 'Zara',
  founders: 3,
};

const found = async (service: ServiceHere, key = 'founding') =>
  request(service.url)
    .post('/community')
    .set('Authorization', `Bearer ${await service.founderToken()}`)
    .set('Idempotency-Key', key)
    .send(FOUNDING);

describe('a running service', () => {
  let here: ServiceHere;
  beforeAll(async () => {
    here = await startTestService();
  });
  afterAll(() => here.close());

  test('is ready, and reports the state of its parts', async () => {
    const { status, body } = await request(here.url).get('/health/ready');
    expect({ status, ready: body.ready }).toEqual({ status: 200, ready: true });
    expect(Object.values(body.checks).map((check) => (check as { ok: boolean }).ok)).toEqual([
      true,
      true,
      true,
      true,
      true,
    ]);
    expect(body.checks.views.views.map(({ name }: { name: string }) => name)).toEqual(
      expect.arrayContaining(['community', 'protocol-status', 'material-custody', 'defence-log']),
    );
  });

  test('founds a community, and shows it', async () => {
    const founded = await found(here);
    expect(founded.status).toBe(200);
    const shown = await request(here.url).get(`/community?waitFor=${founded.body.position}`);
    expect(shown.body).toMatchObject({ name: 'Rote Insel' });
    expect((await found(here)).body).toEqual(founded.body);
    expect((await found(here, 'again')).status).toBe(409);
  });

  test('shows events on the feed, with personal texts encrypted', async () => {
    await found(here);
    const reader = await listen(`${here.url}/feed?after=0`, { authorization: `Bearer ${await here.founderToken()}` });
    while (!reader.events.some(({ event }) => event === 'community.person-linked.v1'))
      await new Promise((done) => setTimeout(done, 5));
    reader.close();
    const text = JSON.stringify(reader.events);
    expect(text).toContain('Rote Insel');
    expect(text).not.toContain('Zara');
  });

  test('reports metrics', async () => {
    await found(here);
    await request(here.url).get(`/community?waitFor=${here.service.stores.log.head().position}`).expect(200);
    const { text } = await request(here.url).get('/metrics');
    for (const name of [
      'command_seconds',
      'append_seconds',
      'commit_group_size',
      'view_lag_events',
      'conflicts_total',
      'voids_total',
      'rejections_total',
      'overdue_obligations',
      'log_position',
    ]) {
      expect(text).toContain(`# TYPE biolithic_${name}`);
    }
    expect(text).toMatch(/biolithic_view_lag_events\{view="community"\} 0/);
    expect(text).toMatch(/biolithic_command_seconds_count\{command="FoundCommunity",outcome="accepted"\} 1/);
  });

  test('describes all its routes without a fault', async () => {
    const document = (await request(here.url).get('/openapi.json')).body as ApiDescription;
    expect(faultsOf(document)).toEqual([]);
    expect(routesOf(document).length).toBeGreaterThan(30);
  });

  test('does not let anybody set its clock', async () => {
    expect(
      (
        await request(here.url)
          .post('/clock')
          .set('Authorization', `Bearer ${await here.operatorToken()}`)
          .send({ to: '2200-01-01T00:00:00Z' })
      ).status,
    ).toBe(404);
  });
});

describe('stopping', () => {
  test('answers pending commands, and keeps their effects', async () => {
    const data = mkdtempSync(join(tmpdir(), 'biolithic-stop-'));
    try {
      const first = await startTestService({ data });
      const reader = await listen(`${first.url}/feed`);
      const answering = found(first);
      await new Promise((done) => setTimeout(done, 2));
      await first.close();
      const { status, body } = await answering.catch((error: Error) => ({ status: 0, body: error }));
      await reader.ended;
      // Refused connections were not accepted; what was accepted is in the log.
      const second = await startTestService({ data });
      if (status === 200) expect((await found(second)).body).toEqual(body);
      expect(second.service.isFounded).toBe(status === 200);
      await second.close();
    } finally {
      rmSync(data, { recursive: true, force: true });
    }
  });

  test('releases the data to another service, since two cannot use it at once', async () => {
    const data = mkdtempSync(join(tmpdir(), 'biolithic-two-'));
    const config = readConfig(['--data', data, '--port', '0'], {});
    const first = await startService(WebModule, config, createLogger('silent'));
    await expect(startService(WebModule, config, createLogger('silent'))).rejects.toMatchObject({ name: 'LogLocked' });
    await first.close();
    await (await startService(WebModule, config, createLogger('silent'))).close();
    rmSync(data, { recursive: true, force: true });
  });
});

test('a directory that cannot be written is named, with what to do', async () => {
  const data = mkdtempSync(join(tmpdir(), 'biolithic-unwritable-'));
  writeFileSync(join(data, 'file'), '');
  for (const flag of ['--data', '--evidence']) {
    const config = readConfig(
      ['--data', join(data, 'data'), '--port', '0', ...(flag === '--data' ? [] : [flag, join(data, 'file', 'inside')])],
      {},
    );
    const there = flag === '--data' ? { ...config, data: join(data, 'file', 'inside') } : config;
    await expect(startService(WebModule, there, createLogger('silent'))).rejects.toMatchObject({
      name: 'DirectoryUnwritable',
      message: expect.stringContaining(flag),
    });
  }
  rmSync(data, { recursive: true, force: true });
});

test('behind a configured proxy each client has its own rate limit; without one, clients cannot claim an address', async () => {
  const data = mkdtempSync(join(tmpdir(), 'biolithic-proxy-'));
  for (const [told, spared] of [
    [['--trust-proxy', '127.0.0.1'], 200],
    [[], 429],
  ] as const) {
    const service = await startService(
      WebModule,
      readConfig(['--data', data, '--port', '0', '--rate-limit', '1', ...told], {}),
      createLogger('silent'),
    );
    const from = async (address: string): Promise<number> =>
      (await request(service.url).get('/materials').set('X-Forwarded-For', address)).status;
    while ((await from('192.0.2.1')) !== 429);
    expect(await from('192.0.2.2')).toBe(spared);
    await service.close();
  }
  rmSync(data, { recursive: true, force: true });
});

test('two communities founded alike share no id', async () => {
  const ids = await Promise.all(
    [1, 2].map(async () => {
      const here = await startTestService();
      const { body } = await found(here);
      await here.close();
      return [body.id, body.events[0].data.firstFounder, body.invitations[0].invitation];
    }),
  );
  for (const [n, id] of (ids[0] as string[]).entries()) expect(ids[1]?.[n]).not.toBe(id);
});

test('lost or misplaced secrets are reported at startup, not recreated', async () => {
  const data = mkdtempSync(join(tmpdir(), 'biolithic-secrets-'));
  const first = await startTestService({ data });
  await found(first);
  await first.close();
  const elsewhere = readConfig(['--data', data, '--port', '0', '--secrets', join(data, 'elsewhere')], {});
  await expect(startService(WebModule, elsewhere, createLogger('silent'))).rejects.toMatchObject({
    name: 'SecretsMissing',
  });
  const second = await startTestService({ data });
  expect(second.service.isFounded).toBe(true);
  await second.close();
  rmSync(data, { recursive: true, force: true });
});

test('the example lists the people that visitors can sign in as', async () => {
  const data = mkdtempSync(join(tmpdir(), 'biolithic-cast-'));
  const example = { cast: [{ key: 'steward', person: '6b1dd2b8-d1a7-591b-a788-bbab3bbe9248', name: 'Zara' }] } as const;
  for (const given of [example, undefined]) {
    const service = await startService(
      WebModule,
      readConfig(['--data', data, '--port', '0'], {}),
      createLogger('silent'),
      undefined,
      given,
    );
    const known = (): ExampleCast => service.edge.app.get(ExampleCast, { strict: false });
    expect(known()).toBe(given);
    await service.close();
  }
  rmSync(data, { recursive: true, force: true });
});

describe('a simulated clock', () => {
  test('moves when the operator says so, and only forward', async () => {
    const here = await startTestService({ argv: ['--clock', 'simulated'] });
    const move = async (to: string, token: string) =>
      request(here.url).post('/clock').set('Authorization', `Bearer ${token}`).send({ to });
    expect((await move('2147-03-20T12:00:00Z', await here.founderToken())).body.name).toBe('OperatorOnly');
    expect((await move('2147-03-20T12:00:00Z', await here.operatorToken())).body).toEqual({
      now: '2147-03-20T12:00:00.000Z',
      position: here.service.stores.log.head().position,
    });
    expect((await request(here.url).get('/clock')).body).toEqual({ now: '2147-03-20T12:00:00.000Z' });
    expect((await move('2147-03-20T11:00:00Z', await here.operatorToken())).body.name).toBe('ClockMovesForward');
    expect((await found(here)).body.time).toBe('2147-03-20T12:00:00.000Z');
    await here.close();
  });

  test('needs a new log, which cannot be reopened with another clock', async () => {
    const data = mkdtempSync(join(tmpdir(), 'biolithic-clock-'));
    const simulated = readConfig(['--data', data, '--port', '0', '--clock', 'simulated'], {});
    await (await startService(WebModule, simulated, createLogger('silent'))).close();
    await expect(startService(WebModule, simulated, createLogger('silent'))).rejects.toThrow('needs a new log');
    await expect(
      startService(WebModule, readConfig(['--data', data, '--port', '0'], {}), createLogger('silent')),
    ).rejects.toMatchObject({ name: 'LogFileRejected' });
    rmSync(data, { recursive: true, force: true });
  });
});

test('while the example’s year is played, no page asks a visitor to found the community', async () => {
  const data = mkdtempSync(join(tmpdir(), 'biolithic-playing-'));
  const config = readConfig(['--data', data, '--port', '0', '--clock', 'simulated'], {});
  const playing = { playerKey: 'key', progress: () => ({ share: 0, told: '' }) };
  const service = await startService(WebModule, config, createLogger('silent'), undefined, { cast: [], playing });
  try {
    for (const path of ['/', '/founding', '/proposals']) {
      const html = await (await fetch(service.url + path, { headers: { accept: 'text/html' } })).text();
      expect(html).toMatch(/0% played.*<main[^>]*><\/main>/s);
    }
  } finally {
    await service.close();
    rmSync(data, { recursive: true, force: true });
  }
});
