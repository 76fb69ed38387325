// A slip is corrected on a phone, confirmed at a desk, and read by the lot's owner.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, DESK, inBrowser, PHONE } from '../support/browser.ts';
import { kg, openYard, type Somebody, type Yard } from '../support/yard.ts';

async function sees(page: Page, text: string): Promise<void> {
  await page.getByText(text).first().waitFor();
  expect(await barriers(page)).toEqual([]);
}

const follows = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true }).click();
const presses = (page: Page, name: string) => page.getByRole('button', { name }).click();

inBrowser('correcting an entry', (browser) => {
  let yard: Yard;
  beforeAll(async () => {
    yard = await openYard();
  });
  afterAll(() => yard.close());

  async function opens({ token }: Somebody, path: string, viewport = PHONE): Promise<Page> {
    await yard.commons.place.passes({});
    const page = await browser.page(viewport);
    await page.setExtraHTTPHeaders({ authorization: `Bearer ${token}` });
    await page.goto(`${yard.service.url}${path}`);
    return page;
  }

  test('12,500,000 kg become 12.5 in a few taps', async () => {
    const lot = await yard.lot(await yard.material(), 12_500_000, { owner: yard.mara.id });
    const kim = await opens(yard.kim, `/lots/${lot}`);
    await follows(kim, 'Correct an entry');
    await kim.getByLabel('The right amount').fill('12.5');
    await sees(kim, '12,500,000 kg');
    await presses(kim, 'Correct the amount');
    await sees(kim, 'Who can confirm: Lee.');

    const lee = await opens(yard.lee, '/', DESK);
    await follows(lee, 'Check');
    await sees(lee, 'Is this correction right?');
    await presses(lee, 'Confirm');
    await follows(lee, 'See the lot before this correction');
    await sees(lee, 'A correction is waiting.');

    const mara = await opens(yard.mara, '/');
    await sees(mara, '12.5 kg instead of 12,500,000 kg');
    await follows(mara, 'Read');
    await sees(mara, 'Confirmed by Lee');
    await presses(mara, 'Mark as read');
    await mara.waitForURL(`${yard.service.url}/`);
    expect(await mara.getByText('A correction affects you.').count()).toBe(0);
  });

  test('a refusal keeps what was typed, and links to the entry that blocks the correction', async () => {
    const lot = await yard.lot(await yard.material(), 100);
    await yard.does(yard.kim, `POST /lots/${lot}/write-offs`, { cause: 'used', quantity: kg(80) });
    const kim = await opens(yard.kim, `/lots/${lot}`);
    await follows(kim, 'Correct an entry');
    await sees(kim, 'Which entry is wrong?');
    await follows(kim, /^Intake/);
    await kim.getByLabel('The right amount').fill('10');
    await presses(kim, 'Correct the amount');
    await sees(kim, 'Later acts stand in the way');
    expect(await kim.getByLabel('The right amount').inputValue()).toBe('10');
    await follows(kim, 'Use: 80 kg');
    await kim.getByText('This never happened').click();
    await kim.getByLabel('Why should it be struck out?').fill('Wrong lot');
    await presses(kim, 'Strike it out');
    await sees(kim, 'The books are corrected.');
  });
});
