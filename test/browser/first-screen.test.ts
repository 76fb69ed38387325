// What a phone shows of the example's dashboard before anybody scrolls.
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

inBrowser('the example’s dashboard', (browser) => {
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

  async function openDashboard(cookies: Cookie[], locale = 'en-GB', viewport = PHONE): Promise<Page> {
    const page = await browser.page(viewport, { locale });
    await page.context().addCookies(cookies);
    await page.goto(`${url}/dashboard`);
    await page.evaluate('document.fonts.ready');
    return page;
  }

  test.each([
    ['member', 'en-GB', 'Kept here'],
    ['member', 'de-DE', 'Hier behalten'],
    ['visitor', 'en-GB', 'Kept here'],
    ['visitor', 'de-DE', 'Hier behalten'],
  ])('shows a %s all four tiles above a phone’s bottom bar, in %s', async (reader, locale, label) => {
    const page = await openDashboard(reader === 'member' ? memberCookies : [], locale);
    const labels = await page.locator('.tiles dt').allInnerTexts();
    expect(labels).toHaveLength(4);
    expect(labels).toContain(label);
    const tiles = await edgesOf(page.locator('.tiles'));
    const bar = await edgesOf(page.locator('nav.sections'));
    expect(tiles.bottom).toBeLessThanOrEqual(bar.top);
  });

  test('tells of an open alarm in one line', async () => {
    const page = await openDashboard(memberCookies);
    expect(await page.locator('.incident-banner').innerText()).toMatch(/^Sabotage at Biovivarium\s+Help$/);
  });

  test('has its buttons last on a phone, where all of More can be reached', async () => {
    const page = await openDashboard(memberCookies);
    const download = await edgesOf(page.getByRole('link', { name: 'Download', exact: true }));
    expect(download.top).toBeGreaterThanOrEqual((await edgesOf(page.locator('#method'))).bottom);
    await unfold(page);
    await page.locator('.more a').last().click({ trial: true });
    expect(await barriers(page)).toEqual([]);
  });

  test('has its buttons beside the headline on a desk', async () => {
    const page = await openDashboard(memberCookies, 'en-GB', DESK);
    const download = await edgesOf(page.getByRole('link', { name: 'Download', exact: true }));
    expect(download.top).toBeLessThan((await edgesOf(page.locator('h1'))).bottom);
  });
});
