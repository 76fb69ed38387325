// What a phone shows of the example's dashboard and of its first protocol before anybody scrolls.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Cookie, Locator, Page } from 'playwright-core';
import type { Running } from '../cli/biolithic.ts';
import { barriers, DESK, inBrowser, PHONE } from '../support/browser.ts';
import { becomeInExample, copyExample, startExample } from '../support/example.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { unfold } from './founders.ts';

async function edgesOf(element: Locator) {
  const box = await element.boundingBox();
  if (!box) throw new Error('the element is not shown');
  return { top: box.y, bottom: box.y + box.height };
}

const PROTOCOL = '/protocols/waste-sovereignty';

inBrowser('the example’s first screens', (browser) => {
  const files = temporaryDirectory();
  let running: Running;
  let url = '';
  let memberCookies: Cookie[] = [];

  beforeAll(async () => {
    await copyExample(files.path);
    running = startExample(join(files.path, 'example'));
    [, url = ''] = await running.seen(/^Open (http:\S+)\/ /);
    const page = await browser.page(DESK);
    await page.goto(url);
    await becomeInExample(page, 'Rosa Quispe');
    memberCookies = await page.context().cookies();
  }, 900_000);
  afterAll(async () => {
    running.interrupt();
    await running.ended;
    files.remove();
  });

  async function open(path: string, cookies: Cookie[], locale = 'en-GB', viewport = PHONE): Promise<Page> {
    const page = await browser.page(viewport, { locale });
    await page.context().addCookies(cookies);
    await page.goto(url + path);
    await page.evaluate('document.fonts.ready');
    return page;
  }

  test.each([
    ['member', 'en-GB', 'Kept here'],
    ['member', 'de-DE', 'Hier behalten'],
    ['visitor', 'en-GB', 'Kept here'],
    ['visitor', 'de-DE', 'Hier behalten'],
  ])('the dashboard shows a %s all four tiles above a phone’s bottom bar, in %s', async (reader, locale, label) => {
    const page = await open('/dashboard', reader === 'member' ? memberCookies : [], locale);
    const labels = await page.locator('.tiles dt').allInnerTexts();
    expect(labels).toHaveLength(4);
    expect(labels).toContain(label);
    const tiles = await edgesOf(page.locator('.tiles'));
    const bar = await edgesOf(page.locator('nav.sections'));
    expect(tiles.bottom).toBeLessThanOrEqual(bar.top);
  });

  test('the dashboard tells of an open alarm in one line', async () => {
    const page = await open('/dashboard', memberCookies);
    expect(await page.locator('.incident-banner').innerText()).toMatch(/^Suspected sabotage at Biovivarium\s+Help$/);
  });

  test('the dashboard has its buttons last on a phone, where all of More can be reached', async () => {
    const page = await open('/dashboard', memberCookies);
    const download = await edgesOf(page.getByRole('link', { name: 'Download', exact: true }));
    expect(download.top).toBeGreaterThanOrEqual((await edgesOf(page.locator('#method'))).bottom);
    await unfold(page);
    await page.locator('.more a').last().click({ trial: true });
    expect(await barriers(page)).toEqual([]);
  });

  test('the dashboard has its buttons beside the headline on a desk', async () => {
    const page = await open('/dashboard', memberCookies, 'en-GB', DESK);
    const download = await edgesOf(page.getByRole('link', { name: 'Download', exact: true }));
    expect(download.top).toBeLessThan((await edgesOf(page.locator('h1'))).bottom);
  });

  test.each([
    ['member', 'en-GB', /Still here\s+596\st.*Left against it\s+120\skg/s],
    ['member', 'de-DE', /Noch hier\s+596\st.*120\skg/s],
    ['visitor', 'en-GB', /Still here\s+596\st.*Before and after/s],
  ])('a protocol tells a %s on a phone’s first screen whether it works, in %s', async (reader, locale, figures) => {
    const page = await open(PROTOCOL, reader === 'member' ? memberCookies : [], locale);
    expect(await page.locator('.tiles').innerText()).toMatch(figures);
    const firstRow = await edgesOf(page.locator('.tiles > div').first());
    expect(firstRow.bottom).toBeLessThanOrEqual((await edgesOf(page.locator('nav.sections'))).top);
    expect(await barriers(page)).toEqual([]);
  });

  test('a protocol’s figure opens the fold that has its details', async () => {
    const page = await open(PROTOCOL, memberCookies);
    await page.locator('.tiles').getByRole('link', { name: '596' }).click();
    await page.getByText('All that we had').first().waitFor();
    await page.goto(`${url}/protocols`);
    await page.getByRole('link', { name: '13', exact: true }).click();
    await page.locator('#refusals').getByRole('link', { name: 'siphon attempts' }).waitFor();
  });

  test('a protocol is at most 1,600 px tall on a desk, and opens its folds in print', async () => {
    const page = await open(PROTOCOL, memberCookies, 'en-GB', DESK);
    expect(await page.evaluate('document.documentElement.scrollHeight')).toBeLessThanOrEqual(1600);
    const exact = page.getByText('All that we had').first();
    expect(await exact.evaluate((cell) => cell.checkVisibility())).toBe(false);
    await page.emulateMedia({ media: 'print' });
    expect(await exact.evaluate((cell) => cell.checkVisibility())).toBe(true);
  });
});
