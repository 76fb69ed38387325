// What members read about one of them, and what they and stewards can do there: by pages alone.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf, type PageSeen } from '../../../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../../../support/service.ts';
import type { Townsperson } from '../../../../support/person.ts';
import { TestTown } from '../../../../support/town.ts';
import { until } from '../../../../support/until.ts';

journey();

let here: ServiceHere;
let town: TestTown;
let zara: Browser;
let oren: Browser;
let mara: Townsperson;
let hers: Browser;
let page: string;

beforeAll(async () => {
  here = await startTestService();
  town = await TestTown.found(here);
  mara = await town.member('Mara');
  [zara, oren, hers] = (await Promise.all(
    [town.zara, town.oren, mara].map(({ id: person }) => browserOf(here, person)),
  )) as [Browser, Browser, Browser];
  page = `/members/${mara.id}`;
});
afterAll(() => here.close());

/** A page, when it says what follows by itself from something else. */
async function saying(browser: Browser, path: string, words: string): Promise<PageSeen> {
  await until(async () => (await browser.open(path)).text.includes(words), `${path} says: ${words}`);
  return browser.open(path);
}

test('a member’s details are shown only to members', async () => {
  expect((await oren.open(page)).text).toMatch(/Mara is a member\. .*Let in by Zara/);
  expect((await hers.open(page)).text).toContain('This is what other members see about you. Go to your own page');
  const stranger = await new Browser(here.url).open(page);
  expect([stranger.status, stranger.text.includes('Mara')]).toEqual([303, false]);
});

test('members find her by part of her name, and visitors do not', async () => {
  const { html } = await oren.open('/members?search=+MÁR+');
  expect([...html.matchAll(/href="(\/members\/[^"]+)"/g)].map(([, path]) => path)).toEqual([page]);
  expect((await oren.open('/members?search=nobody')).text).toContain('Nobody matches “nobody”');
  expect((await new Browser(here.url).open('/members?search=mar')).html).not.toContain(page);
  expect((await oren.open('/members?cursor=stale')).status).toBe(400);
});

test('her page leads to proposing a role for her, or her expulsion', async () => {
  const { html } = await hers.open(page);
  for (const kind of ['grant-role', 'expel-member']) {
    const path = `/proposals/new?kind=${kind}&person=${page.split('/').at(-1)}`;
    expect(html).toContain(`href="${path.replace('&', '&amp;')}"`);
    expect((await hers.open(path)).text).toContain('Mara');
  }
});

describe('given a steward who says that she has moved away', () => {
  test('when another steward looks, then they can confirm it, and she can say that she is still here', async () => {
    expect((await zara.open(page)).html).toContain(`href="${page}/striking"`);
    expect((await zara.open(`${page}/striking`)).text).toContain('Another steward has to confirm it.');
    await zara.send(`${page}/striking`, { because: 'moved-away' });
    const first = await zara.open(page);
    const second = await oren.open(page);
    const member = await hers.open(page);
    for (const { text } of [first, second, member]) expect(text).toContain('Zara says that Mara has moved away.');
    expect([first, second, member].map(({ text }) => text.includes('Yes, end Mara’s membership'))).toEqual([
      false,
      true,
      false,
    ]);
    await oren.send(`${page}/striking/confirmation`);
    expect((await zara.open(page)).text).toContain('Mara’s membership ends');
    expect((await hers.send(`${page}/striking/end`)).location).toBe(page);
    expect((await zara.open(page)).text).not.toContain('Mara’s membership ends');
  });
});

describe('given a steward who wants her suspended', () => {
  const reasons = 'She shouted at the weigher.';

  test('when a second steward has read the reasons, then they suspend her; ordinary members cannot read the reasons', async () => {
    expect((await hers.open(`${page}/suspension`)).text).toContain('Mara is not suspended.');
    await zara.send(`${page}/suspension`, { ground: 'disruption', reasons });
    const seen = await oren.open(`${page}/suspension`);
    expect(seen.text).toContain(`Zara says that Mara kept others from their work. “${reasons}”`);
    const motion = /name="motion:number" value="(\d+)"/.exec(seen.html)?.[1] ?? '';
    expect((await zara.open(`${page}/suspension`)).html).not.toContain('motion:number');
    await oren.send(`${page}/suspension/confirmation`, { 'motion:number': motion });
    const member = await browserOf(here, (await town.member('Nils')).id);
    const { text } = await member.open(`${page}/suspension`);
    expect([text.includes('Mara is suspended until'), text.includes(reasons)]).toEqual([true, false]);
    expect((await hers.open(`${page}/suspension`)).text).toContain('Appeal on your page');
  });

  test('when she appeals, then the drawn judge reads her statement and rules, and she is reinstated', async () => {
    await hers.send('/my-page/appeal', { statement: 'He had cheated me.' });
    const iva = await browserOf(here, town.iva.id);
    const { text } = await saying(iva, `${page}/suspension`, 'You are one of the judges');
    expect(text).toContain('Mara’s response “He had cheated me.”');
    expect((await zara.open(`${page}/suspension`)).text).not.toContain('You are one of the judges');
    await iva.send(`${page}/suspension/opinions`, { finding: 'overturned', reasons: 'He had.' });
    expect((await oren.open(page)).text).toContain('Mara is a member.');
  });
});

test('a steward is not suspended by stewards', async () => {
  expect((await zara.open(`/members/${town.oren.id}/suspension`)).text).toContain(
    'Only a vote can remove them from office',
  );
});

test('a role holder steps down on My page after being asked, unless they are indispensable', async () => {
  const own = `/members/${town.oren.id}`;
  const form = '/roles/steward/resignation';
  expect((await oren.open('/my-page')).html).toContain(`href="${form}"`);
  expect((await oren.open(form)).text).toMatch(/no longer be a steward\..*you cannot take that back/);
  expect((await oren.open(own)).text).toContain('A steward');
  expect(await oren.send(form)).toMatchObject({ status: 303, location: '/my-page' });
  expect((await oren.open(own)).text).toContain('Oren is a member.');
  await (await browserOf(here, town.iva.id)).send(form);
  const { text, html } = await zara.open('/my-page');
  expect(text).toMatch(/You cannot step down yet.*Propose a successor/);
  expect(html).not.toContain(form);
  const refused = await zara.send(form);
  expect([refused.status, refused.text]).toEqual([
    409,
    expect.stringContaining('too few people in a role the community needs'),
  ]);
});

test('nobody is asked to step down from a role that they do not hold, or that does not exist', async () => {
  expect((await hers.open('/roles/guardian/resignation')).status).toBe(422);
  expect((await hers.open('/roles/member/resignation')).status).toBe(404);
});
