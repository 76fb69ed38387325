// How long an old phone on a bad network waits until it can read a page.
import type { Browser } from 'playwright-core';
import { findChromium, startChromium } from '../support/chromium.ts';
import { compared, interleaved, median, stated, type Emit } from './harness.ts';
import type { Running } from './product.ts';
import type { Asked, Reader } from './reader.ts';

/** Slow 4G as Lighthouse defines it: 150 ms, 1.6 Mbit/s down, 750 kbit/s up. */
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };
const CPU_SLOWED = 6;

const FIRST_TEXT = "performance.getEntriesByName('first-contentful-paint')[0]?.startTime";

/** ms until the first text is painted, with an empty cache. */
async function readableAfter(browser: Browser, url: string, cookie: string): Promise<number> {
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

type Visit = readonly [site: { readonly service: Running; readonly reader: Reader }, page: Asked];

export interface PhoneTrial {
  readonly name: string;
  /** The page's name in the table. */
  readonly title: string;
  readonly ours: Visit;
  readonly baseline: Visit | undefined;
}

export async function measureOnSlowPhone(trials: readonly PhoneTrial[], rounds: number, emit: Emit): Promise<void> {
  const chromium = findChromium();
  if (chromium === undefined) return console.error('The slow phone was left out: it needs Chromium.');
  const browser = await startChromium(chromium);
  const waitFor =
    ([{ service, reader }, page]: Visit) =>
    async () => {
      await reader.ask(page, 'text/html');
      return readableAfter(browser, `http://127.0.0.1:${service.port}${page[0]}`, reader.cookie);
    };
  for (const { name, title, ours, baseline } of trials) {
    const contenders = { ours: waitFor(ours), theirs: baseline ? waitFor(baseline) : () => Number.NaN };
    await interleaved(1, contenders);
    const waits = await interleaved(rounds, contenders);
    emit(stated(name, 'ms', median(waits.ours), rounds, ['at most', 1_500]), `${title} on a slow phone`);
    if (!baseline) continue;
    const against = `${baseline[1][0]} in the baseline build`;
    emit(
      compared({ name: `${name}-against-baseline`, unit: 'ms', ...waits, against, bound: ['at most', 1] }),
      'The same, against the baseline',
    );
  }
  await browser.close();
}
