// SIGKILL of the whole service while it records a file of tickets.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { spawnTestService, type ServiceThere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { uploadTickets } from '../support/ticket-file.ts';
import { call, done } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';

const TICKETS = 5_000;
const LINES = [
  'Ticket;Date;Source;Material;Net kg',
  ...Array.from({ length: TICKETS }, (_, n) => `${n + 1};4.3.24;Street ${n % 40};Sand;${100 + n}`),
];

let directory: TemporaryDirectory;
let service: ServiceThere;

beforeAll(async () => {
  directory = temporaryDirectory();
  service = await spawnTestService({ data: directory.path });
});
afterAll(async () => {
  await service.close();
  directory.remove();
});

async function head(): Promise<number> {
  const { body } = await call(service.url, 'GET', '/health/ready');
  return (body['checks'] as { log: { position: number } }).log.position;
}

test('a file of 5,000 lines finishes by itself after a kill, with every ticket in the heap once', async () => {
  const town = await TestTown.found(service);
  const { token, id: person } = await town.member('Kim', ['keeper']);
  const send = async (method: string, path: string, body?: object) =>
    (await done(service.url, method, path, { token, body })).body;
  const progress = async () => ((await send('GET', '/ticket-files'))['rows'] as { partsLeft: number }[])[0];
  await send('POST', '/materials', { material: 'sand', name: 'Sand', productClass: 'reclaimed' });
  const { id: place } = await send('POST', '/places', { name: 'Pit', party: town.community });
  const upload = () => uploadTickets(service.url, token, `place=${place as string}&heap=sand=new`, LINES);

  const start = await head();
  const interrupted = upload().catch(() => 'interrupted');
  while ((await head()) < start + 1_000) await sleep(5);
  await service.stop('SIGKILL');
  expect(await interrupted).toBe('interrupted');

  service = await spawnTestService({ data: directory.path });
  while ((await progress())?.partsLeft !== 0) await sleep(100);
  expect(await progress()).toMatchObject({ keeper: person, recorded: TICKETS, skipped: [] });
  expect(await send('GET', `/lots?material=sand&limit=1&waitFor=${await head()}`)).toMatchObject({
    total: 1,
    rows: [{ amount: '12997500' }],
  });
  expect(await upload()).toMatchObject({
    recorded: 0,
    skipped: [{ reason: 'known', lines: LINES.slice(1).map((_, n) => n + 2) }],
  });
});
