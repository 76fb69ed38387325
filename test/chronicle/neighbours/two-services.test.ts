// Two real services on loopback. The second adopts a protocol of the first, outlives it, and catches it rewriting history.
import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { SimulatedClock } from '#kernel';
import { Neighbourhood } from '#chronicle/neighbours/neighbourhood.service.ts';
import { parsePublicKey, verifyCheckpoint } from '#history/proofs';
import { journey } from '../../support/journey.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { Person, told } from '../../support/person.ts';
import type { TestTown } from '../../support/town.ts';
import { kg, openTown, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

journey();

const directory = temporaryDirectory();
const data = join(directory.path, 'data');
const backup = join(directory.path, 'backup');

let first: TestTown;
/** The first community's service, while it runs. */
let running: ServiceHere | undefined;
let second: TownWithYard;
let neighbourhood: Neighbourhood;
let address: string, neighbour: string;
let wire: string, brass: string;

/** Keeps the first community at one address, whichever port its service has. */
const proxy = createServer((socket) => {
  if (running) pipeline(socket, connect(Number(new URL(running.url).port), '127.0.0.1'), socket, () => {});
  else socket.destroy();
});

beforeAll(async () => {
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  address = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  first = await openTown({ data, argv: ['--public-url', address] });
  running = first.service;
  second = await openTownWithYard();
  neighbourhood = second.service.service.edge.app.get(Neighbourhood);
  // The tests say when it is time for a visit.
  neighbourhood.onApplicationShutdown();
  [wire, brass] = [await second.material('Copper wire'), await second.material('Brass')];
});

afterAll(async () => {
  await Promise.all([stopFirst(), second.close()]);
  proxy.close();
  directory.remove();
});

async function stopFirst(): Promise<void> {
  const service = running;
  running = undefined;
  await service?.close();
}

/** Starts the first community from a directory, and adds an entry to its log for each party. */
async function firstRegisters(from: string, ...parties: string[]): Promise<void> {
  await stopFirst();
  running = await startTestService({ data: from, clock: new SimulatedClock(first.in({})) });
  const zara = new Person(running.url, { token: first.zara.token ?? '' });
  for (const name of parties)
    expect(told(await zara.posts('/parties', { kind: 'external', name }))).toBe('200 PartyRegistered');
}

async function nextDay(): Promise<string> {
  await second.passes({ days: 1 });
  await neighbourhood.visitAll();
  return (await new Browser(second.service.url).open('/neighbours')).text;
}

const staying = (...materials: string[]) => [
  { kind: 'untouchable', id: 'stays', materials, parties: 'all-external', exceptions: [] },
];

/** The second community votes for a draft. */
async function passes(draft: object): Promise<void> {
  const { zara, oren, iva } = second;
  const voters = [zara, oren, iva, second.kim, second.lee, second.mara];
  const proposal = `/proposals/${await second.makes(oren, 'POST /proposals', draft)}`;
  await second.does(oren, `POST ${proposal}/submission`);
  for (const step of ['admission', 'freeze']) await zara.posts(`${proposal}/${step}`);
  await second.passes({ days: 3 });
  for (const voter of voters) await second.does(voter, `PUT ${proposal}/ballot`, { choice: 'yes' });
  await second.passes({ days: 7 });
  expect((await second.reads(zara, proposal))['state']).toBe('enacted');
}

async function outsiderAsksFor(material: string): Promise<number> {
  const request = { party: second.meridian, material, quantity: kg(1), purpose: 'Trade' };
  return (await second.tries(second.rana, 'POST /requests', request)).status;
}

test('the second community sees the rules, stories and rallies of the first, but not its drafts', async () => {
  const { zara } = first;
  await first.addsMaterial('copper');
  await first.enacts('copper-stays', staying('copper'));
  await first.decides({ kind: 'mandate-rally', purpose: 'Barges', place: 'North Gate', until: first.in({ days: 20 }) });
  const { body: story } = await zara.posts('/stories', { title: 'The night of the barges', text: 'They left empty.' });
  await zara.posts(`/stories/${story.id}/publication`);
  await zara.reads('/bulletin', await zara.posts('/stories', { title: 'Not ready yet', text: 'Soon.' }));

  neighbour = (await second.does(second.zara, 'POST /neighbours', { address })).body['neighbour'] as string;
  const text = await nextDay();
  for (const news of ['copper-stays', 'The night of the barges', 'Rivermouth · North Gate'])
    expect(text).toContain(news);
  expect(text).not.toContain('Not ready yet');
});

test('it adopts the protocol for a material of its own', async () => {
  const mara = await browserOf(second.service, second.mara.id);
  const [, form = ''] = /href="(\/adoption\?[^"]+)"/.exec((await mara.open('/neighbours')).html) ?? [];
  expect((await mara.open(form)).html).toContain(`value="${address}/protocols/copper-stays"`);
  expect((await mara.send('/adoption', { address: `${address}/protocols/copper-stays` })).text).toContain(
    'Copper wire',
  );

  const file: unknown = JSON.parse((await first.anybody.reads('/protocols/copper-stays/file')).text);
  const materials = [{ theirs: 'copper', ours: wire }];
  const { body } = await second.does(second.mara, 'POST /adoption/matches', { file, materials });
  await passes(body['draft'] as object);
  expect([await outsiderAsksFor(wire), await outsiderAsksFor(brass)]).toEqual([422, 200]);
});

test('it carries on when the first stops: it amends the protocol, which keeps its origin', async () => {
  await stopFirst();
  const text = await nextDay();
  expect(text).toContain('It has not answered since');
  expect(text).toContain('The night of the barges');

  const { charterRevision } = await second.reads(second.mara, '/protocols/copper-stays');
  await passes({
    title: 'Brass stays too',
    prose: 'It is mostly copper.',
    measure: { kind: 'adopt-protocol', protocol: 'copper-stays', clauses: staying(wire, brass) },
    writtenAgainst: charterRevision,
  });
  expect(await outsiderAsksFor(brass)).toBe(422);
  const { text: page } = await new Browser(second.service.url).open('/protocols/copper-stays');
  expect(page).toContain('Based on a protocol from Rivermouth');
});

test('it accepts a history that has grown, and catches one that was rewritten', async () => {
  cpSync(data, backup, { recursive: true });
  await firstRegisters(data, 'Deepwell');
  expect(await nextDay()).toContain('We have found no changes to its past records.');

  await firstRegisters(backup, 'Friends of the River', 'Ferry');
  expect(await nextDay()).toContain('Rivermouth has rewritten its history');

  const { publicKey, conflicts } = (await second.zara.reads(`/neighbours/${neighbour}`, await second.head())).body;
  const [before, after] = [conflicts[0].before, conflicts[0].after].map(({ note }) =>
    verifyCheckpoint(note, parsePublicKey(publicKey)),
  );
  expect(after?.size).toBeGreaterThan(before?.size ?? Infinity);
  expect(await nextDay()).toContain('Rivermouth has rewritten its history');
});
