// On a phone: a keeper moves, splits and merges a heap, disposes of some of it, and reports a theft.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { openTab } from './founders.ts';

inBrowser('heaps', (browser) => {
  let town: TownWithYard;
  let page: Page;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  const open = (path: string) => page.goto(town.service.url + path);
  const follow = (name: string) => page.getByRole('link', { name, exact: true }).click();
  async function chooses(name: string): Promise<void> {
    await page.locator('.headline .more summary').click();
    await follow(name);
  }
  const press = (name: string) => page.getByRole('button', { name }).click();

  async function shows(text: string): Promise<void> {
    await page.getByRole('main').getByText(text).first().waitFor();
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0);
  }

  async function keeperWithHeap(options: { expects?: RegExp } = { expects: /status of 4/ }): Promise<string> {
    const heap = await town.lot(await town.material(), 1200);
    page = await browser.page(PHONE, options);
    await signIn(page, town.service, town.kim.id);
    return `/lots/${heap}`;
  }

  test('a heap is moved to a new place, split and merged, and its old label still leads to it', async () => {
    const heap = await keeperWithHeap();
    await open('/lots');
    await openTab(page, 'Places');
    await page.getByText('Add a place').click();
    await page.getByLabel('What is it called?').fill('Bay 7');
    await press('Add it');
    await shows('Bay 7');
    await open(`${heap}/change/move`);
    await page.getByLabel('Where to?').selectOption('Bay 7');
    await press('Move it');
    await chooses('Split, merge or move');
    await page.getByLabel('Amount').fill('200,5');
    await press('Split it off');
    await shows('Split off from another lot');
    await chooses('Split, merge or move');
    await follow('Merge');
    await press('Merge them');
    await shows('Tick at least one.');
    await page.getByLabel('999.5 kg').check();
    await press('Merge them');
    await shows('Source: several loads');
    await open(heap);
    await shows('1,200 kg of glass · Bay 7');
    await open('/places');
    await follow('Bay 7');
    await shows('We have 1,200 kg in stock.');
    await shows('several loads');
    await follow('Open the count sheet');
    await shows('Bay 7: how much is there?');
  });

  test('a disposal asks for its code, and a theft shows on the defence page and can be recovered', async () => {
    const heap = await keeperWithHeap();
    await open(heap);
    await chooses('Used, lost or found');
    await follow('Disposed of');
    await page.getByLabel('Amount').fill('50');
    await press('Record it');
    await shows('needs its recovery or disposal code');
    await page.getByLabel('Recovery or disposal code').selectOption('R5');
    await press('Record it');
    await page.getByText('−50 kg').waitFor();
    await chooses('Used, lost or found');
    await follow('Taken');
    await page.getByLabel('Amount').fill('80');
    await page.getByLabel('What happened?').fill('The fence was cut overnight');
    await press('Report it');
    await shows('Missing: 80 kg');
    await open(heap);
    await follow('Taken without permission');
    await open('/defence');
    await page.getByRole('link', { name: '80 kg of glass' }).click();
    await chooses('Record what came back');
    await press('Record it');
    await page.getByRole('heading', { name: '80 kg of glass, held and owned' }).waitFor();
    await shows('Came back after a theft');
  });

  test('a part comes from several loads only if they were in the heap when it left', async () => {
    await keeperWithHeap({});
    const material = await town.material();
    const heap = await town.lot(material, 900);
    const load = await town.lot(material, 300);
    async function split(): Promise<string> {
      await open(`/lots/${heap}/change/split`);
      await page.getByLabel('Amount').fill('10');
      await press('Split it off');
      await page.getByText('Split off from another lot').waitFor();
      return page.url();
    }
    const early = await split();
    await town.does(town.kim, `POST /lots/${heap}/merges`, { lots: [load] });
    await split();
    expect(await page.getByText('Source: several loads').count()).toBe(1);
    await page.goto(early);
    expect(await page.getByText('Source: several loads').count()).toBe(0);
  });
});
