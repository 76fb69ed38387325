// People sign in with the account that they have with an issuer: from the founding to signing out, and whatever can go wrong on the way.
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import { OpenIdIssuer } from '#http';
import { after } from '#kernel';
import { acceptsUnknownAccount, safeRedirectPath } from '#web/pages/community/people/account.ts';
import { NOON } from '../../../../support/given.ts';
import { journey } from '../../../../support/journey.ts';
import { CLIENT, SECRET, testIssuer, type TestIssuer } from '../../../../support/openid-issuer.ts';
import { Browser, fieldsOfLink, type PageSeen } from '../../../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../../../support/service.ts';
import { call, done } from '../../../../support/requests.ts';
import { reader } from '../../../reader.ts';

journey();

let issuer: TestIssuer;
let here: ServiceHere;
let zara: Browser;

beforeAll(async () => {
  issuer = await testIssuer();
  here = await startTestService({ argv: [...issuer.argv, '--operator', 'warden', '--trust-proxy', '127.0.0.1'] });
  zara = new Browser(here.url);
});
afterAll(async () => {
  await here.close();
  await issuer.close();
});

interface Way {
  /** The page that one wants. */
  readonly to?: string;
  readonly says?: 'yes' | 'no';
}

/** Leaves for the issuer and says there who one is. @returns the path by which it leads back */
async function comesBack(browser: Browser, account: string, { to = '/', says = 'yes' }: Way = {}): Promise<string> {
  const { location } = await browser.open(`/sign-in/issuer?to=${encodeURIComponent(to)}`);
  const { search } = new URL(location ?? '');
  const agreed = await fetch(`${issuer.url}/agreement${search}&account=${account}&says=${says}`, {
    redirect: 'manual',
  });
  return (agreed.headers.get('location') ?? '').replace(here.url, '');
}

const signsIn = async (browser: Browser, account: string, way?: Way): Promise<PageSeen> =>
  browser.open(await comesBack(browser, account, way));

const invitationsOn = (html: string): URL[] =>
  [...html.matchAll(/data-share="([^"]+)"/g)].map(([, url = '']) => new URL(url));

const FOUNDING = {
  name: 'Rivermouth',
  founderName: 'Zara',
  charterText: 'What we reclaim is ours.',
  language: 'en',
  timeZone: 'Europe/Lisbon',
};

describe('founding', () => {
  test('needs the link that the service prints, not just an account', async () => {
    const passer = new Browser(here.url);
    expect((await passer.open('/sign-in')).text).toContain('Sign in with Rivermouth ID');
    expect(await signsIn(passer, 'mallory')).toMatchObject({ status: 303, location: '/founding' });
    expect((await passer.open('/founding')).text).toContain('There is no community here yet');
  });

  test('is refused to a mere token, at the route and at the form', async () => {
    const token = await issuer.token('mallory');
    const body = { ...FOUNDING, founders: 3 };
    for (const guess of [{}, { code: 'x'.repeat(43) }]) {
      const refused = await call(here.url, 'POST', '/community', { token, body: { ...body, ...guess } });
      expect([refused.status, refused.body['name']]).toEqual([403, 'FoundingCodeRequired']);
    }
    const passer = new Browser(here.url, { authorization: `Bearer ${token}` });
    expect((await passer.open('/founding')).text).toContain('There is no community here yet');
    expect((await passer.send('/founding', { ...FOUNDING, 'founders:number': '3' })).status).toBe(403);
    expect(here.service.isFounded).toBe(false);
  });

  test('begins with the link, and continues with the founder’s own account', async () => {
    const link = fieldsOfLink(here.service.foundingUrl());
    expect(await zara.send('/sign-in', link)).toMatchObject({ status: 303, location: '/sign-in' });
    const ofLink = zara.cookie;
    expect((await new Browser(here.url).send('/sign-in', link)).status).toBe(410);
    expect((await zara.open('/sign-in')).text).toContain('Then you can start the community.');
    expect(await signsIn(zara, 'zara', { to: '/founding' })).toMatchObject({ status: 303, location: '/founding' });
    // Unlike a real browser, this one keeps only the latest cookie.
    zara.cookie += `; ${ofLink}`;
    const founding = { ...FOUNDING, 'founders:number': '3' };
    expect(await zara.send('/founding', { ...founding, name: '' })).toMatchObject({
      status: 400,
      html: expect.stringContaining('What we reclaim is ours.'),
    });
    expect(await zara.send('/founding', founding)).toMatchObject({ status: 303, location: '/founding' });
  });

  test('continues with invitations, which others accept with their own accounts', async () => {
    const names = ['Oren', 'Iva'];
    for (const { pathname, hash } of invitationsOn((await zara.open('/founding')).html)) {
      const [founder, name = ''] = [new Browser(here.url), names.pop()];
      const seen = await founder.open(pathname);
      expect([seen.text, seen.html]).toEqual([
        expect.stringContaining('Sign in with Rivermouth ID'),
        expect.not.stringContaining('name="code"'),
      ]);
      expect(await signsIn(founder, name.toLowerCase(), { to: pathname })).toMatchObject({
        status: 303,
        location: pathname,
      });
      expect((await founder.open(pathname)).html).toContain('name="code"');
      expect(await founder.send(pathname, { name, code: hash.slice(1) })).toMatchObject({
        status: 303,
        location: '/founding',
      });
    }
    expect((await zara.open('/founding')).text).toContain('All three founders are in.');
  });

  test('offers nobody to share a phone', async () => {
    const invitation = await zara.open((await zara.send('/invitations')).location ?? '');
    expect([invitation.status, invitation.text]).toEqual([200, expect.not.stringContaining('here with me')]);
    expect((await zara.send('/phone/sharing', { 'new-pin': '1111', 'new-pin-again': '1111' })).status).toBe(403);
  });
});

