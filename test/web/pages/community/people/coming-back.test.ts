// The way back in, and out: links by mail, the next device, ending browsers.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf, fieldsOfLink } from '../../../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../../../support/service.ts';
import { smtpServer, type SmtpServer } from '../../../../support/smtp-server.ts';
import { temporaryDirectory } from '../../../../support/temporary.ts';
import { TestTown } from '../../../../support/town.ts';
import { until } from '../../../../support/until.ts';

journey();

const PUBLIC = 'https://commons.example';
const PHONE = { 'user-agent': 'Mozilla/5.0 (Android 15; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0' };

let server: SmtpServer;
let here: ServiceHere;
let town: TestTown;
let zara: Browser;

/** Letters are quoted-printable: long lines are broken, and `=` is `=3D`. */
const lettersTo = (to: string): string[] =>
  server.taken
    .filter((one) => one.to === to)
    .map(({ message }) => message.replace(/=\r?\n/g, '').replaceAll('=3D', '='));
const linkIn = (letter = ''): string => /https:\/\/\S+\/sign-in\/\S+/.exec(letter)?.[0] ?? '';

beforeAll(async () => {
  server = await smtpServer();
  here = await startTestService({
    argv: ['--mail', `smtp://127.0.0.1:${server.port}?from=town@commons.example`, '--public-url', PUBLIC],
  });
  town = await TestTown.found(here);
  zara = await browserOf(here, town.zara.id);
});
afterAll(async () => {
  await here.close();
  await server.close();
});

describe('an address', () => {
  const address = 'Zara@commons.example';

  test('is given and confirmed on my page', async () => {
    expect((await zara.send('/my-page/contact', { address })).status).toBe(303);
    await until(() => lettersTo(address).length === 1);
    const [, code = ''] = /\/my-page#([0-9a-f]{12})/.exec(lettersTo(address)[0] ?? '') ?? [];
    const wrong = await zara.send('/my-page/contact/confirmation', { code: '0'.repeat(12) });
    expect([wrong.status, wrong.text]).toEqual([403, expect.stringContaining('This is not the code we sent you.')]);
    expect((await zara.send('/my-page/contact/confirmation', { code })).status).toBe(303);
    expect((await zara.open('/my-page')).text).toContain(`We write to ${address}`);
  });

  test('gets a single-use sign-in link to the service’s own URL, whatever host the request names', async () => {
    const lost = new Browser(here.url, PHONE);
    const asked = await lost.send(
      '/sign-in/letters',
      { address: 'zara@commons.example' },
      { 'sec-fetch-site': 'same-origin', 'x-forwarded-host': 'thief.example' },
    );
    expect(asked).toMatchObject({ status: 303, location: '/sign-in?asked' });
    await until(() => lettersTo(address).length === 2);
    const link = linkIn(lettersTo(address)[1]);
    expect(link.startsWith(`${PUBLIC}/sign-in/${town.zara.id}`)).toBe(true);
    expect((await lost.send('/sign-in', fieldsOfLink(link))).status).toBe(303);
    expect((await lost.open('/my-page')).text).toContain('Firefox · Android');
    expect((await new Browser(here.url).send('/sign-in', fieldsOfLink(link))).status).toBe(410);
  });

  test('that nobody has confirmed gets the same answer, and no letter', async () => {
    const stranger = new Browser(here.url);
    const known = await stranger.send('/sign-in/letters', { address });
    const unknown = await stranger.send('/sign-in/letters', { address: 'nobody@commons.example' });
    expect({ ...unknown, html: '' }).toEqual({ ...known, html: '' });
    await until(() => lettersTo(address).length === 3);
    expect(lettersTo('nobody@commons.example')).toEqual([]);
  });

  test.each([
    ['/members?status=left', '/members?status=left'],
    ['//elsewhere.example/members', '/'],
  ])('gets a link that leads to the requested page, if the page is ours: %s', async (wanted, reached) => {
    const browser = new Browser(here.url);
    const before = lettersTo(address).length;
    const { html } = await browser.open(`/sign-in?to=${encodeURIComponent(wanted)}`);
    expect(html).toContain(`name="to" value="${reached}"`);
    await browser.send('/sign-in/letters', { address, to: wanted });
    await until(() => lettersTo(address).length === before + 1);
    const link = linkIn(lettersTo(address).at(-1));
    const { pathname, search } = new URL(link);
    const [, action = ''] =
      /method="post" action="(\/sign-in[^"]*)"/.exec((await browser.open(pathname + search)).html) ?? [];
    expect((await browser.send(action, fieldsOfLink(link))).location).toBe(reached);
  });

  test('is not flooded: five links an hour, and the answer is the same', async () => {
    for (let i = 0; i < 6; i += 1)
      expect((await new Browser(here.url).send('/sign-in/letters', { address })).status).toBe(303);
    await until(() => lettersTo(address).length === 6);
    await new Promise((done) => setTimeout(done, 300));
    expect(lettersTo(address)).toHaveLength(6);
  });

  test('a hall behind one network address can ask for a thousand links at once, but not for many more', async () => {
    const ask = async (n: number) =>
      (await new Browser(here.url).send('/sign-in/letters', { address: `n${n}@commons.example` })).status;
    const statuses: number[] = [];
    for (let n = 0; n < 11; n += 1)
      statuses.push(...(await Promise.all(Array.from({ length: 100 }, (_, i) => ask(100 * n + i)))));
    // The tests above have used a few.
    expect(new Set(statuses.slice(0, 900))).toEqual(new Set([303]));
    expect(statuses).toContain(429);
  });
});

