// In a host's application with an external issuer, founding takes the host's link or code, and not just an account.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { BiolithicWebModule } from '#app/library/web.ts';
import { findFreePort } from '../../support/free-port.ts';
import { createHost } from '../../support/host.ts';
import { Biolithic } from '#app/biolithic.service.ts';
import { CLIENT, SECRET, testIssuer, type TestIssuer } from '../../support/openid-issuer.ts';
import { Browser, fieldsOfLink } from '../../support/plain-browser.ts';
import { call } from '../../support/requests.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../../support/temporary.ts';

const FOUNDING = { name: 'Ebbing', founderName: 'Zara', charterText: 'Ours.', language: 'en', timeZone: 'UTC' };

let directory: TemporaryDirectory, issuer: TestIssuer, url: string, biolithic: Biolithic;
let app: Awaited<ReturnType<typeof createHost>>['app'];

beforeEach(async () => {
  [directory, issuer] = [temporaryDirectory(), await testIssuer()];
  const port = await findFreePort();
  url = `http://127.0.0.1:${port}`;
  const options = { issuer: issuer.url, clientId: CLIENT, clientSecret: SECRET, publicUrl: url };
  ({ app } = await createHost(directory.path, { options, imports: [BiolithicWebModule] }));
  await app.listen(port, '127.0.0.1');
  biolithic = app.get(Biolithic);
});
afterEach(async () => {
  await app.close();
  await issuer.close();
  directory.remove();
});

test('a program founds the community with its token and the code', async () => {
  const token = await issuer.token('zara');
  const found = (more: object) =>
    call(url, 'POST', '/community', { token, body: { ...FOUNDING, founders: 3, ...more } });
  expect((await found({})).body['name']).toBe('FoundingCodeRequired');
  expect((await found({ code: biolithic.foundingCode() })).status).toBe(200);
});

test('a browser founds it with the link, and then an account', async () => {
  const browser = new Browser(url);
  await browser.send('/sign-in', fieldsOfLink(biolithic.foundingUrl()));
  const ofLink = browser.cookie;
  const { search } = new URL((await browser.open('/sign-in/issuer?to=/founding')).location!);
  const agreed = await fetch(`${issuer.url}/agreement${search}&account=zara&says=yes`, { redirect: 'manual' });
  await browser.open(agreed.headers.get('location')!.replace(url, ''));
  // Unlike a real browser, this one keeps only the latest cookie.
  browser.cookie += `; ${ofLink}`;
  expect((await browser.open('/founding')).html).toContain('name="charterText"');
  expect((await browser.send('/founding', { ...FOUNDING, 'founders:number': '3' })).status).toBe(303);
  expect(biolithic.isFounded).toBe(true);
});
