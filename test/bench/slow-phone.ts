// How long an old phone on a bad network waits until it can read a page.
import type { Browser } from 'playwright-core';

/** Slow 4G as Lighthouse defines it: 150 ms, 1.6 Mbit/s down, 750 kbit/s up. */
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };
const CPU_SLOWED = 6;

const FIRST_TEXT = "performance.getEntriesByName('first-contentful-paint')[0]?.startTime";

/** ms until the first text is painted, with an empty cache. */
export async function readableAfter(browser: Browser, url: string, cookie: string): Promise<number> {
  const context = await browser.newContext({ viewport: { width: 360, height: 740 }, bypassCSP: true });
  const [name = '', value = ''] = cookie.split('=');
  await context.addCookies([{ name, value, url: new URL(url).origin }]);
  const page = await context.newPage();
  const tools = await context.newCDPSession(page);
  await tools.send('Network.enable');
  await tools.send('Network.emulateNetworkConditions', SLOW_4G);
  await tools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWED });
  await page.goto(url);
  const painted = Number(await (await page.waitForFunction(FIRST_TEXT)).jsonValue());
  await context.close();
  return painted;
}
