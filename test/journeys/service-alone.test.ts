// The shortest way through Biolithic: the service without its web app, from founding a town to rebuilding its projections.
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { Test } from '@nestjs/testing';
import request from 'supertest';
import { Issuers } from '#app/issuers.ts';
import { Biolithic, BiolithicModule } from '#app/library/index.ts';
import { until } from '../support/until.ts';

const data = mkdtempSync(join(tmpdir(), 'biolithic-alone-'));
let app: NestFastifyApplication;
let biolithic: Biolithic;

beforeAll(async () => {
  // The engine and the seven areas. `npm start` imports the web app beside them.
  const imports = [BiolithicModule.forRoot({ data, clock: 'simulated', logLevel: 'silent' })];
  const module = await Test.createTestingModule({ imports }).compile();
  app = module.createNestApplication(new FastifyAdapter());
  await app.listen(0, '127.0.0.1');
  biolithic = app.get(Biolithic);
});

afterAll(async () => {
  await app.close();
  rmSync(data, { recursive: true });
});

/** Every command has a key of its own, so that sending it again is safe. */
const send = (token: string, method: 'post' | 'put', path: string, body = {}) =>
  request(app.getHttpServer())
    [method](path)
    .set({ 'Idempotency-Key': randomUUID(), ...(token && { Authorization: `Bearer ${token}` }) })
    .send(body);

async function post(token: string, path: string, body = {}) {
  const response = await send(token, 'post', path, body);
  if (!response.ok) throw new Error(response.text);
  return response.body;
}

const get = async (token: string, path: string) =>
  (await request(app.getHttpServer()).get(path).auth(token, { type: 'bearer' }).expect(200)).body;

/** Returns the new person's token. */
const acceptInvitation = async ({ invitation, code }: Record<string, string>, name: string): Promise<string> =>
  (await post('', `/invitations/${invitation}/acceptance`, { name, code })).token;

test('a town votes to keep its glass, refuses an outsider, and can replay it all', async () => {
  // Zara founds the town with two others. Once all three accept the charter, they are its members and stewards.
  const inAYear = new Date(Date.parse(biolithic.now()) + 365 * 86_400_000).toISOString();
  const firstFounder = await biolithic.founderToken();
  const {
    id: town,
    token: zara,
    invitations,
  } = await post(firstFounder, '/community', {
    name: 'Rivermouth',
    timeZone: 'UTC',
    language: 'en',
    charterText: 'What we reclaim is ours.',
    founderName: 'Zara',
    founders: 3,
    foundersAreKeepers: true,
  });
  const rosa = await acceptInvitation(invitations[0], 'Rosa');
  const oren = await acceptInvitation(invitations[1], 'Oren');
  await post(zara, '/charter/acceptance');
  await post(rosa, '/charter/acceptance');
  await post(oren, '/charter/acceptance');

  // Zara takes in some glass.
  await post(zara, '/materials', { material: 'glass', name: 'Glass', productClass: 'glass' });
  await post(zara, '/lots', {
    material: 'glass',
    quantity: { amount: '4960', unit: 'KGM' },
    method: 'weighed',
    owner: town,
    custodian: town,
    location: 'Yard',
    provenance: 'Bottle banks',
    model: 'segregated',
  });

  // Rosa proposes a protocol that keeps glass from all outsiders. Zara admits its first text, and calls the vote,
  // which freezes that text.
  const { id: proposal } = await post(rosa, '/proposals', {
    title: 'Glass stays here',
    prose: 'We need it for the greenhouses.',
    measure: {
      kind: 'adopt-protocol',
      protocol: 'glass-stays',
      clauses: [{ kind: 'untouchable', id: 'glass', materials: ['glass'], parties: 'all-external' }],
    },
  });
  await post(rosa, `/proposals/${proposal}/submission`);
  await post(zara, `/proposals/${proposal}/admission`, { textRevision: 1 });
  const called = await post(zara, `/proposals/${proposal}/freeze`, { textRevision: 1 });

  // All three vote. The service closes the vote, counts it and enacts the protocol by itself.
  const { opensAt, closesAt } = await get(zara, `/proposals/${proposal}`);
  await biolithic.passTime(opensAt);
  for (const member of [zara, rosa, oren])
    await send(member, 'put', `/proposals/${proposal}/ballot`, { choice: 'yes' }).expect(200);
  await biolithic.passTime(closesAt);
  expect(await get(zara, `/proposals/${proposal}`)).toMatchObject({ state: 'enacted' });

  // Lucan acts for a company outside the town. His request is refused, and put on record as a siphon attempt.
  const { id: party } = await post(zara, '/parties', { kind: 'external', name: 'Meridian' });
  const invitation = await post(zara, `/parties/${party}/invitations`, {
    scope: ['requests'],
    until: inAYear,
  });
  const lucan = await acceptInvitation(invitation, 'Lucan');
  const wanted = { party, material: 'glass', quantity: { amount: '500', unit: 'KGM' }, purpose: 'Resale' };
  const refusal = await send(lucan, 'post', '/requests', wanted).set('Biolithic-On-Behalf-Of', party).expect(422);
  expect(refusal.body.name).toBe('DeniedByProtocol');
  expect((await get(zara, '/siphon-attempts')).rows).toMatchObject([{ party, material: 'glass' }]);

  // That night, somebody cuts a lock.
  const report = await post(zara, '/sabotage', { newPlace: 'North gate', statement: 'The lock was cut.' });
  expect(report.events).toMatchObject([
    { type: 'PlaceRegistered' },
    { type: 'SabotageReported' },
    { type: 'IncidentOpened' },
  ]);

  // The two projections, as they are now, and as they were when the vote was called.
  const readProjections = async (query = '') => ({
    protocols: (await get(zara, `/protocols${query}`)).rows,
    lots: (await get(zara, `/lots${query}`)).rows,
  });
  const now = await readProjections();
  const then = await readProjections(`?asOf=${called.position}`);
  expect(now.protocols).toMatchObject([{ key: 'glass-stays', state: 'in-force', refusals: 1 }]);
  expect(now.lots).toMatchObject([{ material: 'glass', amount: '4960', custodian: town }]);
  expect(then).toMatchObject({ protocols: [], lots: [{ material: 'glass', amount: '4960' }] });

  // Rebuilt from the log, they give the same answers.
  // On a server, `biolithic token` makes the operator's token.
  const operator = await app.get(Issuers).signing!.operatorToken(inAYear);
  const views = ['protocol-status', 'material-custody'];
  await send(operator, 'post', '/views/rebuild', { views }).expect(202);
  await until(async () => !(await get(operator, '/views')).rebuild.running);
  expect((await get(operator, '/views')).rebuild).toEqual({ running: false, views });
  expect(await readProjections()).toEqual(now);
  expect(await readProjections(`?asOf=${called.position}`)).toEqual(then);
});
