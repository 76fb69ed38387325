// A page that waits stays under the reader's finger, and leads on once the wait is over.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, jest, test } from '@jest/globals';
import { runtimeRejections } from '#runtime';
import { Visits } from '#web/visits.ts';
import { inBrowser, PHONE } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { TestTown } from '../support/town.ts';

inBrowser('a waiting page', (browser) => {
  let here: ServiceHere;
  beforeAll(async () => {
    here = await startTestService();
    await TestTown.found(here);
  });
  afterAll(() => here.close());

  test('shows a rebuild’s progress in place, and then the page that was asked for', async () => {
    const lagging = jest.spyOn(Visits.prototype, 'begin').mockRejectedValue(runtimeRejections.ViewLagging());
    const progress = jest.spyOn(Visits.prototype, 'rebuildProgress').mockReturnValue(0.25);
    const page = await browser.page(PHONE);
    await page.goto(`${here.url}/proposals`);
    await page.getByText('25% is done').waitFor();
    await page.getByRole('main').getByRole('link', { name: 'Raise the alarm' }).focus();

    progress.mockReturnValue(0.5);
    await page.getByText('50% is done').waitFor();
    expect(await page.locator(':focus').textContent()).toBe('Raise the alarm');

    lagging.mockRestore();
    progress.mockRestore();
    await page.getByRole('navigation', { name: 'In this section' }).waitFor();
  });

  test('does not cancel a slow link when the wait ends', async () => {
    const lagging = jest.spyOn(Visits.prototype, 'begin').mockRejectedValue(runtimeRejections.ViewLagging());
    const page = await browser.page(PHONE);
    await page.goto(`${here.url}/proposals`);
    await page.route('**/alarm', async (route) => {
      lagging.mockRestore();
      // Longer than the pause between two updates.
      await sleep(5_000);
      await route.continue();
    });
    await page.getByRole('main').getByRole('link', { name: 'Raise the alarm' }).click();
    expect(page.url()).toContain('alarm');
  });
});
