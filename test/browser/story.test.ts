// A steward writes a story on a phone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { unfold } from './founders.ts';

inBrowser('writing a story', (browser) => {
  let town: TestTown;

  beforeAll(async () => {
    town = await openTown();
  });
  afterAll(() => town.close());

  test('loses nothing when the page is left, and puts a quote where the cursor is', async () => {
    const { url } = town.service;
    const vote = (await town.decides({ kind: 'resolution' })).page.key as string;
    const page = await signIn(await browser.page(PHONE), town.service, town.iva.id);
    await page.goto(`${url}/proposals/${vote}`);
    await unfold(page);
    await page.getByRole('link', { name: 'Quote this' }).click();
    await page.getByLabel('Title of the new story').fill('Our first vote');
    await page.getByRole('button', { name: 'Add it to the draft' }).click();

    const text = page.getByLabel('Text', { exact: true });
    const insert = page.getByRole('button', { name: 'Insert [1]' });
    await insert.waitFor();
    const editor = page.url();
    await text.fill('We voted: .');
    await text.press('ArrowLeft');
    await insert.click();
    await page.goto(`${url}/stories`);
    await page.goto(editor);
    await page.getByText('You had unsaved changes').waitFor();
    expect(await text.inputValue()).toBe('We voted: [1].');
    expect(await barriers(page)).toEqual([]);

    await page.getByRole('button', { name: 'Save and preview' }).click();
    await page.waitForFunction(`!Object.keys(localStorage).some((key) => key.startsWith('story:'))`);
    await page.getByRole('link', { name: 'Publish the story' }).click();
    await page.getByRole('button', { name: 'Publish now' }).click();
    await page.getByRole('link', { name: 'Share this story' }).waitFor();
    expect(await page.locator('.prose > p').innerText()).toBe('We voted: 3 for, 0 against.');
    expect(await barriers(page)).toEqual([]);
  });
});
