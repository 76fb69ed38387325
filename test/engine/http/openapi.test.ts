// The document that the service gives of itself.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import request from 'supertest';
import type { Schema } from '#engine/http/openapi';
import { catalogue } from '#registry.ts';
import { API_GROUPS } from '#reference';
import { faultsOf, routesOf, type ApiDescription, type Operation } from '../../support/openapi.ts';
import { startTestService, type TestService } from '../../support/service.ts';
import { openToyService, type ToyService } from './toy-service.ts';

let toy: ToyService;
let document: ApiDescription;
beforeAll(async () => {
  toy = await openToyService();
  document = (await request(toy.url).get('/openapi.json')).body as ApiDescription;
});
afterAll(() => toy.close());

const of = (method: string, path: string): Operation =>
  routesOf(document).find((route) => route.method === method && route.path === path)?.operation as Operation;
const named = (operation: Operation): string[] =>
  operation.parameters.map((one) => `${one.in} ${one.name}${one.required ? '!' : ''}`);
const problems = (operation: Operation, status: number): string[] => {
  const schema = operation.responses[status]?.content?.['application/problem+json']?.schema as
    | { allOf: [unknown, { properties: { name: { enum: string[] } } }] }
    | undefined;
  return schema?.allOf[1].properties.name.enum ?? [];
};

describe('the document', () => {
  test('has no faults', () => {
    expect(faultsOf(document)).toEqual([]);
  });

  test('has every route', () => {
    expect(
      routesOf(document)
        .map(({ method, path }) => `${method} ${path}`)
        .toSorted(),
    ).toEqual([
      'get /events',
      'get /feed',
      'get /health/live',
      'get /health/ready',
      'get /metrics',
      'get /notes',
      'get /notes/forgotten/route',
      'get /notes/{note}',
      'get /openapi.json',
      'get /views',
      'post /notes',
      'post /notes/clear',
      'post /notes/pictures',
      'post /notes/{note}/hide',
      'post /views/rebuild',
    ]);
  });

  test('derives a command’s properties and constraints from its class, with path parameters separate', () => {
    const pin = of('post', '/notes');
    expect(pin.requestBody).toEqual({
      required: true,
      content: { 'application/json': { schema: { $ref: '#/components/schemas/PinNote' } } },
    });
    expect(document.components.schemas['PinNote']).toEqual({
      type: 'object',
      properties: {
        text: { type: 'string', minLength: 1, maxLength: 2000 },
        frame: { $ref: '#/components/schemas/Frame', type: 'object' },
      },
      required: ['text'],
      additionalProperties: false,
    });
    expect(document.components.schemas['Frame']).toMatchObject({
      properties: { width: { minimum: 1, maximum: 10 } },
      additionalProperties: false,
    });
    const hide = of('post', '/notes/{note}/hide');
    expect(document.components.schemas['HideNote']).toMatchObject({
      properties: { because: { enum: ['old', 'wrong'] } },
    });
    expect((document.components.schemas['HideNote'] as { properties: object }).properties).not.toHaveProperty('note');
    expect(named(hide)).toEqual([
      'path note!',
      'header Idempotency-Key!',
      'header If-Match',
      'header Biolithic-On-Behalf-Of',
      'header Biolithic-Dry-Run',
    ]);
    expect(hide.parameters[0]?.schema).toEqual({ type: 'string', pattern: '^[0-9a-f-]{36}$' });
  });

  test('describes the parameters of reads and lists', () => {
    expect(named(of('get', '/notes'))).toEqual([
      'query asOf',
      'query waitFor',
      'header If-None-Match',
      'query by',
      'query cursor',
      'query limit',
    ]);
    expect(named(of('get', '/feed'))).toEqual([
      'query positions',
      'query quiet',
      'query staleness',
      'query after',
      'query types',
      'header Last-Event-ID',
    ]);
  });

  test('names the problems of each route', () => {
    const pin = of('post', '/notes');
    expect(problems(pin, 422)).toEqual(['NoDryRun', 'IdempotencyKeyReused', 'ToyRudeNote']);
    expect(problems(pin, 412)).toEqual(['StreamChanged']);
    expect(problems(pin, 403)).toContain('NotLinked');
    expect(problems(of('post', '/notes/pictures'), 403)).toEqual([
      'AccessKeyNotAllowed',
      'NotRepresentative',
      'RoleRequired',
    ]);
    expect(problems(pin, 500)).toEqual(['InternalError']);
    expect(problems(of('get', '/notes'), 401)).toEqual(['InvalidToken', 'InvalidAccessKey']);
  });
});