describe('browsers', () => {
  test('can be signed in with a code from a browser that is already signed in', async () => {
    const [link = ''] = /http[^"<]+\/sign-in\/[^"<]+/.exec((await zara.open('/my-page/next-device')).html) ?? [];
    const phone = new Browser(here.url, PHONE);
    expect((await phone.send('/sign-in', fieldsOfLink(link))).status).toBe(303);
    expect((await new Browser(here.url).open('/my-page/next-device')).location).toBe(
      '/sign-in?to=%2Fmy-page%2Fnext-device',
    );
  });

  test.each([
    ['/members?status=left', '/members?status=left'],
    ['//elsewhere.example/members', '/'],
  ])('arrive with such a code at the page they asked for, if the page is ours: %s', async (wanted, reached) => {
    const phone = new Browser(here.url, PHONE);
    await phone.open(`/sign-in?to=${encodeURIComponent(wanted)}`);
    const [link = ''] = /http[^"<]+\/sign-in\/[^"<]+/.exec((await zara.open('/my-page/next-device')).html) ?? [];
    expect((await phone.send('/sign-in', fieldsOfLink(link))).location).toBe(reached);
    await phone.send('/sign-out');
  });

  test('can be signed out one by one, all except this one, or this one itself', async () => {
    const one = await browserOf(here, town.oren.id);
    const two = await browserOf(here, town.oren.id);
    const three = await browserOf(here, town.oren.id);
    const endings = [...(await one.open('/my-page')).html.matchAll(/\/my-page\/devices\/([0-9a-f-]{36})\/end/g)].map(
      ([path]) => path,
    );
    expect(endings).toHaveLength(2);
    // The newest stands first.
    expect((await one.send(endings[0] ?? '')).status).toBe(303);
    expect([(await three.open('/my-page')).location, (await two.open('/my-page')).status]).toEqual([
      '/sign-in?to=%2Fmy-page',
      200,
    ]);
    await one.send('/my-page/devices/end');
    expect([(await two.open('/my-page')).location, (await one.open('/my-page')).status]).toEqual([
      '/sign-in?to=%2Fmy-page',
      200,
    ]);
    expect((await one.send('/sign-out', {}, { 'sec-fetch-site': 'cross-site' })).status).toBe(403);
    expect(await one.send('/sign-out')).toMatchObject({ status: 303, location: '/' });
    expect(one.cookie).toBe('');
  });

  test('nobody can sign out another person’s browsers', async () => {
    const iva = await browserOf(here, town.iva.id);
    const [ending = ''] = /\/my-page\/devices\/[0-9a-f-]{36}\/end/.exec((await zara.open('/my-page')).html) ?? [];
    expect((await iva.send(ending)).status).toBe(404);
  });
});

