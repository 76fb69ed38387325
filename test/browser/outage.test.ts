// Pages and screens that are open when the log fails, and when it comes back.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { beginOutage } from '../support/outage.ts';
import { faultsInLayout } from '../support/page-faults.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

inBrowser('in an outage', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  test.each(['/', '/?wall', '/yard'])('%s says so without being reloaded, and stops saying so', async (path) => {
    const page = await signIn(await browser.page(PHONE), town.service, town.kim.id);
    await page.goto(town.url + path);
    const note = page.getByText('This page may be out of date');
    const endOutage = beginOutage(town.service, { lag: 60_000 });
    try {
      await note.waitFor();
      expect(await barriers(page)).toEqual([]);
      const told = await note.textContent();
      await page.reload();
      expect(await note.textContent()).toBe(told);
    } finally {
      endOutage();
    }
    await note.waitFor({ state: 'detached' });
  });

  test('an alarm without scripts says that nobody has been told, and goes out with one more tap', async () => {
    const page = await browser.page(PHONE, { scripts: false });
    const signedIn = await signIn(await browser.page(PHONE), town.service, town.mara.id);
    await page.context().addCookies(await signedIn.context().cookies());
    await page.goto(`${town.url}/alarm/${town.place}`);
    const endOutage = beginOutage(town.service);
    try {
      await page.getByRole('button', { name: 'Leak' }).click();
      await page.getByRole('heading', { name: 'Nobody has been told yet' }).waitFor();
      expect(await faultsInLayout(page)).toEqual([]);
    } finally {
      endOutage();
    }
    await page.getByRole('button', { name: 'Send it again' }).click();
    expect(page.url()).toContain('/incidents/');
  });
});
