// A pickers' cooperative, founded on the pages, weighs in for its members on one phone.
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

  test('names its materials with João’s loads, who stays chosen', async () => {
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
    expect(await countTaps(page, () => weigh(page, 5, 'Cans'))).toBe(3);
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
    await follow(page, 'Statements');
    await sees(page, '110 kg and 6 pieces');
    await inspect(page, 'trade-statements');
    const directory = process.env['BIOLITHIC_TEST_SCREENSHOTS'];
    const pdf = await page.pdf({ format: 'A4', ...(directory && { path: join(directory, 'statements.pdf') }) });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(25);
  });
});