describe('signing in', () => {
  test('leads back to the page that was requested', async () => {
    const browser = new Browser(here.url, {
      'user-agent': 'Mozilla/5.0 (Android 15; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0',
    });
    const { location } = await browser.open('/my-page');
    expect(location).toBe('/sign-in?to=%2Fmy-page');
    expect((await browser.open(location ?? '')).html).toContain('href="/sign-in/issuer?to=%2Fmy-page"');
    expect(await signsIn(browser, 'zara', { to: '/my-page' })).toMatchObject({ status: 303, location: '/my-page' });
    expect((await browser.open('/my-page')).text).toContain('Firefox · Android');
  });

  test('shows no error to somebody who presses Back afterwards', async () => {
    const browser = new Browser(here.url);
    const answer = await comesBack(browser, 'zara');
    await browser.open(answer);
    expect(await browser.open(answer)).toMatchObject({ status: 303, location: '/' });
  });

  test('identifies the same person as a token for the same account', async () => {
    const browser = new Browser(here.url);
    await signsIn(browser, 'oren');
    const devices = await call(here.url, 'GET', '/sign-ins', { token: await issuer.token('oren') });
    // One from accepting the invitation, and this one.
    expect([devices.status, devices.body['length']]).toEqual([200, 2]);
    expect((await browser.open('/my-page')).text).toContain('Oren, you are a member and a steward.');
  });

  test('leaves making and ending tokens to the issuer', async () => {
    const token = await issuer.token('oren');
    for (const method of ['POST', 'DELETE'] as const)
      expect((await call(here.url, method, '/tokens', { token })).body['name']).toBe('TokensFromElsewhere');
  });

  test('lets in nobody whom the community does not know, and says how to get in', async () => {
    const stranger = new Browser(here.url);
    expect(await signsIn(stranger, 'mallory')).toMatchObject({ status: 303, location: '/sign-in?unknown' });
    expect((await stranger.open('/sign-in?unknown')).text).toContain(
      'You are not in Rivermouth yet. To join, you need an invitation.',
    );
    expect((await stranger.open('/my-page')).location).toBe('/sign-in?to=%2Fmy-page');
    expect(await signsIn(stranger, 'mallory', { to: '/join/11111111-1111-4111-8111-111111111111' })).toMatchObject({
      location: '/sign-in?unknown',
    });
  });

  test('leads to no other site, whatever a link says', () => {
    expect(
      [
        '//evil.example',
        '/\\evil.example',
        'https://evil.example/',
        '/.//evil.example',
        '/\t/evil.example',
        'javascript:alert(1)',
        undefined,
      ].map(safeRedirectPath),
    ).toEqual(Array(7).fill('/'));
    expect(safeRedirectPath('/proposals/a?asOf=7#ballot')).toBe('/proposals/a?asOf=7');
  });

  test('works on a second device with a code shown on the first', async () => {
    const [link = ''] = /http[^"<]+\/sign-in\/[^"<]+/.exec((await zara.open('/my-page/next-device')).html) ?? [];
    expect(await new Browser(here.url).send('/sign-in', fieldsOfLink(link))).toMatchObject({
      status: 303,
      location: '/',
    });
  });
});

test('a member who has lost their account claims a new one through a steward’s link', async () => {
  const iva = new Browser(here.url);
  await signsIn(iva, 'iva');
  const person = iva.cookie.split('=')[1]?.split('.')[0] ?? '';
  const path = `/return/${person}`;
  const fresh = new Browser(here.url);
  expect(await signsIn(fresh, 'iva-again', { to: path })).toMatchObject({ location: '/sign-in?unknown' });
  const [link] = invitationsOn(
    (await zara.open((await zara.send(`/persons/${person}/relinking`)).location ?? '')).html,
  );
  expect((await fresh.open(path)).text).toContain('Sign in with Rivermouth ID');
  expect(await signsIn(fresh, 'iva-again', { to: path })).toMatchObject({ location: path });
  expect(await fresh.send(path, { code: link?.hash.slice(1) ?? '' })).toMatchObject({ status: 303, location: path });
  expect((await fresh.open(path)).text).toContain('Now another steward has to recognise you.');
  // While she waits, signing in on any device shows her what she is waiting for.
  expect(await signsIn(new Browser(here.url), 'iva-again')).toMatchObject({ location: path });
  await zara.send(`/persons/${person}/relinking/end`);
});

