// A programmer meets the service without its web app, and it still explains its API.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import request from 'supertest';
import type { Schema } from '#engine/http/openapi';
import { catalogue } from '#registry.ts';
import { ServiceModule } from '#service.module.ts';
import { faultsOf, routesOf } from '../support/openapi.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { TestTown } from '../support/town.ts';

let service: ServiceHere;

beforeAll(async () => {
  service = await startTestService({ root: ServiceModule, argv: ['--clock', 'simulated'] });
  await TestTown.found(service);
});

afterAll(() => service.close());

const get = async (path: string, status = 200) => (await request(service.url).get(path).expect(status)).body;

describe.each(['/openapi.json', '/openapi-core.json'])('%s', (path) => {
  test('has no faults', async () => {
    expect(faultsOf(await get(path))).toEqual([]);
  });

  test('gives every route a tag, and lists no other tags', async () => {
    const document = await get(path);
    const used = new Set(routesOf(document).map(({ operation }) => operation.tags[0]));
    expect(used).toEqual(new Set(document.tags.map(({ name }: { name: string }) => name)));
  });

  test('has the service’s routes, and not the web app’s', async () => {
    const ids = routesOf(await get(path)).map(({ operation }) => operation.operationId);
    expect(ids).toContain('BallotController.cast');
    expect(ids).not.toContain('CaseFileController.download');
  });

  test('says what a siphon attempt means and holds', async () => {
    const { SiphonAttemptedEvent } = (await get(path)).components.schemas;
    expect(SiphonAttemptedEvent.description).toBe('`party` tried to get some `material` and was refused.');
    expect(SiphonAttemptedEvent.allOf[1].properties.data.properties).toHaveProperty('party');
  });
});

test('the whole document lists every type of event', async () => {
  const listed: Schema[] = (await get('/openapi.json')).components.schemas.EventType.oneOf;
  expect(listed.map(({ title }) => title).toSorted()).toEqual(catalogue.types().toSorted());
});

test('the core lacks only the download of a case file', async () => {
  expect(routesOf(await get('/openapi-core.json'))).toHaveLength(49);
});

describe('a refusal’s hint', () => {
  test('suggests the route that was meant', async () => {
    expect((await get('/attempts', 404)).hint).toBe('Did you mean `GET /siphon-attempts`?');
  });

  test.each(['/', '/docs', '/docs/xyzzy'])('leads from %s, which is the web app’s, to the core file', async (path) => {
    expect((await get(path, 404)).hint).toBe('`GET /openapi-core.json` describes the main routes.');
  });

  test('says how to get a token without My page', async () => {
    expect((await get('/lots', 401)).hint).toMatch(/^Get a token on the server with `biolithic token NAME/);
  });
});
