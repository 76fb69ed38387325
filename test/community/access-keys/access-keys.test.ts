// The life of screen links, read keys and people's own tokens, on two replicas.
import { randomUUID } from 'node:crypto';
import { afterAll, afterEach, beforeAll, describe, expect, jest, test } from '@jest/globals';
import { RateLimit } from '#engine/http/auth/rate-limit.ts';
import { Commands } from '#http';
import type { Somebody, Townsperson } from '../../support/person.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { Replicas } from '../../support/replicas.ts';
import type { ServiceHere } from '../../support/service.ts';
import { bearer, listen } from '../../support/sse.ts';
import { TestTown } from '../../support/town.ts';

let replicas: Replicas;
/** The same town on the first replica and on the second. */
let here: TestTown;
let there: TestTown;
let mara: Townsperson;

const first = (): ServiceHere => replicas.services[0] as ServiceHere;
const countOf = (type: string): number => replicas.history().filter((event) => event.type === type).length;
const copyableIn = (html: string): string[] =>
  [...html.matchAll(/data-copy="([^"]+)"/g)].map(([, text = '']) =>
    text.replaceAll('&amp;', '&').replaceAll('&quot;', '"').replaceAll('&lt;', '<'),
  );

async function createReadKey(name: string, by: Somebody = here.zara): Promise<Somebody> {
  const { id, secret } = (await here.does(by, 'POST /access-keys', { kind: 'read', name })).body;
  return { id: id as string, token: secret as string };
}

beforeAll(async () => {
  replicas = await Replicas.start();
  here = await TestTown.found(first(), { roleMinimum: { steward: 2 } });
  there = here.at(replicas.urls[1] as string);
  mara = await here.member('Mara');
});
afterEach(() => void jest.restoreAllMocks());
afterAll(() => replicas.close());

describe('a read key', () => {
  test('a dry run gives no secret, and a resent command gives the same one on any replica', async () => {
    const request = [here.zara, 'POST /access-keys', { kind: 'read', name: 'Resent' }] as const;
    const key = randomUUID();
    const before = countOf('AccessKeyCreated');
    const tried = await here.does(...request, { key, headers: { 'biolithic-dry-run': 'true' } });
    expect(tried.body['accepted']).toBe(true);
    expect(JSON.stringify(tried.body)).not.toContain('key_');
    const { secret } = (await here.does(...request, { key })).body;
    expect(secret).toMatch(/^key_[0-9a-f]{32}$/);
    expect((await there.does(...request, { key })).body['secret']).toBe(secret);
    expect(countOf('AccessKeyCreated')).toBe(before + 1);
  });

  test('it outlives its maker’s office, and works on every replica until a steward revokes it', async () => {
    const key = await createReadKey('Grafana', here.iva);
    await there.does(key, 'GET /balances');
    await here.does(here.iva, 'POST /membership/resignation');
    await here.does(key, 'GET /balances');
    await here.does(here.oren, `DELETE /access-keys/${key.id}`);
    await here.refuses('InvalidAccessKey', key, 'GET /balances');
    await replicas.settle();
    await there.refuses('InvalidAccessKey', key, 'GET /balances');
  });

  test('it has a rate limit of its own, and wrong guesses count as bad tokens', async () => {
    const key = await createReadKey('Busy');
    const spent = new Set([key.id]);
    jest.spyOn(first().service.edge.app.get(RateLimit), 'take').mockImplementation((who: string) => !spent.has(who));
    await here.refuses('TooManyRequests', key, 'GET /balances');
    spent.clear();
    spent.add('refused 127.0.0.1');
    await here.refuses('TooManyRequests', { id: '', token: 'key_guess' }, 'GET /balances');
    await here.does(key, 'GET /balances');
  });
});

