// Kim counts the yard on a phone, and Lee confirms what is missing.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { journey } from '../support/journey.ts';
import type { Somebody } from '../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { inspect } from './shared-phone.ts';

journey();

inBrowser('a count of stock', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  const signedIn = async ({ id }: Somebody) => signIn(await browser.page(PHONE), town.service, id);

  async function shows(page: Page, text: string): Promise<void> {
    await page.getByText(text).first().waitFor();
    expect(await barriers(page)).toEqual([]);
  }

  test('is made without seeing the book amounts, and a large difference waits for another keeper', async () => {
    for (const [name, amount] of [
      ['Glass', 8437.5],
      ['Copper', 120],
      ['Textile', 64],
      ['Timber', 900],
    ] as const) {
      await town.lot(await town.material(name), amount);
    }
    await town.lot(await town.material('Magnets'), 5, { location: 'East yard annex' });
    const kim = await signedIn(town.kim);
    await kim.goto(`${town.service.url}/counts`);
    await shows(kim, 'Nothing has been counted yet.');
    await kim.getByRole('button', { name: 'Open the count sheet' }).click();
    await shows(kim, 'how much is there?');
    expect(await kim.locator('main').innerHTML()).not.toMatch(/8,43[78]|magnets/);

    await kim.getByLabel('glass').fill('7650');
    await kim.getByLabel('copper').fill('a lot');
    await kim.getByLabel('textile').fill('64');
    await kim.getByRole('button', { name: 'Record the count' }).click();
    await kim.getByRole('alert').getByRole('link', { name: 'copper' }).waitFor();
    await kim.getByLabel('copper').fill('131');
    await kim.getByRole('button', { name: 'Record the count' }).click();
    await kim.getByText('Waiting for a second person').waitFor();
    expect(await kim.getByRole('button', { name: 'Confirm the count' }).count()).toBe(0);

    const lee = await signedIn(town.lee);
    await lee.getByRole('link', { name: 'Check the count' }).click();
    await shows(lee, '787.5 kg');
    await lee.getByRole('button', { name: 'Confirm the count' }).click();
    await lee.getByText('Booked as lost. Checked by Lee.').waitFor();
  });

  test('is corrected from its page, even if the slip of the finger emptied a heap', async () => {
    const { kim, place, makes } = town;
    const lot = await town.lot(await town.material('Slate'), 310);
    await town.passes({ hours: 1 });
    const count = await makes(kim, 'POST /counts', { place, lots: [{ lot, quantity: kg(0) }] });
    await town.passes({ minutes: 1 });
    const page = await signedIn(kim);
    await page.goto(`${town.service.url}/counts/${count}`);
    await page.getByRole('link', { name: 'Correct a mistyped amount' }).click();
    await page.getByLabel('slate').fill('300');
    await page.getByRole('button', { name: 'Record the count' }).click();
    await shows(page, 'Booked as lost.');
    await inspect(page, 'count-corrected');
    expect(await town.reads(kim, `/lots/${lot}`)).toMatchObject({ amount: '300' });
    await page.goto(`${town.service.url}/counts/${count}`);
    await shows(page, 'another count of this lot has taken its place');
  });

  test('waits for the second keeper again if a late load makes its loss much larger', async () => {
    const { kim, place, makes, does } = town;
    const lot = await town.lot(await town.material('Sand'), 1000);
    const occurredAt = town.in({ hours: 1 });
    await town.passes({ hours: 2 });
    await makes(kim, 'POST /counts', { place, lots: [{ lot, quantity: kg(1000) }] });
    await does(kim, `POST /lots/${lot}/finds`, { quantity: kg(800), reason: 'Behind the wall', occurredAt });
    const lee = await signedIn(town.lee);
    await lee.getByRole('link', { name: 'Check the count' }).click();
    await shows(lee, 'A late entry by Kim has made this difference much larger.');
    await inspect(lee, 'count-reopened');
    await lee.getByRole('button', { name: 'Confirm the count' }).click();
    await lee.getByText('Booked as lost. Checked by Lee.').waitFor();
  });

  test('tells the second keeper what confirming would book after late entries', async () => {
    const { kim, place, does, makes } = town;
    const lot = await town.lot(await town.material('Bricks'), 3000);
    const occurredAt = town.in({ hours: 1 });
    await town.passes({ hours: 2 });
    const count = await makes(kim, 'POST /counts', { place, lots: [{ lot, quantity: kg(1000) }] });
    const lee = await signedIn(town.lee);
    for (const [used, outlook] of [
      [1500, '500 kg will be booked as lost'],
      [500, 'nothing is booked'],
    ] as const) {
      await does(kim, `POST /lots/${lot}/write-offs`, { cause: 'used', quantity: kg(used), occurredAt });
      await lee.goto(`${town.service.url}/counts/${count}`);
      await shows(lee, `If you confirm it now, ${outlook}`);
    }
  });
});
