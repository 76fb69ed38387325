// What a script on another website can read, once its origin is listed.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { browserOf } from '../../support/plain-browser.ts';
import { openTown } from '../../support/town-builders.ts';
import type { TestTown } from '../../support/town.ts';

const LISTED = 'https://town.example';
const ALSO_LISTED = 'http://localhost:3000';
const UNLISTED = 'https://evil.example';

let town: TestTown;

beforeAll(async () => {
  town = await openTown({ argv: ['--allow-origins', `HTTPS://Town.example:443/,${ALSO_LISTED}`] });
});
afterAll(() => town.close());

async function ask(path: string, headers: Record<string, string>, method = 'GET') {
  const response = await fetch(town.url + path, { method, headers });
  await response.body?.cancel();
  const readableBy = response.headers.get('access-control-allow-origin');
  return { status: response.status, readableBy, headers: Object.fromEntries(response.headers) };
}

const preflight = (origin: string, method: string) =>
  ask('/members', { origin, 'access-control-request-method': method }, 'OPTIONS');

test('a listed origin reads with a bearer token, and sees the position and the ETag', async () => {
  expect(await preflight(LISTED, 'GET')).toMatchObject({
    status: 204,
    readableBy: LISTED,
    headers: { 'access-control-allow-headers': expect.stringContaining('authorization') },
  });
  const read = await ask('/members', { origin: LISTED, authorization: `Bearer ${town.zara.token}` });
  expect(read).toMatchObject({
    status: 200,
    readableBy: LISTED,
    headers: {
      'access-control-expose-headers': expect.stringContaining('etag, biolithic-position'),
      'cross-origin-resource-policy': 'cross-origin',
      vary: expect.stringMatching(/authorization.*, origin$/),
    },
  });
  expect(read.headers).not.toHaveProperty('access-control-allow-credentials');
});

test('it can read refusals and the feed too', async () => {
  expect(await ask('/nowhere', { origin: LISTED })).toMatchObject({ status: 404, readableBy: LISTED });
  expect(await ask('/feed', { origin: LISTED })).toMatchObject({ status: 200, readableBy: LISTED });
});

test('it is never answered as the owner of a cookie', async () => {
  const { cookie } = await browserOf(town.service, town.zara.id);
  expect((await ask('/members', { cookie })).status).toBe(200);
  expect(await ask('/members', { cookie, origin: LISTED })).toMatchObject({ status: 401, readableBy: LISTED });
});

test('it cannot send commands, and an unlisted origin cannot read', async () => {
  const refused = [
    await preflight(LISTED, 'POST'),
    await ask('/proposals', { origin: LISTED }, 'POST'),
    await preflight(UNLISTED, 'GET'),
    await ask('/protocols', { origin: UNLISTED }),
  ];
  expect(refused.map(({ readableBy }) => readableBy)).toEqual([null, null, null, null]);
  expect(refused.at(-1)?.headers['vary']).toMatch(/origin$/);
});

test('a response that is cached for crowds names each reader’s own origin', async () => {
  const answers = await Promise.all(
    [LISTED, ALSO_LISTED, UNLISTED].map((origin) => ask('/live', { origin, accept: 'text/html' })),
  );
  expect(answers.map(({ status, readableBy }) => [status, readableBy])).toEqual([
    [200, LISTED],
    [200, ALSO_LISTED],
    [200, null],
  ]);
});
