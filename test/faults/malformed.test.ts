// Malformed input on every route, made from the service's own OpenAPI document: whatever a client sends, it never gets a 5xx, and the
// service answers as before.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { readConfig } from '#app/config.ts';
import { journey } from '../support/journey.ts';
import { endsTokens, routesOf, type ApiDescription, type Route } from '../support/openapi.ts';
import { quickRequest } from '../support/quick-request.ts';
import { SEED } from '../support/seed.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { call } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';
import { THOROUGH } from '../support/thorough.ts';

journey();

let service: ServiceHere;
let town: TestTown;
let routes: Route[];

beforeAll(async () => {
  service = await startTestService();
  town = await TestTown.found(service);
  const { body } = await call(service.url, 'GET', '/openapi.json');
  routes = routesOf(body as unknown as ApiDescription);
});

afterAll(() => service?.close());

/** The feed stays open, so a suite of its own reads it. */
const tested = () => routes.filter((route) => route.path !== '/feed' && !endsTokens(route));

/** Each route gets other values. */
const seedFor = (route: Route): number => SEED + routes.indexOf(route);

const ODD_TEXTS = [
  '',
  ' ',
  '\u0000',
  '../../etc/passwd',
  '%00',
  '💧'.repeat(50),
  'a'.repeat(5_000),
  '__proto__',
  'null',
  '-1',
  '1e309',
  '{}',
  "'; DROP TABLE event; --",
];
const oddText = fc.oneof(fc.constantFrom(...ODD_TEXTS), fc.string({ unit: 'binary', maxLength: 40 }), fc.uuid());

/** A well-formed or odd value for a place in the path; never one that would make another route of it. */
const inPath = oddText
  .filter((text) => text !== '' && text !== '.' && text !== '..')
  .map((text) => encodeURIComponent(text.toWellFormed()));

const wrongBody = fc.oneof(
  fc.jsonValue({ maxDepth: 3 }),
  fc.dictionary(
    fc.constantFrom(
      'protocol',
      'title',
      'clauses',
      'choice',
      'amount',
      'quantity',
      'rules',
      'name',
      'constructor',
      '__proto__',
      'toString',
    ),
    fc.jsonValue({ maxDepth: 2 }),
  ),
);

const TOO_LARGE = JSON.stringify({ name: 'x'.repeat(readConfig([], {}).bodyLimit) });

const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth);

async function send(
  route: Route,
  parts: { path?: string; query?: string; body?: string; type?: string; key?: string },
): Promise<number> {
  const response = await quickRequest(
    `${service.url}${parts.path ?? route.path.replaceAll(/\{\w+\}/g, randomUUID())}${parts.query ?? ''}`,
    {
      method: route.method.toUpperCase(),
      headers: {
        authorization: `Bearer ${town.zara.token}`,
        ...(route.method === 'get' ? {} : { 'idempotency-key': parts.key ?? randomUUID() }),
        ...(parts.body === undefined ? {} : { 'content-type': parts.type ?? 'application/json' }),
      },
      ...(parts.body === undefined || route.method === 'get' ? {} : { body: parts.body }),
    },
  );
  if (response.status >= 500) {
    throw new Error(
      `${route.method} ${route.path} ${JSON.stringify(parts).slice(0, 300)} was answered ${response.status}: ${response.text}`,
    );
  }
  if (response.status >= 400) expect(response.headers.get('content-type')).toContain('application/problem+json');
  return response.status;
}

describe('whatever a client sends', () => {
  test('there are routes to try', () => expect(tested().length).toBeGreaterThan(40));

  test('in the path, the answer is never a 5xx', async () => {
    for (const route of tested().filter(({ path }) => path.includes('{'))) {
      await fc.assert(
        fc.property(
          inPath,
          async (odd) =>
            void (await send(route, {
              path: route.path.replaceAll(/\{\w+\}/g, () => odd),
              ...(route.operation.requestBody ? { body: '{}' } : {}),
            })),
        ),
        { numRuns: THOROUGH ? 12 : 6, seed: seedFor(route) },
      );
    }
  });

  test('in the query, the answer is never a 5xx', async () => {
    for (const route of tested()) {
      const names = route.operation.parameters.filter((one) => one.in === 'query').map(({ name }) => name);
      const query = fc
        .tuple(fc.constantFrom(...names, 'asOf', 'waitFor', 'cursor', 'limit', 'unknown', '__proto__'), oddText)
        .map(([name, text]) => `?${name}=${encodeURIComponent(text.toWellFormed())}`);
      await fc.assert(
        fc.property(query, async (odd) => void (await send(route, { query: odd }))),
        { numRuns: THOROUGH ? 12 : 6, seed: seedFor(route) },
      );
    }
  });

  test('in the body, the answer is never a 5xx', async () => {
    for (const route of tested().filter(({ method }) => method !== 'get')) {
      await fc.assert(
        fc.property(wrongBody, async (body) => void (await send(route, { body: JSON.stringify(body) }))),
        { numRuns: THOROUGH ? 25 : 8, seed: seedFor(route) },
      );
    }
  });

  test('as invalid JSON, too deeply nested, too large or of another media type, the answer is a 4xx', async () => {
    // One parser reads all bodies, and the tours send such bodies to every route.
    const withBody = tested().filter(
      ({ operation }, n) => (THOROUGH || n % 10 === 0) && operation.requestBody?.content['application/json'],
    );
    expect(withBody.length).toBeGreaterThan(5);
    for (const route of withBody) {
      for (const body of ['{', 'nonsense', '\u0000', nested(10_000), `{"a":${nested(200)}}`])
        expect(await send(route, { body })).toBeGreaterThanOrEqual(400);
      expect(await send(route, { body: TOO_LARGE })).toBe(413);
      expect(await send(route, { body: '<a/>', type: 'application/xml' })).toBe(415);
    }
  });

  test('as an idempotency key, the answer is never a 5xx', async () => {
    const [route] = tested().filter(({ method, path }) => method === 'post' && path === '/invitations');
    for (const key of ['', ' ', '"', 'a'.repeat(256), 'ä', '"quoted"', '1'.repeat(255)]) {
      await send(route as Route, { key }).catch((error: unknown) => {
        // What no HTTP client can put into a header never arrives.
        if (!(error instanceof TypeError)) throw error;
      });
    }
  });

  test('the service answers as before', async () => {
    expect((await call(service.url, 'GET', '/health/ready')).status).toBe(200);
    const { token } = town.zara;
    expect((await call(service.url, 'GET', '/community', { token })).body['status']).toBe('in-force');
  });
});
