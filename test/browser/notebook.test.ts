// A keeper in a town that was just founded types last week's notebook on her phone, in no order.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Cookie, Page } from 'playwright-core';
import { inBrowser, PHONE } from '../support/browser.ts';
import { journey } from '../support/journey.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { follow, found, sees, submit, turnTo } from './founders.ts';
import { inspect } from './shared-phone.ts';

journey();

const DAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday'] as const;

interface Slip {
  readonly day: (typeof DAYS)[number];
  readonly time: string;
  readonly kg: number;
}

const slip = (day: Slip['day'], time: string, kg: number): Slip => ({ day, time, kg });

/** The notebook, in true order. */
const CARDBOARD = {
  first: slip('Monday', '09:00', 100),
  second: slip('Monday', '14:00', 60),
  third: slip('Tuesday', '10:00', 40),
  firstCount: slip('Tuesday', '17:00', 195),
  sale: slip('Wednesday', '10:00', 150),
  fourth: slip('Thursday', '09:00', 30),
  lastCount: slip('Friday', '17:00', 77),
};
const CANS = {
  first: slip('Monday', '10:00', 20),
  second: slip('Tuesday', '11:00', 30),
  third: slip('Wednesday', '09:00', 12),
  sale: slip('Thursday', '11:00', 50),
};