/** A shared parameter has its description among the components. */
const isShared = ({ $ref }: { $ref?: string }) => $ref?.startsWith('#/components/parameters/');

/** The path to each property, parameter and header without a description, at any depth. */
function undescribed(node: unknown, path: readonly string[] = []): string[] {
  if (typeof node !== 'object' || node === null) return [];
  const needsOne = ['properties', 'parameters', 'headers'].includes(path.at(-1) ?? '');
  return Object.entries(node).flatMap(([key, child]) => {
    const here = [...path, child?.in ? child.name : key];
    return [
      ...(needsOne && !child.description && !isShared(child) ? [here.join(' ')] : []),
      ...undescribed(child, here),
    ];
  });
}

describe('descriptions', () => {
  let service: TestService;
  beforeAll(async () => {
    // A simulated clock adds its own routes.
    service = await startTestService({ argv: ['--clock', 'simulated'] });
  });
  afterAll(() => service.close());

  test('every property, parameter and header of the real service has one', async () => {
    const { body } = await request(service.url).get('/openapi.json').expect(200);
    // Only the events that programs use most describe every property: see below.
    expect(undescribed(body).filter((path) => !/^components schemas (Event\w+|\w+Event allOf) /.test(path))).toEqual(
      [],
    );
  });

  test('every JSON response has a named schema', async () => {
    const { body } = await request(service.url).get('/openapi.json').expect(200);
    const unnamed = routesOf(body).filter(({ operation }) =>
      Object.values(operation.responses).some(({ content }) => {
        const schema = content?.['application/json']?.schema;
        return schema !== undefined && !('$ref' in schema);
      }),
    );
    expect(unnamed.map(({ operation }) => operation.operationId)).toEqual([]);
  });

  test('every property of the events that programs use most has one', async () => {
    const { body } = await request(service.url).get('/openapi.json').expect(200);
    const names = [
      'LotRegistered QuantityBooked LotSplit LotMerged LotMoved MaterialRequested',
      'CustodyOffered OfferAccepted OfferDeclined OfferWithdrawn OfferLapsed',
      'ProposalDrafted ProposalSubmitted ProposalFrozen VotingOpened BallotCast ProposalCertified ProposalEnacted',
      'ProtocolEnacted ProtocolRepealed ProtocolEnded',
      'SiphonAttempted SabotageReported SabotageCorroborated SabotageConfirmed',
    ].flatMap((line) => line.split(' '));
    const missing = names.flatMap((name) => {
      const { data } = body.components.schemas[`${name}Event`].allOf[1].properties;
      const variants: { properties: Record<string, { description?: string }> }[] = data.anyOf ?? [data];
      const properties = variants.flatMap((variant) => Object.entries(variant.properties));
      return properties.flatMap(([property, { description }]) => (description ? [] : `${name}.${property}`));
    });
    expect(missing).toEqual([]);
  });

  // structure/meanings checks that none lacks a meaning, so that this suite passes before a new event has its texts.
  test('event types are listed with their meanings, for tools and on the page', async () => {
    const { body } = await request(service.url).get('/openapi.json').expect(200);
    const listed: { const: string; description?: string }[] = body.components.schemas.EventType.oneOf;
    const types = catalogue.types().map((name) => catalogue.describe(name).wire);
    expect(listed.map((one) => one.const).toSorted()).toEqual(types.toSorted());
    expect(listed.find((one) => one.const === 'defence.siphon-attempted.v1')?.description).toContain('was refused');
    const { text } = await request(service.url).get('/docs/events').expect(200);
    expect(types.filter((type) => !text.includes(`<div id="${type}">`))).toEqual([]);
    expect(text).toContain('<code>reporter</code> reported sabotage at <code>facility</code>');
  });

  test('every route is in a group, and groups stay few and small', async () => {
    const { body } = await request(service.url).get('/openapi.json').expect(200);
    const operations = routesOf(body).map(({ operation }) => operation);
    const ungrouped = operations.filter(({ tags }) => tags.length === 0);
    expect(
      ungrouped.map(({ operationId }) => `add ${operationId} or its controller to src/reference/groups.ts`),
    ).toEqual([]);
    const known = new Set(operations.flatMap(({ operationId }) => [operationId, operationId.split('.')[0]]));
    // It has routes only with --projection.
    known.add('ProjectionController');
    const members = API_GROUPS.flatMap((group) => group.members);
    expect(members.filter((one, at) => !known.has(one) || members.indexOf(one) < at)).toEqual([]);
    const groups = [...Map.groupBy(operations, ({ tags }) => tags[0])];
    expect(groups.filter(([, routes]) => routes.length > 35).map(([name]) => `split the group ${name}`)).toEqual([]);
    expect(body.tags).toHaveLength(groups.length);
  });

  test('are never invented for items that have none', () => {
    expect(undescribed(document)).toEqual(
      expect.arrayContaining([
        'components schemas PinNote properties text',
        'paths /notes get parameters by',
        'paths /notes/{note} get parameters note',
      ]),
    );
  });
});

