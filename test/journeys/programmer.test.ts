// A programmer who has not read the reference finds the way by what the API answers.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { call, done } from '../support/requests.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { join, TestTown, type Invitation } from '../support/town.ts';

let service: ServiceHere;
let town: TestTown;

beforeAll(async () => {
  service = await startTestService();
  town = await TestTown.found(service);
});
afterAll(() => service?.close());

async function ask(route: string, body?: object, token = town.zara.token) {
  const [method = '', path = ''] = route.split(' ');
  return (await call(service.url, method, path, { token, body })).body;
}
const hintAt = async (route: string, body?: object) => (await ask(route, body))['hint'];
const pageAt = async (path: string) => (await fetch(service.url + path, { headers: { accept: 'text/html' } })).text();

const RESOLUTION = { title: 'Soup on Fridays', prose: 'For all.', measure: { kind: 'resolution' } };
const draft = async () => String((await ask('POST /proposals', RESOLUTION, town.oren.token))['id']);

describe('the first address', () => {
  test('gives a program links that all lead somewhere', async () => {
    const links = (await done(service.url, 'GET', '/')).body['links'] as Record<string, string>;
    expect(links).toMatchObject({
      docs: '/docs',
      openapiCore: '/openapi-core.json',
      openapi: '/openapi.json',
      projections: '/views',
    });
    for (const path of Object.values(links)) {
      const { status, body } = await fetch(service.url + path);
      await body?.cancel();
      expect(`${status} ${path}`).toMatch(/^(200|401) /);
    }
  });

  test('still gives a browser the first page', async () => {
    expect(await pageAt('/')).toContain('<html');
  });
});

describe('a wrong address', () => {
  test.each([
    ['GET /attempts', '`GET /siphon-attempts`'],
    ['GET /SiphonAttempts', '`GET /siphon-attempts`'],
    ['GET /projections', '`GET /views`'],
    ['POST /projections/protocol-status/replay', '`POST /views/rebuild`'],
    ['GET /meetings/12/minutes', '`GET /sessions/{session}/minutes`'],
    ['GET /disputes', '`GET /cases` or `GET /proposals/{proposal}/disputes`'],
    ['GET /blocked-offers', '`GET /denied-offers`'],
    ['GET /alarms', '`GET /incidents`'],
    ['GET /decisions', '`GET /proposals`'],
    ['GET /votes', '`GET /proposals` or `GET /council/votes`'],
    ['GET /rules', '`GET /protocols`'],
    ['GET /books', '`GET /ledger`'],
    ['GET /annual-reports', '`GET /documentaries`'],
    ['POST /proposals/12/submit', '`POST /proposals/{proposal}/submission`'],
    ['PUT /proposals/12/vote', '`PUT /proposals/{proposal}/ballot`'],
    ['GET /lot/12', '`GET /lots/{lot}`'],
    ['POST /sabotage-reports', '`POST /sabotage`'],
    ['POST /party', '`POST /parties`'],
    ['GET /protocls?limit=1', '`GET /protocols`'],
    ['GET /api/v1/lots', '`GET /lots`'],
  ])('such as %s leads to %s', async (route, right) => {
    expect(await ask(route)).toMatchObject({ status: 404, name: 'NoSuchRoute', hint: `Did you mean ${right}?` });
  });

  test.each(['/login', '/constructor', '/x'.repeat(3_000)])(
    'that is like no other leads to the links (%#)',
    async (path) => {
      expect(await hintAt(`GET ${path}`)).toBe('`GET /` lists the main routes.');
    },
  );

  test.each([
    ['POST /siphon-attempts', /`POST \/requests`.*`POST \/reported-attempts`/],
    ['POST /refused-requests', /`POST \/requests`.*`POST \/reported-attempts`/],
    ['POST /proposals/12/enact', /enacts a proposal by itself/],
    ['POST /protocols/copper/enact', /enacts a proposal by itself/],
  ])('such as %s says what causes the thing', async (route, hint) => {
    expect(await hintAt(route, {})).toMatch(hint);
  });

  test('names no route on a page', async () => {
    expect(await pageAt('/attempts')).not.toContain('Did you mean');
  });
});