describe('Show elsewhere', () => {
  test('a screen that has met its rate limit does not show its link’s secret', async () => {
    const { id, secret } = (await here.does(here.zara, 'POST /access-keys', { kind: 'screen', name: 'Busy' })).body;
    jest.spyOn(first().service.edge.app.get(RateLimit), 'take').mockImplementation((who: string) => who !== id);
    const { status, html } = await new Browser(here.url).open(`/?wall&key=${secret}`);
    await here.does(here.zara, `DELETE /access-keys/${id}`);
    expect(status).toBe(429);
    expect(html).not.toContain(secret);
  });

  test('a steward creates a screen link, sees it once, and revokes it after a question', async () => {
    const steward = await browserOf(first(), here.zara.id);
    const form = '/access-keys/new/screen';
    expect((await steward.open('/access-keys')).html).toContain(`href="${form}"`);
    expect((await steward.send(form, { name: ' ' })).status).toBe(400);
    const [link = ''] = copyableIn((await steward.send(form, { name: 'Library foyer' })).html);
    const path = link.replace(here.url, '');
    expect((await new Browser(there.url).open(path)).status).toBe(200);

    await replicas.settle();
    const { html, text } = await steward.open('/access-keys');
    expect(text).toMatch(/Library foyer Screen link, created by Zara on [^.]+\. Used just now\./);
    expect(html).not.toContain('key_');
    const [, revocation = ''] = /href="([^"]+)" aria-label="Revoke “Library foyer”"/.exec(html) ?? [];
    expect((await steward.open(revocation)).text).toContain('Every screen that uses this link goes blank.');
    expect((await steward.send(revocation)).status).toBe(303);
    const revoked = await steward.open(path);
    expect([revoked.status, revoked.text]).toEqual([401, expect.stringContaining('has been revoked')]);
  });

  test('the command that comes with a read key works as it is', async () => {
    const steward = await browserOf(first(), here.zara.id);
    const [secret, command = ''] = copyableIn((await steward.send('/access-keys/new/read', { name: 'Script' })).html);
    const [, token, url = ''] = /^curl -H "Authorization: Bearer (\S+)" "(\S+)"$/.exec(command) ?? [];
    expect([token, (await fetch(url, { headers: bearer({ token }) })).status]).toEqual([secret, 200]);
  });

  test('a member gets the charts’ code and the list, but no steward’s form; others get nothing', async () => {
    await createReadKey('Depot');
    const member = await browserOf(first(), mara.id);
    const { html, text } = await member.open('/access-keys');
    expect(copyableIn(html)[1]).toContain(`<iframe src="${here.url}/embed/custody" title="Material custody"`);
    expect(text).toContain('Totals of material are not public');
    expect(text).toContain('Depot');
    expect(html).not.toMatch(/\/new\/|\/revocation/);
    expect((await member.send('/access-keys/new/read', { name: 'Mine' })).status).toBe(403);
    expect((await new Browser(here.url).open('/access-keys')).location).toBe('/sign-in?to=%2Faccess-keys');
    const applicant = await here.applicant('Apollo');
    expect((await (await browserOf(first(), applicant.id)).open('/access-keys')).status).toBe(403);
    await here.refuses('RoleRequired', applicant, 'GET /access-keys');
  });
});

describe('own tokens', () => {
  test('ending them stops old and new ones everywhere, but not the browser or a token made afterwards', async () => {
    const nils = await here.member('Nils');
    const browser = await browserOf(first(), nils.id);
    const fromPage = async (): Promise<Somebody> => {
      const { html } = await browser.send('/my-page/tokens', { person: nils.id });
      return { id: nils.id, token: copyableIn(html)[0] };
    };
    // Earlier versions signed tokens without their position.
    const old = await first().service.issuer?.mint(nils.id, randomUUID(), replicas.in({ days: 9 }));
    const tokens = [nils, { id: nils.id, token: old?.token }, await fromPage()];
    for (const token of tokens) await there.does(token, 'GET /my-page');
    const feed = await listen(`${there.url}/feed`, bearer(nils));

    expect((await browser.send('/my-page/tokens/end')).status).toBe(303);
    const later = await fromPage();
    await feed.ended;
    for (const town of [here, there]) {
      for (const token of tokens) await town.refuses('InvalidToken', token, 'POST /tokens', { person: nils.id });
      await town.does(later, 'GET /my-page');
      await town.does(mara, 'GET /my-page');
    }
    expect((await browser.open('/my-page/tokens')).text).toContain('No earlier token works.');
    expect((await here.does(later, 'GET /my-page/data')).body).toMatchObject({
      entries: expect.arrayContaining([expect.objectContaining({ type: 'TokensEnded' })]),
    });
  });

  test('a renewal that was under way when they were ended gives no token', async () => {
    const petra = await here.member('Petra');
    const commands = first().service.edge.app.get(Commands);
    const run = commands.run.bind(commands);
    jest.spyOn(commands, 'run').mockImplementation(async (...sent: Parameters<Commands['run']>) => {
      await there.does(petra, 'DELETE /tokens');
      return run(...sent);
    });
    await here.refuses('InvalidToken', petra, 'POST /tokens', { person: petra.id });
  });
});

test('a key’s use is recorded once a day, however many replicas see it, and survives a restart', async () => {
  const key = await createReadKey('Weekly report');
  const before = countOf('AccessKeyUsed');
  for (const town of [here, there, here]) await town.does(key, 'GET /balances');
  await replicas.areDown({ days: 1 });
  [here, there] = replicas.urls.map((url) => here.at(url)) as [TestTown, TestTown];
  await replicas.settle();
  expect(countOf('AccessKeyUsed')).toBe(before + 1);
  const { text } = await (await browserOf(first(), mara.id)).open('/access-keys');
  expect(text).toMatch(/Weekly report [^.]+\. Last used yesterday\./);
  await here.does(key, 'GET /balances');
  await replicas.settle();
  expect(countOf('AccessKeyUsed')).toBe(before + 2);
});