describe('for generators in other languages', () => {
  let schemas: Record<string, Schema>;
  let asOf: Schema;
  const unions: Schema[] = [];
  beforeAll(async () => {
    const service = await startTestService();
    const { text } = await request(service.url).get('/openapi.json');
    await service.close();
    const { components } = JSON.parse(text, (_, part) => {
      if (part?.oneOf ?? part?.anyOf) unions.push(part);
      return part;
    });
    [schemas, asOf] = [components.schemas, components.parameters.AsOf.schema];
  });

  const isObject = ({ $ref, properties, allOf }: Schema): boolean =>
    $ref ? isObject(schemas[$ref.split('/').at(-1) ?? ''] ?? {}) : Boolean(properties ?? allOf);
  const isNullable = (members: readonly Schema[]) =>
    members.length === 2 && members.some(({ type }) => type === 'null');

  test('no component is only a reference to another', () => {
    expect(Object.keys(schemas).filter((name) => schemas[name]?.$ref)).toEqual([]);
  });

  test('a oneOf of objects has a discriminator that maps to each of them', () => {
    const ofObjects = unions.filter(({ oneOf = [] }) => oneOf.some(isObject) && !isNullable(oneOf));
    expect(ofObjects).toContain(schemas['Clause']);
    for (const { oneOf, discriminator } of ofObjects) {
      const { mapping = {} }: { mapping?: object } = discriminator ?? {};
      expect(oneOf).toEqual([...new Set(Object.values(mapping))].map(($ref) => ({ $ref })));
    }
  });

  test('components refer to such a union in a way that NSwag does not follow', () => {
    const reference = { anyOf: [{ $ref: '#/components/schemas/Clause' }], multipleOf: 1 };
    expect(schemas['Protocol']?.properties?.['clauses']?.items).toEqual(reference);
    expect(schemas['AdoptProtocol']?.properties?.['clauses']?.items).toEqual(reference);
    const names = Object.keys(schemas).filter((name) => schemas[name]?.['discriminator']);
    const plainReference = new RegExp(`(?<!"anyOf":\\[\\{)"\\$ref":"#/components/schemas/(${names.join('|')})"`, 'g');
    expect(JSON.stringify(schemas).match(plainReference)).toBeNull();
    expect(unions.filter((union) => union['discriminator'])).toHaveLength(names.length);
  });

  test('objects that no property tells apart are an anyOf', () => {
    expect(schemas['Session']?.properties?.['agenda']?.items?.anyOf).toHaveLength(2);
  });

  test('a value that may be null says so in its type, unless it has a name', () => {
    const nullable = unions.map(({ oneOf, anyOf }) => oneOf ?? anyOf ?? []).filter(isNullable);
    expect(nullable.filter((members) => !members.some(({ $ref }) => $ref))).toEqual([]);
  });

  test('asOf is a string', () => {
    expect(asOf).toEqual({ type: 'string' });
  });
});
