// Every kind of page is finished, for every kind of reader.
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Running } from '../cli/biolithic.ts';
import { DESK, inBrowser } from '../support/browser.ts';
import { Crawler } from '../support/crawler.ts';
import { becomeInExample, copyExample, startExample } from '../support/example.ts';
import { faultsInLayout, faultsInText } from '../support/page-faults.ts';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { found } from './founders.ts';

const PHONE = { width: 390, height: 800 };
const FOR_MEMBERS = [
  '/proposals/:',
  '/proposals/new',
  '/proposals?show=decided',
  '/protocols',
  '/sessions',
  '/lots/:',
  '/stock/changes',
  '/transfers',
  '/alarm',
  '/incidents/:',
  '/barriers',
  '/members',
  '/record',
  '/cases',
  '/search',
  '/my-page',
  '/dashboard',
];

/** A phone has these sections in its menu, and unfolding their tabs costs one more tap. */
const FOLDED_TWICE = ['/barriers', '/cases', '/invitations'];
const mostTapsTo = (kind: string): number => (FOLDED_TWICE.includes(kind) ? 4 : 3);

/** With the pages that each of them needs every day. */
const READERS: [string, string[]][] = [
  ['Zara Telos', [...FOR_MEMBERS, '/invitations', '/sessions/new']],
  ['Rosa Quispe', FOR_MEMBERS],
  ['Emre Castellanos', [...FOR_MEMBERS, '/yard/take-in', '/places']],
  ['Nour Nakamura', FOR_MEMBERS],
  ['Rosa Petrov', FOR_MEMBERS],
  ['Iva Lumin', [...FOR_MEMBERS, '/stories']],
  ['Lucan Vane', ['/lots', '/requests/new', '/protocols']],
  ['a visitor', ['/charter', '/protocols', '/stories']],
];

inBrowser('every page', (browser) => {
  describe('of the example', () => {
    const files = temporaryDirectory();
    const crawler = new Crawler();
    let running: Running;
    let url = '';

    beforeAll(async () => {
      await copyExample(files.path);
      running = startExample(join(files.path, 'example'));
      url = (await running.seen(/^Open (http:\S+)\/ /))[1] as string;
    }, 900_000);
    afterAll(async () => {
      running.interrupt();
      await running.ended;
      files.remove();
    });

    test.each(READERS)(
      'is finished for %s, and everyday pages are three or four taps from Today',
      async (name, everyday) => {
        const page = await browser.page(PHONE, { scripts: false });
        await page.goto(url);
        await becomeInExample(page, name);
        for (const path of name === 'a visitor' ? ['/'] : ['/', '/lots', '/defence']) {
          await page.goto(url + path);
          const height = await page.evaluate<number>('document.documentElement.scrollHeight');
          expect({ path, over: Math.max(0, height - 2600) }).toEqual({ path, over: 0 });
        }
        const { faults, taps } = await crawler.crawl(page, name);
        expect(faults).toEqual([]);
        expect(everyday.filter((kind) => (taps.get(kind) ?? Infinity) > mostTapsTo(kind))).toEqual([]);
      },
      900_000,
    );
  });

  test('of a community that was just founded is finished', async () => {
    const here = await startTestService();
    try {
      const [zara] = await found(browser, here);
      const page = await browser.page(PHONE, { scripts: false });
      await page.context().addCookies(await zara.context().cookies());
      await page.goto(here.url);
      const { faults, taps } = await new Crawler().crawl(page, 'a founder');
      expect(faults).toEqual([]);
      expect(['/proposals/new', '/invitations'].filter((kind) => (taps.get(kind) ?? Infinity) > 3)).toEqual([]);
    } finally {
      await here.close();
    }
  }, 900_000);

  test('would be reported if it were unfinished', async () => {
    const page = await browser.page(DESK);
    await page.setContent(`<main>
      <p>published {title}</p><p>Raised a barrier (e4c80ff4)</p>
      <section><h2>Nothing</h2></section>
      <details><summary>Totals</summary>
        <table style="table-layout: fixed; width: 100px"><tr><td>1,383,333.9059kg</td><td>89%</td></tr></table>
      </details>
    </main>`);
    expect([...(await faultsInText(page)), ...(await faultsInLayout(page))]).toEqual([
      'placeholder: published {title}',
      'raw id: Raised a barrier (e4c80ff4)',
      '0 headlines',
      'empty card: Nothing',
      'spills over: 1,383,333.9059kg',
      'overlaps: 1,383,333.9059kg / 89%',
    ]);
  });
});