inBrowser('a week’s notebook, typed out of order', (browser) => {
  let here: ServiceHere;
  let cookies: Cookie[];
  beforeAll(async () => {
    here = await startTestService({ argv: ['--clock', 'simulated'] });
  });
  afterAll(() => here.close());

  /** The slip's time in last week, as it is typed. */
  function timeOf({ day, time }: Slip): string {
    const date = new Date(here.service.stores.clock.now());
    date.setUTCDate(date.getUTCDate() - date.getUTCDay() - 6 + DAYS.indexOf(day));
    return `${date.toISOString().slice(0, 10)}T${time}`;
  }

  /** Pages close after each step, so each step takes up the phone again. */
  async function takeUpPhone(): Promise<Page> {
    const page = await browser.page(PHONE);
    await page.context().addCookies(cookies);
    await page.goto(here.url);
    return page;
  }

  async function startLoad(page: Page, load: Slip): Promise<void> {
    await page.goto(`${here.url}/yard/take-in`);
    await page.locator('.yard-app').waitFor();
    await page.getByLabel('The scale shows').fill(String(load.kg));
    await page.getByText('It came earlier').click();
    await page.getByLabel('When did it come?').fill(timeOf(load));
  }

  async function saveLoad(page: Page): Promise<void> {
    for (const asked of await page.getByRole('textbox', { name: 'Where from?' }).all()) await asked.fill('The market');
    for (const asked of await page.getByRole('combobox', { name: 'Where from?' }).all())
      await asked.selectOption('The market');
    await page.getByRole('button', { name: /^Take in/ }).click();
  }

  const isRecorded = (page: Page, { kg }: Slip) =>
    page
      .getByRole('list', { name: 'Recorded', exact: true })
      .getByText(new RegExp(`^${kg}\\skg`))
      .waitFor();

  async function addToHeap(page: Page, material: string, load: Slip): Promise<void> {
    await startLoad(page, load);
    await page.getByRole('radio', { name: material }).check();
    await page.getByLabel('Which heap?').selectOption({ index: 1 });
    await saveLoad(page);
  }

  async function openShed(page: Page): Promise<void> {
    await turnTo(page, 'Materials', 'Places');
    await follow(page, 'The shed');
  }

  async function sell(page: Page, material: string, sale: Slip): Promise<void> {
    await openShed(page);
    await follow(page, new RegExp(`kg of ${material}`, 'i'));
    await follow(page, 'Sell or give away');
    await page.getByLabel('Who gets it?').selectOption('Private buyers');
    await page.getByRole('textbox', { name: /^Amount/ }).fill(String(sale.kg));
    await page.getByText('It happened earlier').click();
    await page.getByLabel('When did it happen?').fill(timeOf(sale));
    await submit(page, 'Record the sale or gift');
  }

  async function countCardboard(page: Page, count: Slip): Promise<void> {
    await turnTo(page, 'Materials', 'Places');
    await follow(page, 'Count a place');
    await page.getByLabel('When did you count?').fill(timeOf(count));
    await submit(page, 'Open the count sheet');
    await page.getByLabel('cardboard').fill(String(count.kg));
    await submit(page, 'Record the count');
  }

  /** The lines of a material's account on the page of the books, in kilograms. */
  async function readAccount(page: Page, material: string): Promise<Record<string, number>> {
    const account = page.locator('.account', { has: page.locator('summary', { hasText: material }) });
    await account.locator('summary').click();
    const labels = await account.locator('dt').allInnerTexts();
    const amounts = await account.locator('dd').allInnerTexts();
    return Object.fromEntries(labels.map((label, n) => [label, Number.parseFloat(amounts[n]!)]));
  }

  test('Tuesday’s loads start both heaps', async () => {
    const [page] = await found(browser, here);
    cookies = await page.context().cookies();
    await startLoad(page, CARDBOARD.third);
    await page.getByLabel('What is it?').fill('Cardboard');
    await page.getByLabel('Where does it go?').fill('The shed');
    await saveLoad(page);
    await isRecorded(page, CARDBOARD.third);

    await startLoad(page, CANS.second);
    await page.getByRole('radio', { name: 'A new material' }).check();
    await page.getByLabel('Name of the material').fill('Cans');
    await saveLoad(page);
    await isRecorded(page, CANS.second);
  });

  test('the cans are sold empty, and then take Wednesday’s load', async () => {
    const page = await takeUpPhone();
    await addToHeap(page, 'Cans', CANS.first);
    await isRecorded(page, CANS.first);
    await sell(page, 'cans', CANS.sale);

    await openShed(page);
    await page.getByText('One lot that was emptied lately').click();
    await inspect(page, 'notebook-place');
    await follow(page, /^Cans/);
    await inspect(page, 'notebook-emptied');
    await follow(page, 'An earlier load');
    await page.locator('.yard-app').waitFor();
    await page.getByLabel('The scale shows').fill(String(CANS.third.kg));
    await page.getByLabel('When did it come?').fill(timeOf(CANS.third));
    expect(await page.getByLabel('Which heap?').locator(':checked').innerText()).toContain('cans, now empty');
    await inspect(page, 'notebook-late-load');
    await saveLoad(page);
    await isRecorded(page, CANS.third);
  });

  test('Wednesday’s sale is refused with what is missing, and accepted once that is typed', async () => {
    const page = await takeUpPhone();
    await addToHeap(page, 'Cardboard', CARDBOARD.second);
    await isRecorded(page, CARDBOARD.second);
    await countCardboard(page, CARDBOARD.lastCount);
    await sell(page, 'cardboard', CARDBOARD.sale);
    const missing = CARDBOARD.sale.kg - CARDBOARD.second.kg - CARDBOARD.third.kg;
    const refusal = new RegExp(`A load of at least ${missing}\\skg is missing on or before Wednesday`);
    expect(await page.getByRole('alert').innerText()).toMatch(refusal);
    await inspect(page, 'notebook-refused');

    await countCardboard(page, CARDBOARD.firstCount);
    await sell(page, 'cardboard', CARDBOARD.sale);
    expect(page.url()).toMatch(/\/sales\/[\da-f-]{36}/);
  });

  test('the last two loads change what the counts found, and not what they counted', async () => {
    const page = await takeUpPhone();
    await addToHeap(page, 'Cardboard', CARDBOARD.fourth);
    await isRecorded(page, CARDBOARD.fourth);
    await addToHeap(page, 'Cardboard', CARDBOARD.first);
    await sees(page, 'Had the load gone into this lot before it was counted?');
    await inspect(page, 'notebook-question');
    await page.getByRole('button', { name: /^Yes/ }).click();
    await isRecorded(page, CARDBOARD.first);
  });

  test('the books are those of the true order', async () => {
    const page = await takeUpPhone();
    const { first, second, third, firstCount, sale, fourth, lastCount } = CARDBOARD;
    const cansTakenIn = CANS.first.kg + CANS.second.kg + CANS.third.kg;
    await openShed(page);
    const lots = await page.locator('#lots li a').allInnerTexts();
    expect(lots.map((lot) => lot.replaceAll('\u00a0', ' ')).toSorted()).toEqual([
      `${cansTakenIn - CANS.sale.kg} kg of cans`,
      `${lastCount.kg} kg of cardboard`,
    ]);

    await turnTo(page, 'Materials', 'Books');
    expect(await readAccount(page, 'Cardboard')).toMatchObject({
      'Taken in': first.kg + second.kg + third.kg + fourth.kg,
      'Passed on to outsiders': sale.kg,
      Lost: first.kg + second.kg + third.kg - firstCount.kg,
      Found: lastCount.kg - (firstCount.kg - sale.kg + fourth.kg),
    });
    expect(await readAccount(page, 'Cans')).toEqual({
      'Came in': cansTakenIn,
      'Taken in': cansTakenIn,
      'Accounted for': cansTakenIn,
      'In stock': cansTakenIn - CANS.sale.kg,
      'Passed on to outsiders': CANS.sale.kg,
    });
    await inspect(page, 'notebook-books');
  });
});
