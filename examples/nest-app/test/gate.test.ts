import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { CommandBus, QueryBus } from '@nestjs/cqrs';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { Test } from '@nestjs/testing';
import { Biolithic, BIOLITHIC_OPTIONS, Read, Refused, type BiolithicOptions } from 'biolithic';
import * as command from 'biolithic/commands';
import request from 'supertest';
import { AppModule } from '../src/app.module.js';
import { addSwaggerUi } from '../src/swagger.js';

interface Person {
  person: string;
  token: string;
}

const data = mkdtempSync(path.join(tmpdir(), 'gate-'));
let app: NestFastifyApplication;
let biolithic: Biolithic;
let commands: CommandBus;
let queries: QueryBus;
let zara: Person;
let founders: Person[];
let lucan: Person;
let meridian: string;
let beforeTheVote: number;

const http = () => request(app.getHttpServer());
const bearer = ({ token }: { token: string }) => ({ Authorization: `Bearer ${token}` });

/** Founding and joining go over HTTP, because nobody is known yet. */
async function post(url: string, body: object, headers = {}) {
  const response = await http().post(url).set(headers).set('Idempotency-Key', randomUUID()).send(body);
  if (!response.ok) throw new Error(response.text);
  return response.body;
}

const join = ({ invitation, code }: { invitation: string; code: string }, name: string): Promise<Person> =>
  post(`/invitations/${invitation}/acceptance`, { name, code });

async function foundTown(): Promise<void> {
  const town = { name: 'Rivermouth', timeZone: 'UTC', language: 'en', charterText: 'What we reclaim is ours.' };
  const founder = bearer({ token: await biolithic.founderToken() });
  const { invitations, ...first } = await post(
    '/community',
    { ...town, founderName: 'Zara', founders: 3, foundersAreKeepers: true },
    founder,
  );
  zara = first;
  founders = [zara, await join(invitations[0], 'Rosa'), await join(invitations[1], 'Oren')];
  for (const { person } of founders) await commands.execute(new command.AcceptCharter({}, { as: person }));
}

async function voteToKeepCopper(): Promise<void> {
  const as = { as: zara.person };
  await commands.execute(
    new command.RegisterMaterial({ material: 'copper', name: 'Copper', productClass: 'metal' }, as),
  );
  const { id: proposal, position } = await commands.execute(
    new command.DraftProposal(
      {
        title: 'Copper stays here',
        prose: 'We need it for the grid.',
        measure: {
          kind: 'adopt-protocol',
          protocol: 'copper-stays',
          clauses: [{ kind: 'untouchable', id: 'copper', materials: ['copper'], parties: 'all-external' }],
        },
      },
      as,
    ),
  );
  beforeTheVote = position;
  await commands.execute(new command.SubmitProposal({ proposal }, as));
  const steward = { as: founders[1].person };
  await commands.execute(new command.AdmitProposal({ proposal, textRevision: 1 }, steward));
  await commands.execute(new command.FreezeProposal({ proposal, textRevision: 1 }, steward));
  const { opensAt, closesAt } = await queries.execute(new Read('/proposals/{proposal}', { proposal, ...as }));
  await biolithic.passTime(String(opensAt));
  for (const { person } of founders)
    await commands.execute(new command.CastBallot({ proposal, choice: 'yes' }, { as: person }));
  await biolithic.passTime(String(closesAt));
}

async function inviteOutsider(): Promise<void> {
  const as = { as: zara.person };
  ({ id: meridian } = await commands.execute(new command.RegisterParty({ kind: 'external', name: 'Meridian' }, as)));
  const until = new Date(Date.parse(biolithic.now()) + 30 * 86_400_000).toISOString();
  const invitation = await commands.execute(
    new command.InviteRepresentative({ party: meridian, scope: ['requests'], until }, as),
  );
  lucan = await join(invitation, 'Lucan');
}

beforeAll(async () => {
  process.env.GATE_KEY = 'open-sesame';
  const module = await Test.createTestingModule({ imports: [AppModule] })
    .overrideProvider(BIOLITHIC_OPTIONS)
    .useValue({ data, clock: 'simulated', logLevel: 'warn' } satisfies BiolithicOptions)
    .compile();
  app = module.createNestApplication<NestFastifyApplication>(new FastifyAdapter());
  addSwaggerUi(app);
  await app.init();
  await app.getHttpAdapter().getInstance().ready();
  biolithic = app.get(Biolithic);
  commands = app.get(CommandBus);
  queries = app.get(QueryBus);

  await foundTown();
  await voteToKeepCopper();
  await inviteOutsider();
  process.env.GATE_STEWARD = (await http().get('/gate/steward').set(bearer(zara)).expect(200)).body.data;
});

afterAll(async () => {
  await app.close();
  rmSync(data, { recursive: true });
});

test('the gate is warned of an outsider who asks for copper', async () => {
  const wanted = {
    party: meridian,
    material: 'copper',
    quantity: { amount: '500', unit: 'KGM' },
    purpose: 'Resale',
  } as const;
  const asking = commands.execute(new command.RequestMaterial(wanted, { as: lucan.person, onBehalfOf: meridian }));
  await expect(asking).rejects.toBeInstanceOf(Refused);
  await expect(asking).rejects.toMatchObject({ problem: { name: 'DeniedByProtocol' } });

  await biolithic.eventsHandled();
  const { body } = await http().get('/gate/warnings').set('Gate-Key', 'open-sesame').expect(200);
  expect(body.data).toEqual(['Meridian was refused copper.']);
});

test('a sabotage report gets its first task', async () => {
  const as = { as: zara.person };
  await commands.execute(new command.ReportSabotage({ newPlace: 'North gate', statement: 'The lock was cut.' }, as));
  await biolithic.eventsHandled();

  const { rows } = await queries.execute(new Read('/incidents', as));
  const { tasks } = await queries.execute(new Read('/incidents/{incident}/response', { incident: rows[0].key, ...as }));
  expect(tasks).toMatchObject([{ title: 'Check the locks' }]);
});

test('the rules can be read as they are, and as they were', async () => {
  const { body } = await http().get('/gate/rules').set(bearer(zara)).expect(200);
  expect(body.data).toEqual(['Copper stays here']);
  const { rows } = await queries.execute(new Read('/protocols', { as: zara.person, asOf: beforeTheVote }));
  expect(rows).toEqual([]);
});

test('a route for stewards is closed to others', async () => {
  await http().get('/gate/steward').expect(401);
  await http().get('/gate/steward').set(bearer(lucan)).expect(403);
});

test('our guard and interceptor leave Biolithic’s API and pages alone', async () => {
  await http().get('/gate/warnings').expect(403);
  const { body } = await http().get('/protocols').set(bearer(zara)).expect(200);
  expect(body.rows).toHaveLength(1);
  await http()
    .get('/')
    .accept('text/html')
    .expect(200, /Rivermouth/);
});

test('Swagger UI shows the core file', async () => {
  await http().get('/swagger').expect(200);
  await http()
    .get('/swagger/swagger-ui-init.js')
    .expect(200, /openapi-core\.json/);
  const { body } = await http().get('/openapi-core.json').expect(200);
  expect(body.paths).toHaveProperty(['/protocols']);
  const own = await http().get('/swagger-json').expect(200);
  expect(Object.keys(own.body.paths)).toEqual(['/gate/warnings', '/gate/steward', '/gate/rules']);
});
