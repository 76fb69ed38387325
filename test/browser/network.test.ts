// The map by keyboard, and the scanner at a gate, on a phone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { holdUp } from '../support/camera.ts';
import { browserOf } from '../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

inBrowser('the network', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  test('a keeper chooses a place on the map by keyboard, and scans a label at the gate', async () => {
    const lot = await town.lot(await town.material('Slate'), 75);
    const page = await signIn(await browser.page(PHONE), town.service, town.kim.id);
    await page.goto(`${town.service.url}/network`);
    await page
      .getByRole('group', { name: 'Map of our places' })
      .getByRole('link', { name: 'Choose East yard' })
      .press('Enter');
    await page.getByText('Stored at East yard: slate.').waitFor();
    expect(await barriers(page)).toEqual([]);

    await page.getByRole('link', { name: 'Check a load at the gate' }).click();
    const scan = page.getByRole('button', { name: 'Scan a label' });
    await scan.waitFor();
    await holdUp(page, (await (await browserOf(town.service, town.kim.id)).open(`/lots/${lot}`)).html);
    await scan.click();
    await page.getByText('75 kg of slate').waitFor();
    expect(await page.getByRole('alert').textContent()).toBe('Not yet');
    expect(await barriers(page)).toEqual([]);
  });
});
