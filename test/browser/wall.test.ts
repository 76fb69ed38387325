// The wall on a screen that nobody attends to, and the dashboard while somebody reads it.
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { MANY, openBusyTown } from '../chronicle/displays/busy-town.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { faultsInLayout } from '../support/page-faults.ts';
import { openTownWithYard } from '../support/town-builders.ts';

const SCREENS = [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
];

/** Stands where a proxy would, so that the service can seem to stop, fail, hang or be upgraded. */
async function openProxy(service: string) {
  const proxy = { manner: 'up' as 'up' | 'failing' | 'hanging' | 'upgraded', referrers: new Set<string>() };
  async function forward({ url = '', headers: { accept = '', referer } }: IncomingMessage, reply: ServerResponse) {
    if (referer !== undefined) proxy.referrers.add(referer);
    if (proxy.manner === 'hanging') return;
    if (proxy.manner === 'failing') return void reply.writeHead(502).end('<main>Bad Gateway</main>');
    const answer = await fetch(service + url, { headers: { accept, 'accept-language': 'de' } });
    const passed = [...answer.headers].filter(([name]) => /^content-(type|security-policy)$|^referrer/.test(name));
    const body = Buffer.from(await answer.arrayBuffer());
    const isRenamed = proxy.manner === 'upgraded' && accept.includes('text/html');
    reply.writeHead(answer.status, Object.fromEntries(passed));
    reply.end(isRenamed ? body.toString().replaceAll(/\/assets\/\w+\//g, '/assets/next/') : body);
  }
  const server = createServer((request, reply) => void forward(request, reply));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return Object.assign(proxy, {
    url: `http://127.0.0.1:${port}`,
    stop: () => server.close().closeAllConnections(),
    restart: () => once(server.listen(port, '127.0.0.1'), 'listening'),
  });
}

/** Runs inside the page. For each list: its rows that are in sight, and the line under the last of them. */
function measureLists() {
  return [...document.querySelectorAll('.wall-rows')].map((list) => {
    const box = list.getBoundingClientRect();
    const rows = [...list.querySelectorAll('li')].filter((row) => row.getBoundingClientRect().left < box.right);
    const isCut = rows.some((row) => row.getBoundingClientRect().bottom > Math.min(box.bottom, innerHeight) + 1);
    return { shown: rows.length, more: Number.parseInt(rows.at(-1)?.dataset['more'] ?? '0'), isCut };
  });
}

async function expectToFit(page: Page): Promise<void> {
  for (const screen of SCREENS) {
    await page.setViewportSize(screen);
    expect(await page.evaluate('document.documentElement.scrollHeight')).toBe(screen.height);
    expect(await faultsInLayout(page)).toEqual([]);
    const lists = await page.evaluate(measureLists);
    expect(lists.map(({ isCut }) => isCut)).toEqual([false, false, false]);
    expect(lists.slice(0, 2).map(({ shown, more }) => shown + more)).toEqual([MANY, MANY]);
  }
}

inBrowser('the wall', (browser) => {
  test('fits its screen, outlasts an outage and an upgrade, and goes blank when its link is revoked', async () => {
    const town = await openBusyTown();
    const proxy = await openProxy(town.url);
    try {
      const page = await browser.page(
        { width: 1280, height: 720 },
        { expects: /Failed to load resource/, shortWaits: true },
      );
      let unanswered = 0;
      page.on('request', () => (unanswered += 1));
      page.on('requestfinished', () => (unanswered -= 1));
      page.on('requestfailed', () => (unanswered -= 1));
      /** Moves the screen's clock on until it shows a text. Time stands still while an answer is on its way. */
      const passesUntil = async (text: string | RegExp): Promise<void> => {
        while ((await page.getByText(text).count()) === 0)
          if (unanswered === 0 || proxy.manner === 'hanging') await page.clock.fastForward(5_000);
      };
      const link = await town.screenLink();
      await page.clock.install();
      await page.goto(proxy.url + link.path);
      await page.evaluate('document.fonts.ready');
      await expectToFit(page);
      expect(await barriers(page)).toEqual([]);
      const figures = await page.locator('.wall-cards').innerText();

      proxy.stop();
      await passesUntil(/^Keine Verbindung.* vor \d+ Sekunden/);
      await expectToFit(page);
      proxy.manner = 'failing';
      await proxy.restart();
      await passesUntil(/vor 2 Minuten/);
      proxy.manner = 'hanging';
      await passesUntil(/vor 4 Minuten/);
      expect(await page.locator('.wall-cards').innerText()).toBe(figures);

      await town.lot(await town.material('Kupfer'), 58_000);
      proxy.manner = 'up';
      await page.clock.fastForward(30_000);
      await passesUntil('100 Tonnen');
      expect(await page.getByText('Keine Verbindung').count()).toBe(0);

      proxy.manner = 'upgraded';
      await town.lot(await town.material('Zinn'), 11_000);
      await passesUntil('111 Tonnen');
      await page.waitForLoadState();
      expect(await page.locator('script').getAttribute('src')).toContain('/assets/next/');

      await town.does(town.zara, `DELETE /access-keys/${link.id}`);
      await passesUntil('widerrufen');
      expect(await page.locator('body').innerText()).toMatch(/^Der Link dieses Bildschirms[^.]+\.$/);
      expect([...proxy.referrers].filter((address) => address.includes('key='))).toEqual([]);
    } finally {
      proxy.stop();
      await town.close();
    }
  });

  test('the dashboard keeps up too, leaves the reader where they are, and waits while they type dates', async () => {
    const town = await openTownWithYard();
    try {
      const glass = await town.material('Glass');
      await town.lot(glass, 40_000);
      const page = await signIn(await browser.page(PHONE), town.service, town.mara.id);
      await page.clock.install();
      await page.goto(`${town.url}/dashboard`);
      const headline = page.locator('h1');
      const passesUntil = async (text: string): Promise<void> => {
        while (!(await headline.textContent())?.includes(text)) await page.clock.fastForward(500);
      };
      await page.getByText('How the stock adds up').click();
      await page.evaluate('window.isSameDocument = true');
      const scrolled = await page.evaluate('scrollY');
      expect(scrolled).toBeGreaterThan(0);

      await town.lot(glass, 11_000);
      await passesUntil('51 tonnes');
      expect(await page.locator('#equation[open]').textContent()).toContain('51,000');
      expect(await page.evaluate('[window.isSameDocument, scrollY]')).toEqual([true, scrolled]);

      await page.locator('#other-dates summary').click();
      const firstDay = page.getByLabel('First day');
      await firstDay.fill('2147-01-15');
      let asked = 0;
      page.on('request', () => (asked += 1));
      await town.lot(glass, 11_000);
      for (let n = 0; n < 10; n += 1) await page.clock.fastForward(5_000);
      expect(asked).toBe(0);
      await firstDay.blur();
      await passesUntil('62 tonnes');
      expect(await firstDay.inputValue()).toBe('2147-01-15');
    } finally {
      await town.close();
    }
  });
});
