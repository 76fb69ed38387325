// Tests in a real browser: how to write one. They live in test/browser/….test.ts, and look like this:
//
//   inBrowser('the agenda', (browser) => {
//     test('fits a phone', async () => {
//       const page = await browser.page(PHONE);
//       await page.goto(`${service.url}/agenda`);
//       await page.getByRole('link', { name: 'Budget' }).click();
//       expect(await barriers(page)).toEqual([]);
//     });
//   });
//
// - `page` is Playwright's (https://playwright.dev/docs/api/class-page), in a profile of its own: no cookie of another test. Two people are two pages.
// - Find things as people do, by role, label or text. Locators wait until there is something to act on; `await locator.waitFor()` only waits.
// - A click or key press that leads to another page returns when that page has loaded, with its styles and scripts.
// - `evaluate` takes a string, since tests are typed without the DOM.
// - A test fails when one of its pages logs an error, throws one, or does what its Content-Security-Policy forbids. Where that must happen, say so:
//   `browser.page(PHONE, { expects: /text of the message/ })`. A page may itself be answered with 4xx or 5xx, but nothing that it loads.
// - `barriers` asks axe what keeps people with disabilities from using the page as it is now (WCAG 2.2 AA). Ask again for each state of the page.
// - The browser is Chromium: the one that BIOLITHIC_CHROMIUM names, or else the first on PATH. Without one, these tests are counted as skipped.
//   Only the journey in WebKit (webkit.ts) is skipped likewise. Otherwise, never start a service outside `inBrowser`, and never write `test.skip`.
import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, describe, expect } from '@jest/globals';
import type axe from 'axe-core';
import type { Browser, BrowserContext, Frame, Page } from 'playwright-core';
import { findChromium, startChromium } from './chromium.ts';
import { LONG_WAITS, PATIENCE } from './patience.ts';
import { signInUrl } from './plain-browser.ts';

export interface Viewport {
  readonly width: number;
  readonly height: number;
}

export const PHONE: Viewport = { width: 360, height: 740 };
export const DESK: Viewport = { width: 1280, height: 800 };

export interface PageOptions {
  /** An error that the page must report; the test fails when it does not. */
  readonly expects?: RegExp;
  /** false: a browser that runs no scripts. */
  readonly scripts?: boolean;
  readonly locale?: string;
  readonly timeZone?: string;
  /** For tests of the scripts' waits: they last only as long as they do for users. */
  readonly shortWaits?: boolean;
}

export interface Pages {
  /** A new page, closed after the test. */
  page(viewport: Viewport, options?: PageOptions): Promise<Page>;
}

/** Tests that share one browser. */
export function inBrowser(title: string, tests: (browser: Pages) => void): void {
  const executablePath = findChromium();
  if (executablePath === undefined) {
    describe.skip(title, () => tests({ page: () => Promise.reject(new Error('there is no browser')) }));
    return;
  }
  describe(title, () => {
    let browser: Browser;
    let open: { readonly context: BrowserContext; readonly complaints: () => readonly string[] }[] = [];
    beforeAll(async () => {
      browser = await startChromium(executablePath);
    });
    afterAll(() => browser.close());
    afterEach(async () => {
      const pages = open;
      open = [];
      await Promise.all(pages.map(({ context }) => context.close()));
      expect(pages.flatMap(({ complaints }) => complaints())).toEqual([]);
    });
    tests({
      async page(viewport, options) {
        const context = await browser.newContext({
          viewport,
          locale: options?.locale ?? 'en-GB',
          ...(options?.timeZone && { timezoneId: options.timeZone }),
          // Otherwise every click waits for smooth scrolling to end.
          reducedMotion: 'reduce',
          javaScriptEnabled: options?.scripts ?? true,
        });
        context.setDefaultTimeout(2 * PATIENCE);
        if (!options?.shortWaits) await lengthenWaits(context);
        const page = await context.newPage();
        waitForLoads(page.mainFrame());
        open.push({ context, complaints: complaintsOf(page, options) });
        return page;
      },
    });
  });
}

