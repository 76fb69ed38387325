// What a device is told when it has no access, and what becomes of its live feed.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { createFoundingLink, signInPath } from '#community';
import { instantOf, SIGN_IN_KEY } from '#kernel';
import { randomUUID } from 'node:crypto';
import type { Person } from '../../../../support/person.ts';
import { Browser, browserOf, fieldsOfLink } from '../../../../support/plain-browser.ts';
import { startTestService } from '../../../../support/service.ts';
import { bearer, listen } from '../../../../support/sse.ts';
import { until } from '../../../../support/until.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';

let town: TestTown;
let mara: Person;
let phone: Browser;

beforeEach(async () => {
  town = await openTown();
  mara = await town.member('Mara');
  phone = await browserOf(town.service, mara.id);
});
afterEach(() => town.close());

const signInPage = async (browser: Browser) => (await browser.open('/sign-in')).text;

/** Opens Mara's feed with her token, and with her phone's cookie as a page does. */
const openFeeds = () =>
  Promise.all([
    listen(`${town.service.url}/feed`, bearer(mara)),
    listen(`${town.service.url}/feed?positions=true`, { cookie: phone.cookie }),
  ]);

/** A steward makes a recovery link for Mara, and her new phone opens it. */
async function claimOnNewPhone() {
  const zara = await browserOf(town.service, town.zara.id);
  const { html } = await zara.open((await zara.send(`/persons/${mara.id}/relinking`)).location ?? '');
  const fresh = new Browser(town.service.url);
  await fresh.send(`/return/${mara.id}`, { code: /\/return\/[^#]+#([\w-]{43})/.exec(html)?.[1] ?? '' });
  return { zara, fresh };
}

test('a new phone is told that it waits, and the lost one why it was signed out and its feeds end', async () => {
  const { fresh } = await claimOnNewPhone();
  expect(await signInPage(fresh)).toContain('This device is waiting to be let back in. See what happens next');
  expect((await fresh.open('/sign-in')).html).toContain(`href="/return/${mara.id}"`);
  const oren = await browserOf(town.service, town.oren.id);
  const identity = /name="identity" value="([^"]+)"/.exec((await oren.open('/relinkings')).html)?.[1] ?? '';
  await oren.send(`/persons/${mara.id}/relinking/confirmation`, { identity });
  expect(await signInPage(fresh)).toContain('You have been recognised. You can sign in from');
  expect(await signInPage(phone)).not.toContain('This device');

  const feeds = await openFeeds();
  await town.passes({ days: 7 });
  await Promise.all(feeds.map(({ ended }) => ended));
  expect(await signInPage(phone)).toContain('signed out, because it was reported lost');
  expect(await signInPage(fresh)).toContain('You are signed in here as Mara.');
  expect((await fresh.open('/my-page')).html).not.toMatch(/devices\/[\w-]+\/end/);
});

test('a new phone whose request was stopped is told to ask for another link', async () => {
  const { zara, fresh } = await claimOnNewPhone();
  await zara.send(`/persons/${mara.id}/relinking/end`);
  expect(await signInPage(fresh)).toContain('was stopped, or has expired. Ask a steward for a new link.');
});

test('an erasure ends the person’s feeds, and their phone says why it was signed out', async () => {
  const feeds = await openFeeds();
  await town.does(await town.operator(), 'POST /erasures', { person: mara.id });
  await Promise.all(feeds.map(({ ended }) => ended));
  await town.passes({});
  expect(await signInPage(phone)).toContain('signed out, because your name was erased');
});

test('signing a device out ends its feed, and no other', async () => {
  const [byToken, byCookie] = await openFeeds();
  const { cookie } = phone;
  await phone.send('/sign-out');
  await byCookie.ended;
  await town.member('Nora');
  await until(() => byToken.events.some(({ event }) => event.startsWith('community.member-admitted')));
  byToken.close();
  expect(await signInPage(phone)).not.toContain('This device');
  expect(await signInPage(Object.assign(phone, { cookie }))).toContain('signed out from another device');
});

test('once no steward is signed in, Sign in sends people to whoever runs the service', async () => {
  await browserOf(town.service, town.zara.id);
  expect(await signInPage(new Browser(town.service.url))).toContain('ask a steward to let you back in');
  await town.passes({ days: 400 });
  const text = await signInPage(phone);
  expect(text).toContain('signed out, because it was not used for a long time');
  expect(text).toMatch(/No steward is signed in any more.* biolithic sign-in "your name"/);
  expect(text).not.toContain('ask a steward to let you back in');
});

test('an expired founder’s link, and Sign in before the founding, name the command for another link', async () => {
  const empty = await startTestService();
  try {
    const { secrets, clock } = empty.service.stores;
    const path = signInPath(secrets.key(SIGN_IN_KEY), createFoundingLink(randomUUID(), instantOf(clock.now() - 1000)));
    const browser = new Browser(empty.url);
    const { text, html } = await browser.send('/sign-in', fieldsOfLink(path));
    expect(text).toMatch(/This link has expired.* biolithic sign-in --first-founder/);
    expect(html).not.toContain('Get a new link');
    expect(await signInPage(browser)).toContain('biolithic sign-in --first-founder');
  } finally {
    await empty.close();
  }
});
