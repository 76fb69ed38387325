// A visitor offers help on a gathering's page, and the gathering then moves.
import { expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { openTownWithYard } from '../support/town-builders.ts';
import { inspect } from './shared-phone.ts';

const press = (page: Page, role: 'link' | 'button', name: string) =>
  Promise.all([page.waitForEvent('load'), page.getByRole('main').getByRole(role, { name }).first().click()]);
const textOf = (page: Page) => page.getByRole('main').innerText();

inBrowser('a gathering that moves', (browser) => {
  test('asks the visitor who had offered help whether he still comes', async () => {
    const town = await openTownWithYard();
    try {
      const programme = [
        { title: 'Parade', startsAt: town.in({ days: 5, hours: 1 }) },
        { title: 'Fire show', startsAt: town.in({ days: 5, hours: 4 }) },
      ];
      const times = { startsAt: town.in({ days: 5 }), endsAt: town.in({ days: 5, hours: 6 }) };
      const id = await town.makes(town.mara, 'POST /gatherings', {
        title: 'Carnival',
        where: 'Depot',
        ...times,
        programme,
      });
      const address = `${town.url}/gatherings/${id}`;
      const mara = await signIn(await browser.page(PHONE), town.service, town.mara.id);
      await mara.goto(address);
      await press(mara, 'link', 'Call for help');
      await mara.locator('[name="needs.0.what"]').fill('Stewards at the gate');
      await mara.locator('[name="needs.0.amount"]').fill('1');
      await mara.getByLabel('Show it on the gathering’s page').check();
      await inspect(mara, 'moved-call-form');
      await press(mara, 'button', 'Ask everybody');

      const pim = await browser.page(PHONE);
      await pim.goto(address);
      await inspect(pim, 'moved-visitor');
      await press(pim, 'link', 'Offer help');
      await pim.locator('[name=amount]').fill('1');
      await pim.getByLabel('Your name').fill('Pim');
      await press(pim, 'button', 'I’m coming');

      await mara.goto(`${address}/change`);
      const start = mara.locator('[name=startsAt]');
      await start.fill((await start.inputValue()).replace('-06T', '-13T'));
      await mara.locator('[name="programme.1.isCancelled"]').check();
      await press(mara, 'button', 'Save the changes');
      expect(await textOf(mara)).toContain('One pledge counts again only once');
      await inspect(mara, 'moved-confirm');
      await Promise.all([mara.waitForEvent('load'), mara.getByRole('status').getByRole('button').click()]);
      expect(await textOf(mara)).toMatch(/13 March(?!.*Enough)/s);
      await inspect(mara, 'moved-gathering');

      await pim.reload();
      expect(await textOf(pim)).toMatch(/Do you still come\?.*13 March/s);
      expect(await textOf(pim)).not.toContain('How can you help?');
      await inspect(pim, 'moved-pledge');
      await press(pim, 'button', 'I’m still coming');
      await mara.reload();
      expect(await textOf(mara)).toContain('Enough');
    } finally {
      await town.close();
    }
  }, 120_000);
});
