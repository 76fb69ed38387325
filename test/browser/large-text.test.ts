// At 200% text, a phone wraps what does not fit. It never cuts it off, or scrolls sideways.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { faultsInLayout } from '../support/page-faults.ts';
import { openTown, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

/** As the browser's setting does it, so that media queries follow. */
async function doubleText(page: Page): Promise<Page> {
  const settings = await page.context().newCDPSession(page);
  await settings.send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  return page;
}

/** Runs inside the page. */
const findCutLinks = (): (string | null)[] =>
  [...document.querySelectorAll('.sections a')]
    .filter((link) => link.scrollWidth > link.clientWidth || link.getBoundingClientRect().right > innerWidth)
    .map((link) => link.textContent);

async function expectWrapped(page: Page): Promise<void> {
  expect(await page.evaluate('getComputedStyle(document.body).fontSize')).toBe('34px');
  expect([...(await faultsInLayout(page)), ...(await page.evaluate(findCutLinks))]).toEqual([]);
}

inBrowser('at 200% text', (browser) => {
  describe.each(['en', 'de'])('in the language %s', (language) => {
    let town: TownWithYard;
    beforeAll(async () => {
      town = await openTownWithYard();
    });
    afterAll(() => town.close());

    test('the bottom bar, the yard, the alarm and its incident wrap', async () => {
      const page = await signIn(await doubleText(await browser.page(PHONE)), town.service, town.kim.id);
      await page.route('**', (route) =>
        route.continue({ headers: { ...route.request().headers(), 'accept-language': language } }),
      );
      for (const path of ['/', '/yard', `/alarm/${town.loom}`]) {
        await page.goto(town.service.url + path);
        await expectWrapped(page);
      }
      await page.locator('button[value=hurt]').click();
      await page.waitForURL(/\/incidents\/./);
      expect(await page.locator('html').getAttribute('lang')).toBe(language);
      await expectWrapped(page);
    });
  });

  test('a dispute and its form wrap', async () => {
    const town = await openTown({ rules: { contest: { close: { days: 7 } } } });
    try {
      const { zara, oren, iva } = town;
      const draft = { title: 'Lamps on the quay', prose: 'It is too dark.', measure: { kind: 'resolution' } };
      const proposal = `/proposals/${(await oren.posts('/proposals', draft)).body.id}`;
      await oren.posts(`${proposal}/submission`);
      for (const step of ['admission', 'freeze']) await zara.posts(`${proposal}/${step}`);
      await town.passes({ days: 3 });
      for (const voter of [zara, oren, iva])
        await voter.puts(`${proposal}/ballot`, { choice: voter === oren ? 'yes' : 'no' });
      await town.passes({ days: 7 });

      const page = await signIn(await doubleText(await browser.page(PHONE)), town.service, oren.id);
      await page.goto(`${zara.url}${proposal}/dispute`);
      await expectWrapped(page);
      await page.getByRole('radio', { name: 'Voters were pressured or bribed' }).check();
      await page.getByLabel('What happened?').fill('Iva was told that she would lose her stall.');
      await page.getByRole('radio', { name: 'Annul the vote' }).check();
      await page.getByLabel('How many ballots were affected?').fill('1');
      await page.getByRole('button', { name: 'Send my dispute' }).click();
      await page.waitForURL(/\/disputes\/[\da-f-]{36}/);
      await expectWrapped(page);
      await page.close();
    } finally {
      await town.close();
    }
  });
});