test('the browser keeps its progress in a cookie that no other site can set', async () => {
  const browser = new Browser(here.url, { 'x-forwarded-proto': 'https' });
  await browser.open('/sign-in/issuer');
  expect(browser.cookie).toMatch(/^__Host-biolithic-errand-/);
});

test('signing out ends the session here, and says that the issuer’s session continues', async () => {
  const browser = new Browser(here.url);
  await signsIn(browser, 'iva');
  expect(await browser.send('/sign-out')).toMatchObject({ status: 303, location: '/sign-in?out' });
  const { text, html } = await browser.open('/sign-in?out');
  expect(text).toContain('That does not sign you out of Rivermouth ID.');
  expect(html).toContain(`href="${issuer.url}/end?client_id=commons"`);
  expect((await browser.open('/my-page')).status).toBe(303);
});

describe('nobody is signed in', () => {
  afterEach(() => {
    for (const fault of Object.keys(issuer.faults)) delete issuer.faults[fault as keyof TestIssuer['faults']];
  });

  /** What a browser is told, which is signed in no more than before. */
  const told = async (browser: Browser, path: string): Promise<readonly [number, string]> => {
    const { status, text } = await browser.open(path);
    expect((await browser.open('/my-page')).status).toBe(303);
    return [status, text];
  };

  test('after declining at the issuer', async () => {
    const browser = new Browser(here.url);
    expect(await told(browser, await comesBack(browser, 'zara', { says: 'no' }))).toEqual([
      403,
      expect.stringContaining('permission was declined'),
    ]);
  });

  test('with the account that runs the service', async () => {
    const browser = new Browser(here.url);
    expect(await told(browser, await comesBack(browser, 'warden'))).toEqual([
      403,
      expect.stringContaining('You cannot sign in with this account'),
    ]);
  });

  test('by a response that another browser requested', async () => {
    const mallory = new Browser(here.url);
    const victim = new Browser(here.url);
    const answer = await comesBack(mallory, 'mallory');
    expect(await told(victim, answer)).toEqual([400, expect.stringContaining('in another browser')]);
    await comesBack(victim, 'zara');
    expect(await told(victim, answer)).toEqual([400, expect.stringContaining('in another browser')]);
  });

  test('when the issuer answers that it is busy', async () => {
    const browser = new Browser(here.url);
    const answer = (await comesBack(browser, 'zara', { says: 'no' })).replace(
      'access_denied',
      'temporarily_unavailable',
    );
    expect(await told(browser, answer)).toEqual([503, expect.stringContaining('is not responding')]);
  });

  test('by a cookie that the service did not issue', async () => {
    const browser = new Browser(here.url);
    const answer = await comesBack(browser, 'zara');
    browser.cookie = browser.cookie.replace(
      /=[^.]+/,
      `=${Buffer.from('{"alg":"RSA-OAEP","enc":"A256GCM"}').toString('base64url')}`,
    );
    expect(await told(browser, answer)).toEqual([400, expect.stringContaining('in another browser')]);
  });

  test('by a code that has expired, or was used before', async () => {
    const browser = new Browser(here.url);
    const answer = await comesBack(browser, 'zara');
    issuer.faults.forgets = true;
    expect(await told(browser, answer)).toEqual([400, expect.stringContaining('This sign-in has expired')]);
  });

  test.each<[string, TestIssuer['faults']]>([
    ['for another service', { claims: { aud: 'elsewhere' } }],
    ['that has expired', { claims: { exp: 1_000_000_000 } }],
    ['that answers another question', { claims: { nonce: 'of another' } }],
    ['of another issuer', { claims: { iss: 'https://evil.example' } }],
    ['that somebody else has signed', { forges: true }],
  ])('by a token %s', async (_, faults) => {
    const browser = new Browser(here.url);
    const answer = await comesBack(browser, 'zara');
    Object.assign(issuer.faults, faults);
    expect(await told(browser, answer)).toEqual([502, expect.stringContaining('Tell whoever runs this service')]);
  });

  test('while the issuer is down; the service keeps running, and signing in works again afterwards', async () => {
    const browser = new Browser(here.url);
    const answer = await comesBack(browser, 'zara', { to: '/members' });
    issuer.faults.isDown = true;
    const { status, text, html } = await browser.open(answer);
    expect([status, text]).toEqual([503, expect.stringContaining('is not responding')]);
    expect(html).toContain('href="/sign-in/issuer?to=%2Fmembers"');
    expect((await zara.open('/')).status).toBe(200);
    issuer.faults.isDown = false;
    expect(await signsIn(browser, 'zara', { to: '/members' })).toMatchObject({ status: 303, location: '/members' });
  });
});

