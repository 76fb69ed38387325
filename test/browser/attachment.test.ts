// A photo on its way from a phone to a report, and from there to other members.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { POSITION, withPosition } from '../support/photo.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const choose = (page: Page, name: string, buffer: Buffer) =>
  page.getByLabel('photo, video').setInputFiles({ name, mimeType: '', buffer });

inBrowser('an attachment', (browser) => {
  let town: TestTown;
  beforeAll(async () => {
    town = await openTown();
    await town.party('facility', 'Sorting hall');
  });
  afterAll(() => town.close());

  async function reporting(statement: string): Promise<Page> {
    const page = await browser.page(PHONE);
    await signIn(page, town.service, town.oren.id);
    await page.goto(`${town.service.url}/sabotage/new`);
    await page.getByLabel('Where?').selectOption({ label: 'Sorting hall' });
    await page.getByLabel('What happened?').fill(statement);
    return page;
  }

  test('survives a slow upload and a refused form, and is shown upright without its GPS position', async () => {
    const page = await reporting('x'.repeat(10_001));
    await page.getByText('The file is sent as soon as you choose it').waitFor();
    const photo = withPosition(
      await page.screenshot({ type: 'jpeg', scale: 'css', clip: { x: 0, y: 0, width: 300, height: 200 } }),
    );
    const line = Promise.withResolvers<void>();
    await page.route('**/evidence', (route) => line.promise.then(() => route.continue()));
    await choose(page, 'gate.jpg', photo);
    await press(page, 'Report it');
    await page.getByText('The form will be sent as soon as').waitFor();
    line.resolve();
    await page.getByRole('alert').getByText('Shorten it by 1.').waitFor();
    await page.getByLabel('What happened?').fill('The gate is cut.');
    await press(page, 'Report it');

    const picture = page.locator('.report .evidence img');
    await picture.scrollIntoViewIfNeeded();
    const size = (image: HTMLImageElement) => image.decode().then(() => [image.naturalWidth, image.naturalHeight]);
    expect(await picture.evaluate(size)).toEqual([200, 300]);
    const path = (await picture.getAttribute('src')) ?? '';
    expect(String((await town.zara.reads(path)).body)).not.toContain(POSITION);
    const file = path.replace('/picture', '');
    expect(String((await town.zara.reads(file)).body)).not.toContain(POSITION);
    expect(String((await town.oren.reads(file)).body)).toContain(POSITION);
  });

  test('that is a photo is shown as soon as it is chosen, until it is removed', async () => {
    const page = await reporting('The lock is gone.');
    await choose(page, 'lock.jpg', await page.screenshot({ type: 'jpeg' }));
    await page.getByRole('img', { name: 'lock.jpg' }).waitFor();
    await page.locator('.attachment').getByRole('button').last().click();
    expect(await page.getByRole('img', { name: 'lock.jpg' }).count()).toBe(0);
  });

  test('to a proposal is shown before it is sent', async () => {
    const draft = { title: 'A new roof', prose: 'It leaks.', measure: { kind: 'resolution' } };
    const url = `${town.service.url}/proposals/${await town.makes(town.oren, 'POST /proposals', draft)}`;
    const page = await browser.page(PHONE);
    await signIn(page, town.service, town.oren.id);
    await page.goto(`${url}/attachments`);
    const photo = { name: 'roof.png', mimeType: 'image/png', buffer: await page.screenshot() };
    await page.getByLabel('A photo or document').setInputFiles(photo);
    await page.getByRole('img', { name: 'roof.png' }).waitFor();
    await press(page, 'Attach it');
    await page.getByRole('link', { name: 'roof.png', exact: true }).waitFor();
  });

  test('that is too large is turned down with the limit, and another can be added later', async () => {
    const page = await reporting('The fence is down.');
    await choose(page, 'clip.mp4', Buffer.alloc(25 * 1024 * 1024 + 1));
    await page.getByText('This file is too large. Choose one of at most 25 MB.').waitFor();
    const questions: string[] = [];
    page.once('dialog', (dialog) => {
      questions.push(dialog.message());
      void dialog.accept();
    });
    await press(page, 'Report it');
    // Reports at one place share their incident's page.
    const report = page.locator('section.report', { hasText: 'The fence is down.' });
    await report.getByText('Reported by Oren').waitFor();
    expect(questions).toEqual(['The file is not attached. Continue without it?']);

    await report.getByRole('link', { name: 'Add evidence' }).click();
    await choose(page, 'fence.heic', Buffer.from('ftypheic'));
    await press(page, 'Add to the report');
    await report.locator('.evidence a').first().waitFor();
    expect(await report.locator('.report .evidence img').count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
  });
});
