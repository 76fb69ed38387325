// A pickers' cooperative, founded on the pages, weighs in for its members on one phone, and sells a truckload.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Cookie, Page } from 'playwright-core';
import { inBrowser, PHONE } from '../support/browser.ts';
import { journey } from '../support/journey.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { follow, found, home, sees, submit, turnTo, unfold } from './founders.ts';
import { inspect } from './shared-phone.ts';

journey();

const FOUNDERS = ['Zara', 'Oren', 'Iva'] as const;
const BY_NAME = (
  'João Silva, Rosa Lima, Ângela Reis, Bea Costa, Caio Nunes, Dina Melo, Edu Pinto, Fátima Sá, Gil Rocha, Hugo Dias, ' +
  'Inês Mota, Lara Cruz, Maria da Conceição, Nuno Vaz, Olga Brito, Paulo Neto, Rui Lobo, Sara Paz, Tiago Luz, ' +
  'Vera Gama, Wilson Leal, Yara Faria'
).split(', ');

const pick = (page: Page, name: string) => page.getByRole('radio', { name, exact: true }).click();
const startLoad = (page: Page) => page.getByRole('main').getByRole('link', { name: 'Take in', exact: true }).click();

async function saveLoad(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Take in/ }).click();
  await page.locator('.yard-acts').waitFor();
}

/** Counts what the page receives, so that no helper can hide a tap. */
async function countTaps(page: Page, act: () => Promise<void>): Promise<number> {
  await page.evaluate('sessionStorage.taps = 0');
  await act();
  return Number(await page.evaluate('sessionStorage.taps'));
}

/** The weight is typed into whatever has the focus. */
async function weigh(page: Page, amount: number, ...choices: string[]): Promise<void> {
  await startLoad(page);
  await page.keyboard.type(String(amount));
  for (const choice of choices) await pick(page, choice);
  await saveLoad(page);
}

const allAreRecorded = (page: Page, count: number) =>
  page
    .getByRole('list', { name: 'Recorded', exact: true })
    .getByRole('listitem')
    .nth(count - 1)
    .waitFor();

async function countPrintedPages(page: Page, name: string): Promise<number | undefined> {
  const directory = process.env['BIOLITHIC_TEST_SCREENSHOTS'];
  const margin = { top: '1cm', bottom: '1cm', left: '1cm', right: '1cm' };
  const pdf = await page.pdf({ format: 'A4', margin, ...(directory && { path: join(directory, `${name}.pdf`) }) });
  return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length;
}