/** In every page and service worker of the profile. */
async function lengthenWaits(context: BrowserContext): Promise<void> {
  const script = `void Object.assign(globalThis, ${JSON.stringify(LONG_WAITS)})`;
  await context.addInitScript(script);
  // This fails only if the worker has ended already.
  context.on('serviceworker', (worker) => void worker.evaluate(script).catch(() => undefined));
}

/** Playwright goes on as soon as the next page begins to arrive, so a test could outrun its scripts. Locators act through the frame. */
function waitForLoads(frame: Frame): void {
  const click = frame.click.bind(frame);
  const press = frame.press.bind(frame);
  frame.click = (...how) => click(...how).then(() => frame.waitForLoadState());
  frame.press = (...how) => press(...how).then(() => frame.waitForLoadState());
}

/** Follows a sign-in link, and ends on Today. */
export async function signIn(page: Page, here: Parameters<typeof signInUrl>[0], person: string): Promise<Page> {
  await page.goto(signInUrl(here, person));
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await page.waitForURL(`${here.url}/`);
  return page;
}

/** Collects a page's errors from now on. Chromium logs violations of a Content-Security-Policy as errors. */
function complaintsOf(page: Page, { expects }: PageOptions = {}): () => readonly string[] {
  const errors: { readonly text: string; readonly url: string }[] = [];
  const visited = new Set<string>();
  page.on('request', (request) => request.isNavigationRequest() && visited.add(request.url()));
  page.on('pageerror', (error) => errors.push({ text: String(error), url: '' }));
  page.on(
    'console',
    (message) =>
      message.type() === 'error' &&
      errors.push({ text: message.text(), url: message.location().url.split('#', 1)[0] ?? '' }),
  );
  const isAnswer = (text: string, url: string): boolean =>
    visited.has(url) && text.startsWith('Failed to load resource: the server responded with');
  return () => {
    const complaints = errors
      .filter(({ text, url }) => !isAnswer(text, url) && !expects?.test(text))
      .map(({ text, url }) => `${text} ${url}`.trim());
    return expects && !errors.some(({ text }) => expects.test(text))
      ? [...complaints, `no error was like ${expects}`]
      : complaints;
  };
}

const AXE = readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8');

/** Target size is in WCAG 2.2 AA, but axe looks at it only when asked. */
const STANDARD = {
  runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'],
  resultTypes: ['violations'],
  rules: { 'target-size': { enabled: true } },
};

/** What axe finds on the page as it is now: the rule, and where it is broken. */
export async function barriers(page: Page): Promise<readonly string[]> {
  await page.waitForLoadState();
  // Evaluated by the debugger: no Content-Security-Policy applies to it, and the page keeps its own.
  const debug = await page.context().newCDPSession(page);
  try {
    const evaluate = async (expression: string): Promise<unknown> => {
      const { result, exceptionDetails } = await debug.send('Runtime.evaluate', {
        expression,
        awaitPromise: true,
        returnByValue: true,
      });
      if (exceptionDetails) throw new Error(exceptionDetails.exception?.description ?? exceptionDetails.text);
      return result.value;
    };
    if (!(await evaluate(`'axe' in globalThis`))) await evaluate(`${AXE}; undefined`);
    const { violations } = (await evaluate(`axe.run(document, ${JSON.stringify(STANDARD)})`)) as Pick<
      axe.AxeResults,
      'violations'
    >;
    return violations.flatMap(({ id, help, nodes }) =>
      nodes.map(({ target }) => `${id}: ${help} (${target.join(' ')})`),
    );
  } finally {
    await debug.detach();
  }
}

/**
 * Spares the wait for a page's next attempt. That attempt may be under way already, and lead to another page:
 * `waitForFunction` survives this, and `evaluate` does not.
 */
export const wake = (page: Page, event: 'online' | 'visibilitychange') =>
  page.waitForFunction((type) => document.dispatchEvent(new Event(type, { bubbles: true })), event);
