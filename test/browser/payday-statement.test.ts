// A long statement, with ten materials and deductions, on a small phone and on paper.
import { execFileSync, spawnSync } from 'node:child_process';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { brl, correct, sell } from '../custody/trade/selling.ts';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { inspect } from './shared-phone.ts';

const MATERIALS = 'Aluminium Brass Cardboard Copper Glass Iron Newspaper PET Polypropylene Tin'.split(' ');
const LOCALES = ['en-GB', 'de-DE', 'pt-PT', 'pt-BR'];
/** Those that a browser prints with unless told otherwise. */
const MARGINS = { top: '10mm', right: '10mm', bottom: '10mm', left: '10mm' };

/** The figures that take more than one line, or reach beyond the screen. */
const BROKEN_FIGURES = `[...document.querySelectorAll('main td.n')].filter((cell) => {
  const range = document.createRange();
  range.selectNodeContents(cell.querySelector(':scope > small') ? cell.firstChild : cell);
  const { height, right } = range.getBoundingClientRect();
  return height > 1.5 * parseFloat(getComputedStyle(cell).lineHeight) || right > innerWidth;
}).map((cell) => cell.innerText)`;

const withPdfReader = spawnSync('pdftotext', ['-v']).status === 0 ? test : test.skip;

inBrowser('a statement of ten materials', (browser) => {
  let town: TownWithYard;
  let payday: string;

  beforeAll(async () => {
    town = await openTownWithYard({ timeZone: 'UTC' });
    const { kim, mara, lee, community: owner, place, makes } = town;
    const dealer = await town.party('external', 'Dealer');
    const load = { owner, custodian: owner, place, provenance: 'Street', confirmed: true };
    const bring = (material: string, amount: number, { id }: { id: string }) =>
      makes(kim, 'POST /intakes', { ...load, material, quantity: kg(amount), broughtBy: id });
    const materials: string[] = [];
    for (const name of MATERIALS) materials.push(await town.material(name));

    async function workForWeek() {
      const sold = [];
      for (const material of materials) {
        const lot = await bring(material, 1000, mara);
        await bring(material, 2000.5, lee);
        sold.push({ lot, sale: await sell(town, dealer, { lot, price: brl('38') }) });
      }
      await town.passes({ days: 7 });
      return sold;
    }
    const record = async () =>
      makes(kim, 'POST /paydays', { until: await town.head(), costs: [{ amount: '12345.67', currency: 'BRL' }] });

    const sold = await workForWeek();
    await record();
    for (const { lot, sale } of sold.slice(0, 2)) await correct(town, sale, { lot, price: brl('3.80') });
    await workForWeek();
    payday = `${town.url}/paydays/${await record()}`;
  });
  afterAll(() => town.close());

  async function open(locale: string, url: string) {
    const signedIn = await signIn(await browser.page(PHONE), town.service, town.mara.id);
    const page = await browser.page(PHONE, { locale });
    await page.context().addCookies(await signedIn.context().cookies());
    await page.goto(url);
    return page;
  }

  test.each(LOCALES)('keeps each sign on the line of its figure, as the totals do, in %s', async (locale) => {
    const page = await open(locale, payday);
    expect(await page.locator('.money-sum').innerText()).toMatch(/-R\$|-[\d.,\s]+R\$/);
    expect(await page.evaluate(BROKEN_FIGURES)).toEqual([]);
    await page.goto(`${payday}/statements?member=${town.mara.id}`);
    expect(await page.locator('.money-sum').innerText()).toMatch(/-R\$|-[\d.,\s]+R\$/);
    expect(await page.evaluate(BROKEN_FIGURES)).toEqual([]);
    await inspect(page, `statement-${locale}`);
  });

  withPdfReader.each(LOCALES)('is printed on one page in %s', async (locale) => {
    const page = await open(locale, `${payday}/statements`);
    const input = await page.pdf({ format: 'A4', margin: MARGINS });
    const sheets = execFileSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' }).split('\f').slice(0, -1);
    expect(sheets.map((sheet) => sheet.match(/Lee|Mara/g))).toEqual([['Lee'], ['Mara']]);
    for (const sheet of sheets) expect(MATERIALS.filter((name) => !sheet.includes(name))).toEqual([]);
  });
});