describe('a refusal', () => {
  test('of a method names the methods to use', async () => {
    expect(await hintAt('GET /views/rebuild')).toBe('Use `POST /views/rebuild`.');
    expect(await hintAt('DELETE /lots')).toMatch(/^Use `(GET|POST) \/lots` or `(GET|POST) \/lots`\.$/);
  });

  test('of a page number names the cursor', async () => {
    expect(await hintAt('GET /lots?page=2')).toContain('`next` of the last response as `cursor`');
  });

  test('of a time in the future names the latest one that works', async () => {
    const [latest] = /\d{4}-\S+Z/.exec(String(await hintAt('GET /proposals?asOf=2999-01-01'))) ?? [];
    expect(await ask(`GET /proposals?asOf=${latest}`)).toHaveProperty('rows');
  });

  test('of any other unknown field names those that the route takes', async () => {
    expect(await hintAt('GET /community?page=2')).toBe('This route takes `asOf` and `waitFor`.');
    expect(await hintAt(`POST /proposals/${await draft()}/admission`, { revision: 1 })).toBe(
      'This route takes `textRevision`.',
    );
  });

  test('of a sabotage report without a place names the fields for one', async () => {
    expect(await ask('POST /sabotage', { statement: 'The lock was cut.' })).toMatchObject({
      name: 'NeedsOnePlace',
      hint: expect.stringContaining('exactly one of `facility`, `site` and `newPlace`'),
    });
  });

  test('to call a vote too early names each step that is missing', async () => {
    const path = `/proposals/${await draft()}`;
    expect(await hintAt(`POST ${path}/freeze`)).toContain('`POST /proposals/{proposal}/submission`');
    await ask(`POST ${path}/submission`, undefined, town.oren.token);
    expect(await hintAt(`POST ${path}/freeze`)).toContain('`POST /proposals/{proposal}/admission`');
  });

  test('to rebuild a projection says where to get the token, and the names', async () => {
    const { body: anonymous } = await call(service.url, 'POST', '/views/rebuild');
    for (const hint of [anonymous['hint'], await hintAt('POST /views/rebuild')])
      expect(hint).toContain('biolithic token --operator');
    const unknown = await ask('POST /views/rebuild', { views: ['weather'] }, await service.operatorToken());
    expect(unknown['hint']).toContain('`GET /views`');
  });

  test('to read as a member says where to get that token, also to the operator', async () => {
    const { body: anonymous } = await call(service.url, 'GET', '/my-page');
    const operator = await ask('GET /lots', undefined, await service.operatorToken());
    for (const { hint } of [anonymous, operator]) expect(hint).toContain('biolithic token NAME');
    expect(anonymous['hint']).toContain('on My page');
  });

  test('for a case file of an unknown kind lists the kinds', async () => {
    expect(await hintAt(`GET /case-files/proposal/${await draft()}`)).toContain('`vote`');
  });

  test.each([
    ['occurredAt', 'POST /sabotage', { statement: 'The lock was cut.', occurredAt: 7 }],
    ['address', 'PUT /my-page/contact', { address: 7 }],
    ['measure.kind', 'POST /proposals', { ...RESOLUTION, measure: { kind: 7, protocol: 'copper', clauses: [] } }],
  ])('of a number as %s has one problem', async (property, route, body) => {
    expect((await ask(route, body))['details']).toEqual({ problems: [expect.objectContaining({ property })] });
  });
});

test('the hints lead from an empty service to a community in force', async () => {
  const empty = await startTestService();
  const post = async (path: string, token?: string, body?: object) =>
    (await call(empty.url, 'POST', path, { ...(token && { token }), body })).body;
  try {
    const founding = {
      name: 'Quay',
      timeZone: 'UTC',
      language: 'en',
      charterText: 'Ours.',
      founderName: 'Zara',
      founders: 3,
    };
    expect((await post('/community', undefined, founding))['hint']).toContain('biolithic token --first-founder');
    expect((await post('/views/rebuild'))['hint']).toContain('--operator');
    const token = await empty.founderToken();
    expect((await post('/proposals', token, RESOLUTION))['hint']).toContain('`POST /community`');
    const { invitations } = await post('/community', token, founding);
    const early = { '/proposals': RESOLUTION, '/invitations': {}, '/parties': { kind: 'external', name: 'Dealer' } };
    for (const [path, body] of Object.entries(early))
      expect(await post(path, token, body)).toMatchObject({
        hint: expect.stringContaining('`POST /charter/acceptance`'),
      });
    await post('/charter/acceptance', token);
    for (const [index, invitation] of (invitations as Invitation[]).entries())
      await post('/charter/acceptance', (await join(empty.url, invitation, `Founder ${index}`)).token);
    const { id } = await post('/proposals', token, RESOLUTION);
    await post(`/proposals/${id}/submission`, token);
    const { status, hint } = await post(`/proposals/${id}/admission`, token);
    expect([status, hint]).toEqual([403, undefined]);
  } finally {
    await empty.close();
  }
});

describe('a case file', () => {
  test('is the download for a program that asks for no format, and a problem if there is none', async () => {
    const path = `/proposals/${await draft()}`;
    await ask(`POST ${path}/submission`, undefined, town.oren.token);
    await ask(`POST ${path}/admission`);
    const file = path.replace('/proposals', '/case-files/vote');
    expect((await ask(`GET ${file}`))['text']).toContain('biolithic-case-file-1');
    expect(await ask(`GET ${file}?with=names`)).toMatchObject({ status: 403, name: 'NamesForPartiesOnly' });
    expect(await ask(`GET /case-files/vote/${town.zara.id}`)).toMatchObject({ status: 404, name: 'NotFound' });
  });
});
