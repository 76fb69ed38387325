// From an empty directory to a protocol that stops a sale: on the real clock, without mail, and only through the pages.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, inBrowser } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { follow, found, home, sees, submit, takeIn, turnTo, vote } from './founders.ts';

async function sell(keeper: Page, lot: RegExp): Promise<void> {
  await turnTo(keeper, 'Materials');
  await follow(keeper, lot);
  await follow(keeper, 'Sell or give away');
  await keeper.getByLabel('Who gets it?').selectOption('Private buyers');
  await submit(keeper, 'Record the sale or gift');
}

inBrowser('the first ten minutes', (browser) => {
  let here: ServiceHere;
  beforeAll(async () => {
    here = await startTestService();
  });
  afterAll(() => here.close());

  test('three founders enact “Copper stays here”, sell their glass, and are stopped from selling the copper', async () => {
    const [zara, oren, iva] = await found(browser, here);
    expect(await barriers(zara)).toEqual([]);

    await follow(zara, 'Propose a protocol');
    await zara.getByLabel('New material').fill('Copper');
    await zara.getByLabel('Title').fill('Copper stays here');
    await zara.getByLabel('What and why?').fill('We need it for our own wiring.');
    await submit(zara, 'See what it would do');
    await submit(zara, 'Submit it');

    await home(oren);
    await follow(oren, 'Review');
    await submit(oren, 'Admit and open the vote');
    await vote([zara, oren, iva], 'Copper stays here');
    await submit(iva, 'Close the vote now');
    await iva.getByRole('heading', { name: 'Copper stays here In force' }).waitFor();

    await home(zara);
    await follow(zara, 'Take in a load');
    await takeIn(zara, 'Copper', 40);
    await zara.getByRole('link', { name: 'Take in' }).click();
    await takeIn(zara, 'Glass', 200);

    await sell(zara, /200 kg of glass/);
    await sees(zara, 'Entered by Zara, not confirmed by Private buyers.');
    await sell(zara, /40 kg of copper/);
    await sees(zara, 'Protocol: Copper stays here');
    expect(await barriers(zara)).toEqual([]);

    await turnTo(oren, 'Today', 'Dashboard');
    await sees(oren, 'Passed on to outsiders: 200 kg');
    await sees(oren, '1 blocked offer');
    await turnTo(oren, 'Defence');
    await sees(oren, /^Blocked offers\s*1$/);
  });
});
