// In a new community, a buyer asks, gets a price, accepts less, is corrected, disputes, and wins.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { inBrowser, PHONE } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { linesOf, sheetsOf } from '../support/workbook.ts';
import { admit, follow, found, home, sees, submit, takeIn } from './founders.ts';
import { inspect } from './shared-phone.ts';

const textAt = async (page: Page, url: string): Promise<string> => {
  await page.goto(url);
  return (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
};

inBrowser('a buyer with an account', (browser) => {
  let here: ServiceHere;
  beforeAll(async () => {
    here = await startTestService();
  });
  afterAll(() => here.close());

  test('finds her page, the note, the history and the spreadsheet agreeing on who said what', async () => {
    const [zara, oren, iva] = await found(browser, here);
    const noa = await admit(browser, zara, 'Noa');
    await home(zara);
    await follow(zara, 'Take in a load');
    await takeIn(zara, 'Aluminium', 900);
    await zara.goto(`${here.url}/parties/new`);
    await zara.getByLabel('Name').fill('Helix Alloys');
    await submit(zara, /^Add/);
    const company = zara.url().replace(/\?.*/, '');
    await follow(zara, /^Invite/);
    await submit(zara, /invit/i);
    const bea = await browser.page(PHONE);
    await bea.goto((await zara.locator('a[data-share]').first().getAttribute('data-share')) ?? '');
    await bea.getByLabel('Your name').fill('Bea');
    await submit(bea, /./);

    await home(bea);
    await follow(bea, 'Ask for material');
    await sees(bea, 'What you can ask for');
    await inspect(bea, 'buyer-asks');
    await bea.locator('[name=material]').selectOption({ label: 'Aluminium' });
    await bea.locator('[name=amount]').fill('400');
    await bea.locator('[name=purpose]').fill('Frames');
    await submit(bea, /./);
    const request = bea.url();

    await zara.goto(request);
    await inspect(zara, 'buyer-request');
    await follow(zara, /900 kg of aluminium/);
    await zara.getByRole('checkbox', { name: /towards what Helix Alloys asked for/, checked: true }).waitFor();
    await zara.getByLabel('Price', { exact: true }).fill('1.52');
    await zara.getByLabel('Currency').selectOption('EUR');
    await inspect(zara, 'buyer-sell');
    await submit(zara, 'Record the sale or gift');
    const sale = zara.url();

    await bea.goto(sale);
    await bea.getByLabel(/^Arrived/).fill('370');
    await submit(bea, 'Accept what is ticked');
    await follow(bea, 'Aluminium');
    const history = bea.url();
    expect(await textAt(zara, request)).not.toMatch(/Waiting|Still to send/);

    /** What each of the four says to her. */
    async function readAll() {
      const page = await textAt(bea, company);
      const href = await bea
        .locator('#purchases')
        .getByRole('link', { name: /spreadsheet/i })
        .getAttribute('href');
      const file = await (await bea.request.get(here.url + href)).body();
      const sheet = linesOf((await sheetsOf(new Response(new Uint8Array(file))))['Purchases'])
        .join('\n')
        .replaceAll('\u00a0', ' ');
      return { page, sheet, note: await textAt(bea, `${sale}/note?prices=yes`), history: await textAt(bea, history) };
    }
    const accepted = await readAll();
    for (const text of Object.values(accepted))
      expect(text).toMatch(/^(?![^]*orrected)[^]*370[^]*562\.4|562\.4[^]*370/);

    async function correctWeight(keeper: Page, second: Page, weight: string) {
      await keeper.goto(sale);
      await keeper.getByText('Enter the buyer’s weights, or change prices').click();
      await keeper.getByLabel(/^Corrected to/).fill(weight);
      await submit(keeper, 'Record weights and prices');
      await second.goto(sale);
      await submit(second, 'Confirm');
    }
    await correctWeight(zara, oren, '400');
    const corrected = await readAll();
    for (const text of Object.values(corrected)) expect(text).toMatch(/400 kg instead of 370 kg/);
    for (const text of Object.values(corrected)) expect(text).toMatch(/608/);
    expect(corrected.history).toContain('Helix Alloys accepted 370 kg');
    expect(Object.values(corrected).join()).not.toMatch(/Zara|Oren|accepted 400/);
    expect(await textAt(zara, history)).toContain('Entered by Zara · Confirmed by Oren');
    await inspect(bea, 'buyer-history');

    await home(bea);
    await follow(bea, 'Read');
    await inspect(bea, 'buyer-told');
    await follow(bea, 'Dispute this handover');
    await bea.getByLabel('What is wrong').fill('Our weighbridge shows 370 kg.');
    await submit(bea, 'Open the dispute');
    const dispute = bea.url();
    await zara.goto(dispute);
    await zara.getByLabel('Your statement').fill('Ours showed 400 kg.');
    await submit(zara, 'Send my statement');
    const judge = (await zara.getByText('Iva has not given an opinion').isVisible()) ? iva : noa;
    await judge.goto(dispute);
    await judge.getByRole('radio', { name: 'Uphold it' }).check();
    await judge.getByLabel('Your reasons').fill('Her ticket is clear.');
    await submit(judge, 'Give my opinion');
    const won = await readAll();
    for (const text of [won.page, won.sheet, won.history]) expect(text).toContain('Upheld, still to do');

    await correctWeight(judge, zara, '370');
    await judge.goto(dispute);
    await follow(judge, 'Close the dispute');
    await judge.getByLabel('What was done?').fill('Her weight stands.');
    await submit(judge, 'Close the dispute');
    const settled = await readAll();
    for (const text of Object.values(settled))
      expect(text).toMatch(/400 kg instead of 370 kg.*370 kg instead of 400 kg/);
    for (const text of Object.values(settled)) expect(text).toMatch(/562\.4/);
    for (const text of [settled.page, settled.sheet, settled.history]) expect(text).toContain('Upheld, carried out');
    await bea.goto(company);
    await inspect(bea, 'buyer-company');
    await bea.goto(`${sale}/note?prices=yes`);
    await inspect(bea, 'buyer-note');
  });
});
