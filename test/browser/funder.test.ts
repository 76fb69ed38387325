// A steward prepares last quarter's page for a funder: on a phone, in a community that was founded on the pages.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, inBrowser } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { follow, found, home, sees, submit, takeIn, turnTo, unfold } from './founders.ts';

async function enterOldLoad(keeper: Page, material: string, kg: number, when: string): Promise<void> {
  await turnTo(keeper, 'Materials');
  await follow(keeper, /^Take in/);
  await keeper.getByText('It came earlier').click();
  await keeper.getByLabel('When did it come?').fill(when);
  await takeIn(keeper, material, kg);
}

inBrowser('a page for a funder', (browser) => {
  let here: ServiceHere;
  beforeAll(async () => {
    here = await startTestService({ argv: ['--clock', 'simulated'] });
    await here.passTime('2147-04-03T09:00:00.000Z');
  });
  afterAll(() => here.close());

  test('has last quarter beside last year and is printed in five taps, with landfill and CO₂e', async () => {
    const [zara] = await found(browser, here);
    await enterOldLoad(zara, 'Slate', 500, '2146-01-01T10:00');
    await enterOldLoad(zara, 'Slate', 800, '2147-02-10T10:00');
    await enterOldLoad(zara, 'Glass', 200, '2147-03-05T10:00');

    await turnTo(zara, 'Materials');
    await follow(zara, /200 kg of glass/);
    await unfold(zara);
    await follow(zara, 'Used, lost or found');
    await follow(zara, 'Disposed of');
    await zara.getByLabel('Amount').fill('150');
    await zara.getByLabel('Recovery or disposal code').selectOption('D1');
    await zara.getByText('It happened earlier').click();
    await zara.getByLabel('When did it happen?').fill('2147-03-20T10:00');
    await submit(zara, 'Record it');

    await turnTo(zara, 'Today', 'Dashboard');
    await follow(zara, 'Enter factors');
    await follow(zara, 'Enter Slate');
    await zara.getByLabel('Kilograms of CO₂e avoided').fill('0,25');
    await zara.getByLabel('Source').fill('Our own weighing of 2146');
    await submit(zara, 'Save the factor');

    await home(zara);
    await zara.getByRole('link', { name: 'Dashboard', exact: true }).click();
    await follow(zara, 'Quarter');
    await follow(zara, 'Compare with last year');
    await zara.evaluate('window.print = () => { document.title = "printed"; }; 0');
    await unfold(zara);
    await zara.getByRole('button', { name: 'Print' }).click();
    expect(await zara.title()).toBe('printed');
    expect(await barriers(zara)).toEqual([]);

    await zara.emulateMedia({ media: 'print' });
    for (const printed of [
      /Last quarter we reclaimed 1,000\skg and kept 85% here/,
      'compared with 1 January to 31 March 2146.',
      /100% more\. Last year: 500\skg/,
      'Burnt or landfilled',
      'Left out for lack of a factor: 6% of the mass.',
      'Our own weighing of 2146',
    ])
      await sees(zara, printed);
  }, 600_000);
});
