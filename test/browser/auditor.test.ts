// A funder's auditor, from her invitation to the day after her term.
import { expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { DESK, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { kg, openTownWithYard } from '../support/town-builders.ts';
import { inspect } from './shared-phone.ts';
import { inviteReader } from '../tours/outside-auditor.ts';

const follow = (page: Page, name: string | RegExp) =>
  Promise.all([page.waitForEvent('load'), page.getByRole('main').getByRole('link', { name }).first().click()]);
const textOf = async (page: Page) => (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');

inBrowser('an outside auditor', (browser) => {
  test('gets from last year’s report to a late load and who entered it, until her last day', async () => {
    const town = await openTownWithYard({ rules: { publicity: { totals: true, outflows: true } } });
    try {
      const { community, place, service, zara } = town;
      const material = await town.material();
      const load = { material, owner: community, custodian: community, place, provenance: 'Kiln Road' };
      const lot = await town.makes(town.lee, 'POST /intakes', {
        ...load,
        quantity: kg(36_900),
        occurredAt: '2146-06-10T10:00:00Z',
      });
      await town.does(town.lee, `POST /lots/${lot}/write-offs`, {
        cause: 'disposed',
        operation: 'D1',
        quantity: kg(700),
        occurredAt: '2146-07-01T10:00:00Z',
      });
      const report = await town.makes(zara, 'POST /documentaries', {
        title: 'Our year 2146',
        from: '2146-01-01',
        to: '2146-12-31',
      });
      const city = await town.party('external', 'The City');
      const ada = await inviteReader(town, city, 'Ada');
      await town.passes({});

      const keeper = await signIn(await browser.page(PHONE), service, town.kim.id);
      await keeper.goto(`${town.url}/lots/${lot}/change/used`);
      const warning = keeper.getByText('falls in the period of the published report “Our year 2146”');
      await keeper.locator('summary', { hasText: /earlier/i }).click();
      expect(await warning.isVisible()).toBe(false);
      await keeper.locator('[name=when]').fill('2146-12-01T10:00');
      expect(await warning.isVisible()).toBe(true);

      await keeper.goto(`${town.url}/yard/take-in`);
      await keeper.locator('[name=amount]').fill('1300');
      await keeper.getByLabel('Stock that was already here').check();
      await inspect(keeper, 'auditor-opening-stock');
      await keeper.getByLabel('Stock that was already here').uncheck();
      await keeper.locator('[name=newSource]').fill('Quay Street');
      await keeper.locator('summary', { hasText: /earlier/i }).click();
      await keeper.locator('[name=when]').fill('2146-12-01T10:00');
      await warning.waitFor();
      await keeper.getByRole('button', { name: /Take in 1,300/ }).click();
      await town.until(
        '/movements?from=2146-12-01&to=2146-12-01',
        zara.token,
        ({ rows }) => (rows as unknown[]).length > 0,
      );

      const steward = await signIn(await browser.page(PHONE), service, zara.id);
      await steward.goto(`${town.url}/parties/${city}`);
      await inspect(steward, 'auditor-party');
      await follow(steward, 'Propose as auditor');
      expect(await steward.locator('select option:checked').first().innerText()).toContain('Ada of The City');
      expect(await textOf(steward)).toContain('always needs a last day');
      await inspect(steward, 'auditor-proposal');
      await town.decides({ kind: 'grant-role', role: 'auditor', person: ada.id, until: town.in({ days: 30 }) });

      const page = await signIn(await browser.page(DESK), service, ada.id);
      await page.goto(town.url);
      await inspect(page, 'auditor-today');
      await follow(page, 'Reports');
      await follow(page, 'Our year 2146');
      await follow(page, 'Decisions and tonnage');
      expect(await textOf(page)).toContain('Taken in 36,900 kg 38,200 kg');
      await inspect(page, 'auditor-report');
      await follow(page, 'See the later entries');
      const list = page.url();
      expect(await textOf(page)).toMatch(/Entered by Kim.*Quay Street.*Late entry.*\+1,300 kg/);
      await inspect(page, 'auditor-later-entries');
      await follow(page, /^Glass/);
      expect(await textOf(page)).toContain('Kim');
      await page.goto(`${town.url}/roles?terms=all`);
      await inspect(page, 'auditor-terms');

      await town.passes({ days: 31 });
      await signIn(page, service, ada.id);
      await page.goto(`${town.url}/documentaries/${report}/report`);
      expect(await textOf(page)).toContain('Later entries have changed this period');
      expect(await textOf(page)).not.toContain('See the later entries');
      await page.goto(list);
      expect(await textOf(page)).not.toMatch(/Kim|Quay Street/);
    } finally {
      await town.close();
    }
  }, 180_000);
});
