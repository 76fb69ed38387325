// Attaching a picture on a phone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Commons } from '../journeys/people.ts';
import { box, EVERYTHING_PUBLIC, newPicture } from '../chronicle/media/pictures.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';

inBrowser('a chronicler on a phone', (browser) => {
  let commons: Commons;
  beforeAll(async () => {
    commons = await Commons.found({ rules: { publicity: EVERYTHING_PUBLIC } });
  });
  afterAll(() => commons.close());

  test('is told why a HEIC is refused, attaches a JPEG instead, and gets the link to hand over', async () => {
    const { service } = commons.place;
    const { body } = await commons.zara.posts('/stories', { title: 'Open day', text: 'Many came.' });
    const page = await signIn(await browser.page(PHONE, { expects: /415/ }), service, commons.zara.id);
    await page.goto(`${service.url}/stories/${body.id}/draft`);
    const choose = (name: string, buffer: Buffer) =>
      page.getByLabel('Picture, sound or film').setInputFiles({ name, mimeType: 'image/jpeg', buffer });
    const description = page.getByLabel('What is seen or heard?');

    await choose('gate.heic', box('ftyp', 'heic'));
    await page.getByText('HEIC pictures cannot be published').waitFor();
    expect(await description.isVisible()).toBe(false);

    await choose('gate.jpg', newPicture());
    await description.fill('Ada at the gate.');
    await page.getByLabel('Yes, I told them, and they all agreed').check();
    expect(await barriers(page)).toEqual([]);
    await page.locator('form:has(.medium-fields) button.btn').click();
    await page.getByRole('link', { name: 'Give people their withdrawal link' }).click();
    await page.getByRole('img', { name: 'Link to withdraw' }).waitFor();
    await page.getByAltText('Ada at the gate.').evaluate((picture: HTMLImageElement) => picture.decode());
    expect(await barriers(page)).toEqual([]);
  });
});
