// A steward adopts another town's protocol on a phone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';

inBrowser('adopting a protocol', (browser) => {
  let town: TestTown;

  beforeAll(async () => {
    town = await openTown();
  });
  afterAll(() => town.close());

  test('passes the accessibility check on every page', async () => {
    const { service } = town;
    await town.enacts('ours', [{ kind: 'two-person', id: 'two', materials: 'all', second: 'member' }]);
    const page = await signIn(await browser.page(PHONE), service, town.zara.id);
    const passes = async (heading: string): Promise<void> => {
      await page.getByRole('heading', { name: heading }).waitFor();
      await page.waitForLoadState();
      expect(await barriers(page)).toEqual([]);
    };
    await page.goto(`${service.url}/protocols/ours/share`);
    await passes('Adopt it in your town');
    await page.goto(`${service.url}/adoption`);
    await page.getByText('I have its file instead').click();
    await passes('From another town');
    await page.getByLabel('Protocol file').setInputFiles('test/chronicle/adoption/samples/glass-stays.protocol.json');
    await page.getByRole('button', { name: 'Read the file' }).click();
    await passes('Which of our materials are these?');
    await page.getByLabel('Glass').selectOption({ label: 'Add “Glass” to our catalogue' });
    await page.getByLabel('Northern Smelter').selectOption({ label: 'Leave it out' });
    await page.getByRole('button', { name: 'Continue' }).click();
    await passes('Not carried over');
  });
});
