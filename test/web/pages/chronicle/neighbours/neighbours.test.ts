// Neighbours over HTTP, as stewards, members and visitors see them, also when a neighbour misbehaves.
import { randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { mock } from 'node:test';
import { afterAll, afterEach, beforeAll, beforeEach, expect, jest, test } from '@jest/globals';
import { Neighbourhood } from '#chronicle/neighbours/neighbourhood.service.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { newSigner, openOtherTown, type OtherTown } from '../../../../chronicle/neighbours/other-town.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { until } from '../../../../support/until.ts';

let town: TestTown;
let neighbourhood: Neighbourhood;
let zara: Browser, mara: Browser, visitor: Browser;
let quay: OtherTown;

beforeAll(async () => {
  town = await openTown({ argv: ['--private-neighbours', '127.0.0.1'] });
  const { service } = town;
  neighbourhood = service.service.edge.app.get(Neighbourhood);
  // The tests say when it is time for a visit.
  neighbourhood.onApplicationShutdown();
  zara = await browserOf(service, town.zara.id);
  mara = await browserOf(service, (await town.member('Mara')).id);
  visitor = new Browser(service.url);
});
afterAll(() => town.close());

beforeEach(async () => {
  quay = await openOtherTown({
    rules: [{ id: 'copper-stays', title: 'Copper stays', at: town.in({}) }],
    stories: [{ id: 'barges', title: '<script>barges</script>', at: town.in({}), url: 'https://elsewhere.example' }],
    rallies: [{ title: 'Hold the gate', place: 'North Gate', until: town.in({ hours: 5 }) }],
  });
});
afterEach(async () => {
  const { body } = await town.zara.reads('/neighbours', await town.head());
  for (const { key } of body.rows) await town.zara.deletes(`/neighbours/${key}`);
  await quay.close();
});

/** Gives the path of the neighbour's page. */
async function added({ url }: OtherTown = quay): Promise<string> {
  const { body } = await town.zara.posts('/neighbours', { address: url });
  return `/neighbours/${body.neighbour}`;
}

const shown = async () => (await visitor.open(`/neighbours?waitFor=${await town.head()}`)).text;

async function visited(): Promise<string> {
  await neighbourhood.visitAll();
  return shown();
}

test('a steward adds a neighbour by a link to any of its pages, and everybody sees its news', async () => {
  const before = await town.head();
  const { location } = await zara.send('/neighbours', { address: ` ${quay.url}/stories/barges?from=mail ` });
  expect(location).toBe('/neighbours');
  const { text, html } = await visitor.open('/neighbours');
  expect(text).toContain('Hold the gate North Quay · North Gate');
  expect(text).toContain('We have found no changes to its past records.');
  expect(text).not.toContain('Adopt it here');
  expect(text).not.toContain('Add a neighbour');
  expect(html).toContain('&lt;script>barges');
  expect([...html.matchAll(/<a href="(http[^"]+)"/g)].map(([, href]) => href)).toEqual(
    ['/rallies', '/protocols/copper-stays/share', '/stories/barges'].map((path) => quay.url + path),
  );
  const adopting = `/adoption?address=${encodeURIComponent(`${quay.url}/protocols/copper-stays`)}`;
  expect((await mara.open('/neighbours')).html).toContain(`href="${adopting}"`);
  expect((await visitor.open(`/neighbours?asOf=${before}`)).text).toContain('We have no neighbours yet.');
});

test('stories beyond the latest ten are folded away', async () => {
  const stories = Array.from({ length: 10 }, (_, n) => ({ id: `tale-${n}`, title: `Tale ${n}`, at: town.in({}) }));
  await added();
  // A bulletin has at most five stories.
  for (const some of [stories.slice(0, 5), stories.slice(5)]) {
    const other = await openOtherTown({ stories: some });
    await added(other);
    await other.close();
  }
  const text = await shown();
  expect(text).toContain('Older stories');
  for (const title of ['barges', ...stories.map((story) => story.title)]) expect(text).toContain(title);
});

test('nobody but a steward can make the service contact an address', async () => {
  const { status, text } = await mara.send('/neighbours', { address: quay.url });
  expect([status, quay.asked]).toEqual([403, []]);
  expect(text).toContain('Only a steward can do this.');
});

test('an address that cannot be added comes back with the reason', async () => {
  await added();
  for (const [address, reason] of [
    ['North Quay', 'This is not a web address.'],
    [quay.url, 'This community is already a neighbour.'],
    [town.service.url, 'This is your own community’s address.'],
  ] as const) {
    const { text, html } = await zara.send('/neighbours', { address });
    expect(text).toContain(reason);
    expect(html).toContain(`value="${address}"`);
  }
  quay.manners.set('/record/key', (response) => response.end('{"key":"under the mat"}'));
  expect((await zara.send('/neighbours', { address: quay.url })).text).toContain('did not answer as a Biolithic');
});

test('a day without news leaves nothing in the log, and a rally that has ended is not shown', async () => {
  await added();
  const before = await town.passes({ days: 1 });
  expect(await visited()).not.toContain('Hold the gate');
  expect(await town.head()).toBe(before);
});

test('a neighbour that sends nonsense keeps its last news until it makes sense again', async () => {
  await added();
  quay.bulletin = { name: 7 };
  const text = await visited();
  expect(text).toContain('We have not been able to read its answers since');
  expect(text).toContain('Copper stays');
  quay.bulletin = { name: 'New Quay', rules: [], stories: [], rallies: [] };
  expect(await visited()).toMatch(/Communities New Quay(?!.*Their latest protocols)/);
  expect((await visitor.open('/record')).text).toContain('Our neighbour North Quay answered again.');
});

test('no news is taken from an address that signs with another key', async () => {
  await added();
  quay.signer = newSigner();
  quay.bulletin = { name: 'Meridian', rules: [], stories: [], rallies: [] };
  const text = await visited();
  expect(text).toContain('this address has used a different key');
  expect(text).not.toContain('Meridian');
});

test('a neighbour that does not answer holds up neither another one nor a vote', async () => {
  const dyke = await openOtherTown({ name: 'Dyke' });
  await added();
  await added(dyke);
  const asked = Promise.withResolvers<ServerResponse>();
  quay.manners.set('/record/checkpoint', asked.resolve);
  dyke.bulletin = { ...dyke.bulletin, name: 'High Dyke' };
  const before = await town.head();
  const { log } = town.service.service.stores;
  const round = visited();
  const unanswered = await asked.promise;
  await until(() => log.head().position > before, 'the news from the dyke');
  expect(await shown()).toContain('High Dyke');
  const { page } = await town.decides({ kind: 'register-party', partyKind: 'carrier', name: 'Barges' });
  expect(page.state).toBe('enacted');
  unanswered.destroy();
  expect(await round).toContain('It has not answered since');
  await dyke.close();
});

test('a rewritten history is reported once, even without a bulletin, and the report outlasts the neighbour’s removal', async () => {
  const path = await added();
  quay.head = { ...quay.head, root: randomBytes(32) };
  quay.manners.set('/bulletin', (response) => response.end('?'));
  await visited();
  expect(await visited()).toContain('North Quay has rewritten its history It had signed a record of 7 entries.');
  quay.manners.clear();
  expect((await town.anybody.reads(path, await town.head())).body.conflicts).toHaveLength(1);
  expect((await zara.open('/')).text).toContain('North Quay has rewritten its history');

  expect((await mara.open(`${path}/removal`)).text).toContain('Only a steward can do this.');
  expect((await zara.send(`${path}/removal`)).location).toBe('/neighbours');
  quay.asked.length = 0;
  expect(await visited()).toContain('We have no neighbours yet.');
  expect(quay.asked).toEqual([]);
  const { text } = await visitor.open(path);
  expect(text).toContain('This community is no longer a neighbour.');
  expect(text).toContain(quay.head.root.toString('base64'));
  expect((await visitor.open('/record')).text).toContain('Our neighbour North Quay rewrote its history.');
  expect(await added()).toBe(path);
  await town.passes({ days: 30 });
  expect(await visited()).toContain('we found that its past records had changed');
});

test('a history that has lost entries is told apart from a rewritten one', async () => {
  await added();
  quay.head = { size: 5, root: randomBytes(32) };
  quay.manners.set('/record/consistency', (response) => response.writeHead(422).end('{"name":"PositionBeyondHead"}'));
  expect(await visited()).toContain('North Quay has lost part of its history');
});

test('visits begin a minute after the start, and go on every hour', () => {
  const visitAll = jest.spyOn(neighbourhood, 'visitAll').mockImplementation(() => Promise.resolve());
  mock.timers.enable({ apis: ['setTimeout'] });
  const visitsAfter = (minutes: number): number => {
    mock.timers.tick(minutes * 60_000);
    return visitAll.mock.calls.length;
  };
  neighbourhood.onApplicationBootstrap();
  const running = [0, 1, 59, 1, 60].map(visitsAfter);
  neighbourhood.onApplicationShutdown();
  const stopped = visitsAfter(60);
  mock.timers.reset();
  jest.restoreAllMocks();
  expect({ running, stopped }).toEqual({ running: [0, 1, 1, 2, 3], stopped: 3 });
});
