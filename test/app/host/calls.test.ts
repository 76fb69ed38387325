// A host's commands and reads go through Nest's buses, under the same rules as over HTTP.
import { randomUUID } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Controller, Get } from '@nestjs/common';
import { QueryBus } from '@nestjs/cqrs';
import request from 'supertest';
import { Read, Refused } from '#app/library/index.ts';
import { Call } from '#app/library/parts.ts';
import { OPERATOR, SYSTEM_ACTOR } from '#kernel';
import { RegisterMaterial, RegisterParty, startHost, type Host } from '../../support/host.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import type { TestTown } from '../../support/town.ts';

class RenameParty extends Call {
  readonly route = 'PUT /parties/{party}/name';
}

@Controller()
class Shop {
  constructor(private readonly queries: QueryBus) {}

  @Get('stock')
  stock() {
    return this.queries.execute(new Read('/my-page'));
  }
}

const redirect = (_: unknown, response: ServerResponse) =>
  response.writeHead(301, { location: 'https://town.example' }).end();

const directory = temporaryDirectory();
let host: Host;
let town: TestTown;
let asZara: { as: string };

beforeAll(async () => {
  host = await startHost(directory.path, {
    controllers: [Shop],
    options: { rateLimit: 5 },
    setUp: (app) => app.use('/lots', redirect),
  });
  town = await host.foundTown();
  asZara = { as: town.zara.id };
});

afterAll(async () => {
  await host.app.close();
  directory.remove();
});

const send = (command: Call) => host.commands.execute(command) as Promise<{ id: string; position: number }>;
const read = (...query: ConstructorParameters<typeof Read>) => host.queries.execute(new Read(...query));
const outsider = (name: string) => ({ kind: 'external', name });

async function refusalOf(call: Promise<unknown>) {
  const error: unknown = await call.catch((thrown: unknown) => thrown);
  if (error instanceof Refused) return error.problem;
  throw new Error(`not refused: ${String(error)}`);
}

test('a command is recorded in the person’s name, and a read gives what HTTP gives, also of the past', async () => {
  const { id: party, position } = await send(new RegisterParty(outsider('Meridain'), asZara));
  expect(host.log.readAll(position - 1, 1)[0]?.metadata.actor).toBe(town.zara.id);
  await send(new RenameParty({ party, name: 'Meridian' }, asZara));

  const now = await read('/parties/{party}', { party, ...asZara });
  expect(now).toEqual((await town.zara.reads(`/parties/${party}`)).body);
  expect(now).toMatchObject({ name: 'Meridian' });
  expect(await read('/parties/{party}', { party: party.toUpperCase(), as: asZara.as.toUpperCase() })).toEqual(now);
  expect(await read('/parties/{party}', { party, asOf: position, ...asZara })).toMatchObject({ name: 'Meridain' });
  expect(await read('/parties', { asOf: new Date(0), kind: undefined, ...asZara })).toMatchObject({ rows: [] });
});

test('a refusal is the one that HTTP gives, as a typed error', async () => {
  const mara = await town.member('Mara');
  for (const [who, body] of [
    [mara, outsider('Not hers to add')],
    [town.zara, { ...outsider('Too much'), colour: 'red' }],
  ] as const) {
    const { instance: _, ...overHttp } = (await town.tries(who, 'POST /parties', body)).body;
    expect(await refusalOf(send(new RegisterParty(body, { as: who.id })))).toMatchObject(overHttp);
  }
});

test('a controller that lets a refusal pass sends it with its status', async () => {
  expect((await request(host.url).get('/stock').expect(401)).body.name).toBe('TokenRequired');
});

test.each([SYSTEM_ACTOR, OPERATOR, 'Zara', ''])('nobody acts or reads as "%s"', async (as) => {
  await expect(send(new RegisterParty(outsider('Nobody’s'), { as }))).rejects.toThrow(
    'RegisterParty needs a person’s id',
  );
  await expect(read('/parties', { as })).rejects.toThrow('needs a person’s id');
});

test('a command needs a sender whom the community knows', async () => {
  await expect(send(new RegisterParty(outsider('Nobody’s'), {}))).rejects.toThrow('in "as", not undefined');
  const refusal = await refusalOf(send(new RegisterParty(outsider('A stranger’s'), { as: randomUUID() })));
  expect(refusal.name).toBe('NotLinked');
});

test('nobody acts for a party that they do not represent', async () => {
  const { id } = await send(new RegisterParty(outsider('Halden'), asZara));
  const refusal = await refusalOf(read('/parties', { ...asZara, onBehalfOf: id }));
  expect(refusal.name).toBe('NotRepresentative');
});

test('a key makes a command take effect once, and serves other commands too', async () => {
  const sender = { ...asZara, key: 'event 17, für alle' };
  const first = await send(new RegisterParty(outsider('Once'), sender));
  expect(await send(new RegisterParty(outsider('Once'), sender))).toEqual(first);
  const glass = await send(new RegisterMaterial({ material: 'glass', name: 'Glass', productClass: 'glass' }, sender));
  expect(glass.position).toBeGreaterThan(first.position);
});

test('a burst, as of a saga that catches up, meets no rate limit', async () => {
  const burst = Array.from({ length: 120 }, () => read('/materials', asZara));
  expect(await Promise.all(burst)).toHaveLength(120);
});

test('middleware that answers in our place is named as the cause', async () => {
  await expect(read('/lots', asZara)).rejects.toThrow('/lots was answered with 301 before it reached Biolithic');
});

test.each([undefined, '', '..'])('a path parameter of %j leads to no other route', async (party) => {
  expect(await refusalOf(read('/parties/{party}', { party, ...asZara }))).toMatchObject({ name: 'MalformedRequest' });
});

test.each(['/stock', '/feed', '/views', '/nowhere'])('%s cannot be read on the bus', async (path) => {
  expect(await refusalOf(read(path, asZara))).toMatchObject({ name: 'NoSuchRoute', details: { path } });
});
