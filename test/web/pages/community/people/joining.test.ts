// How people come into a community that is there: by a link for one, or by a poster for anybody.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../../../support/service.ts';
import { TestTown } from '../../../../support/town.ts';

journey();

let here: ServiceHere;
let town: TestTown;
let zara: Browser;
let oren: Browser;

beforeAll(async () => {
  here = await startTestService();
  town = await TestTown.found(here);
  zara = await browserOf(here, town.zara.id);
  oren = await browserOf(here, town.oren.id);
});
afterAll(() => here.close());

const linkOn = (html: string): string => /#[\w-]{43}/.exec(html)?.[0].slice(1) ?? '';

/** Invites from the page. @returns where the invitation is accepted, and its code */
async function invites(
  fields: Readonly<Record<string, string>> = {},
): Promise<{ readonly page: string; readonly path: string; readonly code: string }> {
  const page = (await zara.send('/invitations', fields)).location ?? '';
  const { html } = await zara.open(page);
  const code = linkOn(html);
  return { page, path: page.replace('/invitations', '/join'), code };
}

describe('a link for one person', () => {
  test('can be viewed again only by the person who made it', async () => {
    const { page, code } = await invites();
    expect((await zara.open(page)).html).toContain(code);
    for (const other of [oren, new Browser(here.url)]) expect((await other.open(page)).status).toBe(404);
  });

  test('reveals the inviter only to somebody who has the code', async () => {
    const { path, code } = await invites();
    const seen = await new Browser(here.url).open(path);
    expect(seen.text).toContain('to Rivermouth. “What we reclaim is ours.”');
    expect(seen.html).not.toContain('Zara');
    const read = (said: string) =>
      fetch(`${here.url}${path.replace('/join', '/invitations')}/reading`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ code: said }),
      });
    expect(await (await read(code)).json()).toMatchObject({ invitedBy: 'Zara', purpose: 'member' });
    expect((await read('a'.repeat(43))).status).toBe(403);
  });

  test('lets a person apply and signs them in, and then a steward admits them', async () => {
    const { path, code } = await invites();
    const mara = new Browser(here.url);
    expect(await mara.send(path, { name: 'Mara', address: 'mara@example.org', code })).toMatchObject({
      status: 303,
      location: '/my-page',
    });
    expect((await new Browser(here.url).open(path)).status).toBe(410);
    expect((await new Browser(here.url).send(path, { name: 'Late', code })).status).toBe(409);
    const { html, text } = await zara.open('/members');
    expect(text).toContain('One more wants to join.');
    const admission = /href="(\/members\/[^"]+\/admission)"/.exec(html)?.[1] ?? '';
    expect((await mara.open('/members')).text).not.toContain('Zara');
    expect((await mara.send(admission)).status).toBe(403);
    expect((await mara.open(admission)).location).toBe('/members');
    expect((await zara.open(admission)).text).toContain('only a vote can expel them or take a role away');
    expect(await zara.send(admission, { 'roles[]': 'keeper' })).toMatchObject({ status: 303, location: '/members' });
    expect((await mara.open('/members')).text).toContain('Zara');
  });

  test('cannot be used by an existing member', async () => {
    const { path, code } = await invites();
    expect((await oren.open(path)).text).toContain('You are signed in here as Oren.');
    expect((await oren.send(path, { name: 'Oren', code })).status).toBe(409);
  });

  test('stops working once it is revoked', async () => {
    const { page, path, code } = await invites();
    expect((await zara.send(`${page}/revocation`)).location).toBe('/invitations');
    const late = await new Browser(here.url).send(path, { name: 'Late', code });
    expect([late.status, late.text]).toEqual([409, expect.stringContaining('no longer valid')]);
  });
});

test('stewards see the open invitations, but can only open their own, and visitors are sent to the members page', async () => {
  const { page } = await invites();
  const own = await zara.open('/invitations');
  const others = await oren.open('/invitations');
  for (const { text } of [own, others]) expect(text).toContain('For one person Made by Zara, valid until');
  expect([own, others].map(({ html }) => html.includes(`href="${page}"`))).toEqual([true, false]);
  expect((await new Browser(here.url).open('/invitations')).location).toBe('/members');
});

test('a poster lets several people apply, each once, until it is taken down', async () => {
  const { page, path, code } = await invites({ 'several:boolean': 'true' });
  for (const name of ['Ada', 'Bo']) {
    const one = new Browser(here.url);
    const form = { name, code, 'idempotency-key': name };
    expect((await one.send(path, form)).status).toBe(303);
    // A double tap is one application.
    expect((await new Browser(here.url).send(path, form)).status).toBe(303);
  }
  expect((await zara.open('/members')).text).toContain('Two more want to join.');
  expect((await zara.open('/invitations')).text).toContain('Two applications are waiting for a decision');
  await zara.send(`${page}/revocation`);
  expect((await new Browser(here.url).send(path, { name: 'Cy', code })).status).toBe(409);
});
