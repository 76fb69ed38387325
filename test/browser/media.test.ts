// Attaching a picture on a phone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { EVERYTHING_PUBLIC, newPicture } from '../chronicle/media/pictures.ts';
import { box } from '../support/film.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';

inBrowser('a chronicler on a phone', (browser) => {
  let town: TestTown;
  beforeAll(async () => {
    town = await openTown({ rules: { publicity: EVERYTHING_PUBLIC } });
  });
  afterAll(() => town.close());

  test('is told why a HEIC is refused, attaches a JPEG instead, and gets the link to hand over', async () => {
    const { service } = town;
    const { body } = await town.zara.posts('/stories', { title: 'Open day', text: 'Many came.' });
    const page = await signIn(await browser.page(PHONE, { expects: /415/ }), service, town.zara.id);
    await page.goto(`${service.url}/stories/${body.id}/draft`);
    const choose = (name: string, buffer: Buffer) =>
      page.getByLabel('Picture, sound or film').setInputFiles({ name, mimeType: 'image/jpeg', buffer });
    const description = page.getByLabel('What is seen or heard?');

    await choose('gate.heic', box('ftyp', 'heic'));
    await page.getByText('HEIC pictures cannot be published').waitFor();
    expect(await description.isVisible()).toBe(false);

    await choose('gate.jpg', await newPicture());
    await description.fill('Ada at the gate.');
    await page.getByLabel('Yes, I told them, and they all agreed').check();
    expect(await barriers(page)).toEqual([]);
    await page.locator('form:has(.medium-fields) button.btn').click();
    await page.getByRole('link', { name: 'Give people their withdrawal link' }).click();
    await page.getByRole('img', { name: 'Withdrawal link' }).waitFor();
    await page.getByAltText('Ada at the gate.').evaluate((picture: HTMLImageElement) => picture.decode());
    expect(await barriers(page)).toEqual([]);
  });
});