test('people tick the notices they want, and pages switch to the language chosen for them', async () => {
  const oren = await browserOf(here, town.oren.id);
  expect((await oren.send('/my-page/notices', { 'wanted[]': 'result', language: 'de' })).status).toBe(303);
  const { html, text } = await oren.open('/my-page/notices');
  expect([...html.matchAll(/value="([a-z-]+)" checked/g)].map(([, kind]) => kind)).toEqual(['result']);
  expect(text).toContain('Welche E-Mails Sie bekommen');
});

describe('a test letter', () => {
  const address = 'Zara@commons.example';

  test('goes to the steward who sends it, who reads what the mail server says', async () => {
    expect(await zara.send('/my-page/test-letter')).toMatchObject({
      status: 303,
      location: '/my-page/notices?tested#test',
    });
    expect(lettersTo(address).at(-1)).toContain('Test email from Rivermouth');
    server.answers.set(address, '550 5.7.1 relaying denied');
    const refused = await zara.send('/my-page/test-letter');
    expect([refused.status, refused.text]).toEqual([409, expect.stringContaining('The server replied: 550 5.7.1')]);
    server.answers.delete(address);
  });

  test('can be sent only by stewards, and only to their own address', async () => {
    const mara = await browserOf(here, (await town.member('Mara')).id);
    expect((await mara.send('/my-page/test-letter', { address: 'victim@commons.example' })).status).toBe(403);
    expect((await mara.open('/my-page/notices')).text).not.toContain('Is email working?');
  });
});

test('while letters go only to files, stewards are told, and others are not', async () => {
  const plain = await startTestService();
  try {
    const town = await TestTown.found(plain);
    const steward = await browserOf(plain, town.zara.id);
    const member = await browserOf(plain, (await town.member('Mara')).id);
    for (const path of ['/', '/my-page/notices']) {
      expect((await steward.open(path)).text).toContain('Emails are not being sent');
      expect((await member.open(path)).text).not.toContain('Emails are not being sent');
      expect((await steward.open(path)).text).not.toContain('test email');
    }
    expect((await zara.open('/')).text).not.toContain('Emails are not being sent');
  } finally {
    await plain.close();
  }
});

test('an address given while letters went only to files must be confirmed once real mail is sent', async () => {
  const { path: data, remove } = temporaryDirectory();
  const address = 'oren@commons.example';
  const before = await startTestService({ data });
  const town = await TestTown.found(before);
  const oren = await browserOf(before, town.oren.id);
  await oren.send('/my-page/contact', { address });
  await until(() => existsSync(join(data, 'mail')) && readdirSync(join(data, 'mail')).length === 1);
  expect((await oren.open('/')).text).not.toContain('Please confirm');
  await before.close();

  const after = await startTestService({
    data,
    argv: ['--mail', `smtp://127.0.0.1:${server.port}?from=town@commons.example`],
  });
  try {
    const again = await browserOf(after, town.oren.id);
    expect((await again.open('/')).text).toContain(`Please confirm ${address}`);
    expect((await again.open('/my-page')).text).toContain('You do not have a valid code.');
    await again.send('/my-page/contact', { address });
    await until(() => lettersTo(address).length === 1);
    expect((await again.open('/my-page')).text).toContain(`We sent a code to ${address}`);
  } finally {
    await after.close();
    remove();
  }
});

describe('another site', () => {
  test('cannot submit anything in my name, and its form is not offered for resending', async () => {
    const text = 'A long text that another site has put into a form of its own.';
    const refused = await zara.send('/my-page/contact', { address: text }, { 'sec-fetch-site': 'cross-site' });
    expect(refused.status).toBe(403);
    expect(refused.html).not.toContain(text);
    expect(refused.html).not.toContain('method="post"');
  });
});

test('odd URLs are answered, and never with a server error', async () => {
  const visitor = new Browser(here.url, PHONE);
  const id = '11111111-1111-4111-8111-111111111111';
  const paths = [
    '/proposals?search=a&search=b',
    '/?at=0026-12-23T10:00',
    '/?at=1066-10-14T09:00',
    '/?at=1999-02-31T09:00',
    `/sign-in/${id}.${id}.zzzzzzzzzz`,
    '/lots?cursor=x',
    '/proposals/new',
    '/delegations',
    '/sabotage/new',
    '/lots/new',
  ];
  for (const path of paths) expect([path, (await visitor.open(path)).status < 500]).toEqual([path, true]);
});