test('a person on the town’s register answers their letter with their existing account', async () => {
  const oren = new Browser(here.url);
  const iva = new Browser(here.url);
  const pia = new Browser(here.url);
  await Promise.all([signsIn(oren, 'oren'), signsIn(iva, 'iva')]);
  const brought = await zara.send('/register', { kept: gzipSync('number,name\n1,Pia Lind\n').toString('base64') });
  for (const steward of [oren, iva]) await steward.send((brought.location ?? '').replace('/persons', '/confirmation'));
  const made = await zara.send('/register/letters', { contact: 'Town hall' });
  const code = /class="code">([^<]+)/.exec((await zara.open(made.location ?? '')).html)?.[1] ?? '';
  expect((await pia.open('/letter')).text).toContain('Sign in with Rivermouth ID');
  expect(await signsIn(pia, 'pia', { to: '/letter' })).toMatchObject({ status: 303, location: '/letter' });
  expect(await pia.send('/letter', { code })).toMatchObject({ status: 303, location: '/letter' });
  const [, action = '', identity = ''] =
    /action="(\/persons\/[^"]+\/relinking\/confirmation)".*?name="identity" value="([^"]+)"/s.exec(
      (await oren.open('/relinkings')).html,
    ) ?? [];
  expect((await oren.send(action, { identity })).status).toBe(303);
  expect((await pia.open('/letter')).text).toContain('You are signed in here as Pia Lind.');
  expect(await signsIn(new Browser(here.url), 'pia', { to: '/members' })).toMatchObject({
    status: 303,
    location: '/members',
  });
});

test('the account of somebody who has been erased signs nobody in', async () => {
  const pia = new Browser(here.url);
  await signsIn(pia, 'pia');
  const person = pia.cookie.split('=')[1]?.split('.')[0];
  await done(here.url, 'POST', `/persons/${person}/erasure-request`, { token: await issuer.token('pia') });
  await done(here.url, 'POST', `/persons/${person}/erasure`, { token: await issuer.token('oren') });
  const { status, text } = await signsIn(new Browser(here.url), 'pia');
  expect([status, text]).toEqual([403, expect.stringContaining('You cannot sign in with this account')]);
});

test('people with letters can sign in after a newer link for a lost device has expired', () => {
  const moved = (person: string, days: number, letter: object = {}) => ({
    type: 'RelinkingMoved',
    data: { person, relinking: person, by: 'zara', codeHash: 'c', expiresAt: after(NOON, { days }), ...letter },
  });
  const { people } = reader({ events: [moved('pia', 42, { letterHash: 'l' }), moved('mara', 7)] });
  expect([8, 42].map((days) => acceptsUnknownAccount('/letter', people, after(NOON, { days })))).toEqual([true, false]);
});

test('a service starts even while the issuer is down', async () => {
  issuer.faults.isDown = true;
  const other = await startTestService({ argv: issuer.argv });
  try {
    const { status, text } = await new Browser(other.url).open('/sign-in/issuer');
    expect([status, text]).toEqual([503, expect.stringContaining('is not responding')]);
  } finally {
    issuer.faults.isDown = false;
    await other.close();
  }
});

describe('at startup a service finds out', () => {
  const settings = () => ({ issuer: issuer.url, clientId: CLIENT, clientSecret: SECRET });
  const check = (different: object = {}): Promise<void> =>
    new OpenIdIssuer({ ...settings(), ...different }, { url: here.url }).check();
  const unfit = (why: string) => ({ name: 'IssuerUnfit', details: { why: expect.stringContaining(why) } });

  test('that people can sign in', () => expect(check()).resolves.toBeUndefined());

  test('that the issuer refuses it as a client', () =>
    expect(check({ clientSecret: 'mistyped' })).rejects.toMatchObject(unfit('invalid_client')));

  test.each<[string, Readonly<Record<string, unknown>>, string]>([
    [
      'does not offer the code flow',
      { response_types_supported: ['id_token'] },
      'does not offer the authorization code flow',
    ],
    ['does not publish its keys', { jwks_uri: undefined }, 'keys'],
    ['calls itself something else', { issuer: 'https://login.example' }, 'does not match'],
  ])('that the issuer %s', async (_, metadata, why) => {
    issuer.faults.metadata = metadata;
    await expect(check()).rejects.toMatchObject(unfit(why));
    delete issuer.faults.metadata;
  });
});