inBrowser('a cooperative that lives by what it collects', (browser) => {
  let here: ServiceHere;
  let cookies: Cookie[][];
  beforeAll(async () => {
    here = await startTestService({ argv: ['--clock', 'simulated'] });
  });
  afterAll(() => here.close());

  /** Pages close after each step, so each step takes up the phone again. */
  async function phoneOf(name: (typeof FOUNDERS)[number], path = '/', options = {}): Promise<Page> {
    const page = await browser.page(PHONE, options);
    await page.context().addCookies(cookies[FOUNDERS.indexOf(name)]!);
    await page.addInitScript('addEventListener("pointerdown", () => sessionStorage.taps++, true)');
    await page.goto(here.url + path);
    if (path === '/yard') await page.locator('.yard-app').waitFor();
    return page;
  }

  test('is founded, and adds 22 members by name', async () => {
    const phones = await found(browser, here);
    const [zara, ...others] = phones;
    await turnTo(zara, 'People');
    await follow(zara, 'Add by name');
    await zara.getByLabel('Their names').fill(BY_NAME.join('\n'));
    await submit(zara, 'Ask the other stewards to confirm');
    for (const steward of others) {
      await home(steward);
      await steward.locator('main a[href$="/persons"][href*="/imports/"]').first().click();
      await sees(steward, 'Confirm only if you know');
      await steward.waitForLoadState();
      await submit(steward, 'Confirm');
    }
    await sees(others[1], 'Yara Faria');
    cookies = await Promise.all(phones.map((page) => page.context().cookies()));
  });

  test('names its materials with João’s loads', async () => {
    const page = await phoneOf('Zara', '/yard');
    await startLoad(page);
    await inspect(page, 'trade-first-load');
    await page.getByLabel('The scale shows').fill('40');
    await page.getByText('A member brought it').click();
    await pick(page, 'João Silva');
    await page.getByLabel('What is it?').fill('PET');
    await page.getByLabel('Where does it go?').fill('The shed');
    await saveLoad(page);
    await allAreRecorded(page, 1);
    for (const [material, amount, unit] of [
      ['Cardboard', '40', 'kg'],
      ['Cans', '30', 'kg'],
      ['Pallets', '6', 'pieces'],
    ] as const) {
      await startLoad(page);
      await page.keyboard.type(amount);
      await page.getByLabel('Unit').selectOption({ label: unit });
      await pick(page, 'João Silva');
      await pick(page, 'A new material…');
      await page.getByLabel('Name of the material').fill(material);
      for (const asked of await page.getByRole('textbox', { name: 'Where does it go?' }).all())
        await asked.fill('The shed');
      await saveLoad(page);
    }
    await allAreRecorded(page, 4);
    expect(await page.getByText('from João Silva').count()).toBe(4);
  });

  test('weighs in for each of the other 24 with four taps and the weight', async () => {
    const page = await phoneOf('Zara', '/yard');
    for (const [n, name] of [...BY_NAME.slice(1), ...FOUNDERS].entries())
      expect(
        await countTaps(page, () => (n % 2 ? weigh(page, 20, name, 'PET') : weigh(page, 100, name, 'Cardboard'))),
      ).toBe(4);
    await allAreRecorded(page, 24);
    await startLoad(page);
    await inspect(page, 'trade-next-load');
  });

  test('finds a member by her first letters without a network, and a second keeper uses the same heap', async () => {
    const page = await phoneOf('Oren', '/yard', { expects: /net::ERR_/ });
    // The yard's and the alarm's workers log an error if the network goes while they install.
    await page.evaluate(`navigator.serviceWorker.ready.then(async () => {
      while ((await navigator.serviceWorker.getRegistrations()).filter(({ active }) => active).length < 2)
        await new Promise((again) => setTimeout(again, 50));
    })`);
    await page.context().setOffline(true);
    await startLoad(page);
    await page.keyboard.type('7');
    await page.getByLabel('First letters of a name').fill('an');
    const tiles = page.locator('.yard-members label');
    expect(await tiles.allInnerTexts()).toEqual(['No member', 'Ângela Reis']);
    await page.keyboard.press('Enter');
    await pick(page, 'Cans');
    await saveLoad(page);
    await startLoad(page);
    expect((await tiles.allInnerTexts()).slice(1, 4)).toEqual(['Ângela Reis', 'Iva', 'Bea Costa']);
    await page.goBack();
    expect(await countTaps(page, () => weigh(page, 5, 'Ângela Reis', 'Cans'))).toBe(4);
    await sees(page, 'No network since');
    await page.context().setOffline(false);
    await allAreRecorded(page, 2);
  });

  test('has one lot of each material', async () => {
    const page = await phoneOf('Zara', '/lots');
    const lots = await page.locator('#lots li a').allInnerTexts();
    expect(lots.join('; ').replaceAll('\u00a0', ' ')).toMatch(
      /^6 .*pallets; 42 kg of cans; 1,240 kg of cardboard; 280 kg of PET$/i,
    );
  });

  test('sees who brought what, and corrects a name', async () => {
    const page = await phoneOf('Zara');
    await turnTo(page, 'Materials', 'Who brought what');
    await sees(page, '1,562 kg and 6 pieces');
    await inspect(page, 'trade-brought');
    await follow(page, /^12\skg/);
    await inspect(page, 'trade-loads');
    await follow(page, /^5\skg/);
    await unfold(page);
    await follow(page, 'Correct who brought it');
    await page.getByLabel('Which member').selectOption('Zara');
    await submit(page, 'Save');
    await sees(page, 'Before: Ângela Reis');
    await inspect(page, 'trade-load');
    await page.goto(`${here.url}/my-page`);
    await sees(page, /: 25\skg/);
    await inspect(page, 'trade-my-page');
  });

  test('prints one page for each member', async () => {
    const page = await phoneOf('Zara', '/brought');
    await follow(page, 'Lists of loads');
    await sees(page, '110 kg and 6 pieces');
    await inspect(page, 'trade-statements');
    expect(await countPrintedPages(page, 'statements')).toBe(25);
  });

  let sale = '';
  const lineOf = (page: Page, material: string) => page.getByRole('group', { name: new RegExp(`^${material},`) });

  /** Opening a list and choosing from it are two taps, which the page does not receive from the driver. */
  async function choose(page: Page, list: string, label: string): Promise<void> {
    await page.getByLabel(list, { exact: true }).selectOption({ label });
    await page.evaluate('sessionStorage.taps = Number(sessionStorage.taps) + 2');
  }

  async function addLine(page: Page, material: string, price?: string): Promise<void> {
    await lineOf(page, material).getByRole('checkbox').click();
    if (price === undefined) return;
    await lineOf(page, material).getByRole('textbox', { name: 'Price' }).click();
    await page.keyboard.type(`${price}\n`);
  }

  test('sells three materials with twelve taps, though the buyer and the currency are new, and adds a gift', async () => {
    const page = await phoneOf('Zara', '/yard');
    await inspect(page, 'trade-yard');
    const filling = await countTaps(page, async () => {
      await follow(page, 'Sell');
      await choose(page, 'Who gets it?', 'A new buyer…');
      await page.keyboard.type('Recicla Sul');
      await addLine(page, 'PET', '2.35');
      await addLine(page, 'Cardboard', '415');
      await lineOf(page, 'Cardboard').getByLabel('per t').click();
      await addLine(page, 'Cans');
      await choose(page, 'Currency', 'Brazilian Real (BRL)');
    });
    await addLine(page, 'Pallets', '0');
    await sees(page, 'Total R$1,172.60');
    await inspect(page, 'trade-sell');
    expect(filling + (await countTaps(page, () => submit(page, 'Record the sale or gift')))).toBe(12);
    await sees(page, 'Sold to Recicla Sul for R$1,172.60.');
    sale = new URL(page.url()).pathname;
  });

  test('enters the buyer’s weights on one form, which a second keeper confirms once', async () => {
    const zara = await phoneOf('Zara', sale);
    await zara.getByText('Enter the buyer’s weights').click();
    await lineOf(zara, 'PET').getByLabel('Buyer’s scale').fill('271.5');
    await lineOf(zara, 'Cardboard').getByLabel('Buyer’s scale').fill('1.198');
    await zara.getByRole('button', { name: 'Record weights and prices' }).click();
    await pick(zara, '1198');
    await sees(zara, 'Total R$1,135.20');
    await inspect(zara, 'trade-weights');
    await submit(zara, 'Record weights and prices');
    const oren = await phoneOf('Oren');
    await oren.locator(`main a[href="${sale}"]`).first().click();
    await inspect(oren, 'trade-weights-waiting');
    await submit(oren, 'Confirm');
    await sees(oren, 'Difference at the buyer’s scale: 50.5 kg less');
    await inspect(oren, 'trade-sale');
  });

  test('prints the delivery note on one page, with prices only if asked', async () => {
    const page = await phoneOf('Zara', sale);
    await follow(page, 'Delivery note');
    expect(await page.getByRole('main').innerText()).not.toContain('R$');
    await follow(page, 'Show prices');
    await inspect(page, 'trade-note');
    expect(
      (await page.locator('tbody tr, .sale-total').allInnerTexts()).map((row) => row.replace(/\s+/g, ' ').trim()),
    ).toEqual([
      'Cans 42 kg no price not recorded',
      'Cardboard 1,240 kg 1,198 kg R$415.00 per t R$497.17',
      'Pallets 6 pieces gift R$0.00',
      'PET 280 kg 271.5 kg R$2.35 per kg R$638.03',
      'Total R$1,135.20 and 42 kg without a price',
    ]);
    // Eleven more lines, each with a long name.
    await page.evaluate(`for (let n = 0; n < 11; n++) {
      const row = document.querySelector('tbody tr').cloneNode(true);
      row.cells[0].textContent = 'Mixed paper and cardboard from households, baled and dry';
      document.querySelector('tbody').append(row);
    }`);
    expect(await countPrintedPages(page, 'note')).toBe(1);
  });

  test('sees what its material fetched, and that it is gone', async () => {
    const page = await phoneOf('Iva', '/dashboard');
    await inspect(page, 'trade-dashboard');
    await sees(page, 'Sales, as entered');
    await follow(page, 'R$1,135.20');
    await sees(page, 'No price was recorded for 42 kg.');
    await inspect(page, 'trade-sales');
    await follow(page, 'Show by buyer');
    await sees(page, 'R$0.415 per kg');
    await inspect(page, 'trade-sales-by-buyer');
    await turnTo(page, 'Materials');
    expect(await page.locator('#lots li a').count()).toBe(0);
    await inspect(page, 'trade-stock');
  });

  test('takes the sale back, because it went to another buyer, and enters it again', async () => {
    const zara = await phoneOf('Zara', sale);
    await zara.getByText('Cancel this sale').click();
    await zara.getByLabel('What was wrong?').fill('It went to Recicla Norte');
    await submit(zara, 'Cancel the sale');
    const oren = await phoneOf('Oren', sale);
    await inspect(oren, 'trade-cancellation-waiting');
    await submit(oren, 'Yes, cancel it');
    await inspect(oren, 'trade-cancelled');
    await submit(oren, 'Enter it again');
    await choose(oren, 'Who gets it?', 'A new buyer…');
    await oren.keyboard.type('Norte Metais');
    await lineOf(oren, 'Cans').getByRole('checkbox').click();
    await submit(oren, 'Record the sale or gift');
    await sees(oren, 'Sold to Norte Metais for R$1,172.60.');
  });

  test('cannot sell the rest of a lot by going back after selling a part', async () => {
    const page = await phoneOf('Zara', '/sales/new');
    await choose(page, 'Who gets it?', 'Recicla Sul');
    await addLine(page, 'Cans');
    await page.keyboard.type('10');
    await submit(page, 'Record the sale or gift');
    await page.goBack();
    await sees(page, 'Cans, 32 kg');
    expect(await lineOf(page, 'Cans').getByRole('checkbox').isChecked()).toBe(false);
  });
});
