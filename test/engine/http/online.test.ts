// The service where others reach it: by HTTPS of its own, or behind a proxy that ends it.
import { writeFileSync } from 'node:fs';
import { request } from 'node:https';
import type { TLSSocket } from 'node:tls';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { Browser, fieldsOfLink } from '../../support/plain-browser.ts';
import { certificateFor } from '../../support/certificate.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { temporaryDirectory } from '../../support/temporary.ts';

describe('serving HTTPS itself', () => {
  let files: ReturnType<typeof temporaryDirectory>;
  let here: ServiceHere;
  let cert = '';
  let key = '';

  /** Writes a certificate's files, as an ACME client does: one after the other. */
  const renew = (name: string): void => {
    const made = certificateFor(name);
    writeFileSync(cert, made.cert);
    writeFileSync(key, made.key);
  };
  /** Asks over a new connection. @returns for which name the service shows its certificate, and the cookie that it sets */
  const ask = (
    path: string,
    fields?: Readonly<Record<string, string>>,
  ): Promise<{ readonly name: unknown; readonly status: number | undefined; readonly cookie: string }> =>
    new Promise((settle, fail) => {
      const { hostname, port, host } = new URL(here.url);
      const headers = {
        accept: 'text/html',
        host,
        origin: here.url,
        'content-type': 'application/x-www-form-urlencoded',
      };
      const asked = request(
        { hostname, port, path, method: fields ? 'POST' : 'GET', headers, rejectUnauthorized: false, agent: false },
        (response) => {
          const name = (response.socket as TLSSocket).getPeerCertificate().subject.CN;
          response
            .resume()
            .on('end', () =>
              settle({ name, status: response.statusCode, cookie: response.headers['set-cookie']?.[0] ?? '' }),
            );
        },
      );
      asked
        .on('error', fail)
        .end(fields ? new URLSearchParams({ 'idempotency-key': 'one', ...fields }).toString() : undefined);
    });

  beforeAll(async () => {
    files = temporaryDirectory();
    [cert, key] = [join(files.path, 'cert.pem'), join(files.path, 'key.pem')];
    renew('first.example');
    here = await startTestService({ argv: ['--tls-cert', cert, '--tls-key', key] });
  });
  afterAll(async () => {
    await here.close();
    files.remove();
  });

  test('the service signs browsers in with an HTTPS-only cookie', async () => {
    expect(here.url).toMatch(/^https:/);
    const { status, cookie } = await ask('/sign-in', fieldsOfLink(here.service.foundingUrl()));
    expect(status).toBe(303);
    expect(cookie).toMatch(/^__Host-biolithic-\w+=.+; Secure; Path=\/; HttpOnly; SameSite=Lax/);
  });

  test('the service picks up a renewed certificate while running, and keeps the old one until the new one is complete', async () => {
    writeFileSync(cert, 'half a certificate');
    await new Promise((done) => setTimeout(done, 6_000));
    expect((await ask('/')).name).toBe('first.example');
    renew('second.example');
    for (let tries = 0; (await ask('/')).name !== 'second.example'; tries += 1) {
      if (tries === 300) throw new Error('the old certificate is still in use');
      await new Promise((done) => setTimeout(done, 100));
    }
  });

  test('a key that does not match the certificate is reported at startup', async () => {
    writeFileSync(join(files.path, 'other.pem'), certificateFor('other.example').key);
    await expect(
      startTestService({ argv: ['--tls-cert', cert, '--tls-key', join(files.path, 'other.pem')] }),
    ).rejects.toMatchObject({ name: 'CertificateUnusable', message: expect.stringContaining('belong together') });
  });
});

describe('behind a proxy', () => {
  const forwarded = {
    'x-forwarded-proto': 'https',
    'x-forwarded-for': '203.0.113.7',
    'x-forwarded-host': 'commons.example',
  };

  test.each<[string, readonly string[], RegExp]>([
    [
      'that is trusted, cookies are for HTTPS alone',
      ['--trust-proxy', '127.0.0.1', '--public-url', 'https://commons.example'],
      /^__Host-biolithic-.*; Secure; /,
    ],
    ['that nobody has named, what it says is not believed', [], /^biolithic-(?!.*Secure)/],
  ])('%s', async (_, argv, expected) => {
    const here = await startTestService({ argv });
    try {
      const fields = new URLSearchParams({ 'idempotency-key': 'one', ...fieldsOfLink(here.service.foundingUrl()) });
      // Over plain HTTP browsers say where they come from by Origin alone.
      const origin = argv.length > 0 ? 'https://commons.example' : here.url;
      const answer = await fetch(`${here.url}/sign-in`, {
        method: 'POST',
        redirect: 'manual',
        headers: { accept: 'text/html', origin, ...forwarded },
        body: fields,
      });
      expect([answer.status, answer.headers.get('set-cookie')]).toEqual([303, expect.stringMatching(expected)]);
      const browser = new Browser(here.url, forwarded);
      browser.cookie = (answer.headers.get('set-cookie') ?? '').split(';', 1)[0] ?? '';
      expect((await browser.open('/founding')).text).toContain('Name of the community');
    } finally {
      await here.close();
    }
  });
});
