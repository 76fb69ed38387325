// Bodies made from the service's own OpenAPI document, wrong in one place each: what the document forbids is refused as malformed, on
// every route and in every place, and nothing is a fault of the service.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { mutations, validBody, type Json, type Mutated } from '../support/bodies.ts';
import { journey } from '../support/journey.ts';
import { endsTokens, inApi, newAjv, routesOf, type ApiDescription, type Route } from '../support/openapi.ts';
import { quickRequest } from '../support/quick-request.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { call } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';
import { THOROUGH } from '../support/thorough.ts';

journey();

/** Parts of paths that are no ids. */
const NAMED: Readonly<Record<string, string>> = {
  unit: 'KGM',
  role: 'keeper',
  scope: 'all',
  medium: 'a1'.repeat(32),
  attachment: 'a1'.repeat(32),
  number: '1',
  key: '1',
  note: '1',
};

const AT_ONCE = 8;
/** In characters. */
const LONG = 5_000;
const REFUSED_AS = ['MalformedRequest', 'NotJson', 'ListTooLong', 'NestedTooDeeply'];
/** A sensor's alarm matters more than the form of its reading. */
const FORGIVEN = /^POST \/device-alarms reading: (null|""|-?[\d.]+)$/;

let service: ServiceHere;
let tokens: readonly string[];
let document: ApiDescription;
let routes: Route[];

beforeAll(async () => {
  service = await startTestService({ argv: ['--clock', 'simulated'] });
  await service.passTime('2030-01-01T00:00:00Z');
  const { zara, oren, community, makes, does } = await TestTown.found(service);
  const site = await makes(zara, 'POST /places', { name: 'Boiler room', party: community });
  const { secret } = (await does(zara, 'POST /devices', { site, name: 'Gas sensor' })).body;
  // One of the routes makes Zara resign, so later ones need another steward.
  tokens = [zara.token, await service.operatorToken(), oren.token, secret as string];
  document = (await call(service.url, 'GET', '/openapi.json')).body as unknown as ApiDescription;
  routes = routesOf(document)
    .filter(({ operation }) => operation.requestBody?.content['application/json'])
    .filter((route) => !endsTokens(route));
});

afterAll(() => service?.close());

const schemaOf = ({ operation }: Route): object => operation.requestBody?.content['application/json']?.schema as object;

interface Answered {
  readonly status: number;
  readonly name: string;
}

async function send({ method, path }: Route, token: string, text: string): Promise<Answered> {
  const response = await quickRequest(
    service.url + path.replaceAll(/\{(\w+)\}/g, (_, name: string) => NAMED[name] ?? randomUUID()),
    {
      method: method.toUpperCase(),
      headers: {
        authorization: `Bearer ${token}`,
        'idempotency-key': randomUUID(),
        'content-type': 'application/json',
      },
      body: text,
    },
  );
  const body = JSON.parse(response.text) as { name?: string };
  return { status: response.status, name: response.status < 400 ? '' : (body.name ?? '') };
}

/** Who may ask for the route: the body is not looked at before. */
async function tokenFor(route: Route, body: Json): Promise<string> {
  for (const token of tokens) if ((await send(route, token, JSON.stringify(body))).status !== 403) return token;
  return tokens[0] as string;
}

const isRefusedAsMalformed = ({ status, name }: Answered, text: string): boolean =>
  (status === 400 && REFUSED_AS.includes(name)) || (status === 413 && text.length > 200_000);

const kinds = new Set<string>();
let again = 0;

/** Many places have the same schema. The first gets every wrong value, and each of the others gets a tenth of them. */
function* worthTrying(all: Iterable<Mutated>): Generator<Mutated> {
  for (const one of all) {
    if (kinds.has(one.kind) && (again += 1) % 10 > 0) continue;
    kinds.add(one.kind);
    yield one;
  }
}

describe('a body that is wrong in one place', () => {
  test('is tried on every route that takes a body', () => expect(routes.length).toBeGreaterThan(25));

  test('is refused as malformed where the API document forbids it, and never causes a server error', async () => {
    const ajv = newAjv({ allErrors: false });
    ajv.addSchema({ $id: 'api', components: document.components });
    const faults: string[] = [];
    let tried = 0;
    let forbidden = 0;
    for (const route of routes) {
      const id = `${route.method.toUpperCase()} ${route.path}`;
      const validate = ajv.compile(inApi(schemaOf(route)));
      const body = validBody(schemaOf(route), document.components.schemas);
      expect([id, body, validate(body)]).toEqual([id, body, true]);
      const token = await tokenFor(route, body);
      const { status, name } = await send(route, token, JSON.stringify(body));
      if (REFUSED_AS.includes(name) || status >= 500)
        faults.push(`${id} refuses a body that is as described: ${status} ${name}`);
      const all = mutations(body, schemaOf(route), document.components.schemas);
      const next = THOROUGH ? all : worthTrying(all);
      const worker = async (): Promise<void> => {
        for (const one of next) {
          const text = one.text();
          const answer = await send(route, token, text);
          tried += 1;
          const isRefused = isRefusedAsMalformed(answer, text);
          // A refused body cannot fail this test, so skip parsing long ones.
          if (isRefused && text.length > LONG) continue;
          const isForbidden = !validate(JSON.parse(text));
          if (isForbidden) forbidden += 1;
          const told = `${answer.status} ${answer.name}`;
          if (answer.status >= 500) faults.push(`${id} ${one.how}: ${told}`);
          else if (isForbidden && !isRefused && !FORGIVEN.test(`${id} ${one.how}`))
            faults.push(`${id} ${one.how}, which the document forbids: ${told}`);
        }
      };
      await Promise.all(Array.from({ length: AT_ONCE }, worker));
    }
    expect(faults).toEqual([]);
    expect([tried > 3_000, forbidden > 2_500]).toEqual([true, true]);
  }, 1_800_000);

  test('leaves the service as it was', async () => {
    expect((await call(service.url, 'GET', '/health/ready')).status).toBe(200);
    expect((await call(service.url, 'GET', '/community')).body['status']).toBe('in-force');
  });
});
