// What the support for browser tests promises: it holds pages to account under the strictest policy that the product sends.
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE } from '../support/browser.ts';

const POLICY =
  "default-src 'none'; script-src 'self'; img-src 'self'; require-trusted-types-for 'script'; trusted-types 'none'";
const page = (body: string): string =>
  `<!doctype html><html lang="en"><title>A page</title><link rel="icon" href="/icon.png"><main><h1>A page</h1>${body}</main></html>`;
const PAGES: Readonly<Record<string, string>> = {
  '/good': page('<a href="/gone">Onwards</a>'),
  '/to-slow': page('<a href="/slow">Onwards</a>'),
  '/slow': page('<script type="module" src="/slow.js"></script>'),
  '/unnamed': page('<img src="/icon.png">'),
  '/inline': page('<script>document.title = "changed"</script>'),
};

inBrowser('a page under a strict policy', (browser) => {
  let server: Server;
  let url: string;
  beforeAll(async () => {
    server = createServer(({ url: path = '' }, response) => {
      const headers = {
        'content-type': path === '/icon.png' ? 'image/png' : 'text/html; charset=utf-8',
        'content-security-policy': POLICY,
      };
      response
        .writeHead(path in PAGES || path === '/icon.png' ? 200 : 404, headers)
        .end(PAGES[path] ?? page('There is nothing here.'));
    });
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterAll(() => new Promise((closed) => server.close(closed)));

  test('passes the checks if it is accessible, even when a link leads to a missing page', async () => {
    const visitor = await browser.page(PHONE);
    await visitor.goto(`${url}/good`);
    expect(await barriers(visitor)).toEqual([]);
    await visitor.getByRole('link', { name: 'Onwards' }).click();
    await visitor.getByText('There is nothing here.').waitFor();
  });

  test.each(['click', 'key'])('has run its scripts before the %s that led to it returns', async (by) => {
    const visitor = await browser.page(PHONE);
    await visitor.route('**/slow.js', (route) =>
      sleep(200).then(() => route.fulfill({ contentType: 'text/javascript', body: 'document.title = "Ready"' })),
    );
    await visitor.goto(`${url}/to-slow`);
    const link = visitor.getByRole('link', { name: 'Onwards' });
    await (by === 'click' ? link.click() : link.press('Enter'));
    expect(await visitor.title()).toBe('Ready');
  });

  test('fails the check if a picture has no alt text', async () => {
    const visitor = await browser.page(PHONE);
    await visitor.goto(`${url}/unnamed`);
    expect(await barriers(visitor)).toEqual([expect.stringMatching(/^image-alt: .* \(img\)$/)]);
  });

  test('fails the check if the policy blocks one of its scripts', async () => {
    const visitor = await browser.page(PHONE, { expects: /inline script violates .* Content Security Policy/ });
    await visitor.goto(`${url}/inline`);
    expect(await visitor.title()).toBe('A page');
  });
});
