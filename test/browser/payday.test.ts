// A cooperative in Recife, in Brazilian Portuguese on a small phone: from its founding to a debt that is paid back.
import { execFileSync, spawnSync } from 'node:child_process';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { englishCatalogue } from '#app/english-catalogue.ts';
import { readCatalogue } from '#messages';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { kg as kilograms, openTownWithYard } from '../support/town-builders.ts';
import { linesOf, sheetsOf } from '../support/workbook.ts';
import { brl, sell } from '../custody/trade/selling.ts';
import { follow, sees, submit, unfold } from './founders.ts';
import { inspect } from './shared-phone.ts';

const RECIFE = { locale: 'pt-BR', timeZone: 'America/Recife' };

/** What Brazil's pages say wherever the English ones have this text. */
function pt(english: string): RegExp {
  const [source, brazilian] = [englishCatalogue(), readCatalogue('pt-BR')];
  const texts = Object.keys(source).flatMap((key) => (source[key] === english ? brazilian[key]! : []));
  return new RegExp(`^(${texts.map((text) => text.replaceAll(/[()?.]/g, '\\$&')).join('|')})`);
}

const CENTS_PER_KG = { Latinha: 750, Papelão: 50, PET: 210 };
const LOADS = [
  ['Ana', 'Latinha', 12.5],
  ['Bento', 'Papelão', 320],
  ['Bento', 'PET', 10],
  ['Cida', 'PET', 41.5],
] as const;

const reais = (cents: number): string => `R$ ${(cents / 100).toFixed(2).replace('.', ',')}`;
const fetchedBy = (loads: readonly (typeof LOADS)[number][]): number =>
  loads.reduce((sum, [, material, kg]) => sum + kg * CENTS_PER_KG[material], 0);

async function printedText(page: Page): Promise<string> {
  await page.emulateMedia({ media: 'print' });
  const text = await page.getByRole('main').innerText();
  await page.emulateMedia({ media: 'screen' });
  return text.replaceAll(/\s+/g, ' ');
}

/** Without pdftotext, the page is read as it would be printed. */
async function printedSheets(page: Page): Promise<string[]> {
  if (spawnSync('pdftotext', ['-v']).status !== 0) return (await printedText(page)).split(/(?=Recicla Recife ·)/);
  const input = await page.pdf({ format: 'A4', preferCSSPageSize: true });
  const sheets = execFileSync('pdftotext', ['-layout', '-', '-'], { input, encoding: 'utf8' }).split('\f');
  return sheets.map((sheet) => sheet.replaceAll(/[\s\p{Cf}]+/gu, ' ').trim()).filter(Boolean);
}

inBrowser('a cooperative of catadores', (browser) => {
  let here: ServiceHere;
  beforeAll(async () => {
    here = await startTestService();
  });
  afterAll(() => here.close());

  const phones = new Map<string, Page>();

  async function found(): Promise<Page> {
    const ana = await browser.page(PHONE, RECIFE);
    await ana.goto(here.service.foundingUrl());
    await ana.getByLabel(pt('Name of the community')).fill('Recicla Recife');
    await ana.getByLabel(pt('Your name')).fill('Ana');
    await submit(ana, pt('Start the community'));
    const links = await ana.locator('a[data-share]').evaluateAll((all) => all.map((one) => one.dataset['share'] ?? ''));
    for (const [n, name] of ['Bento', 'Cida'].entries()) {
      const other = await browser.page(PHONE, RECIFE);
      await other.goto(links[n]!);
      await other.getByLabel(pt('Your name')).fill(name);
      await submit(other, pt('Agree and join'));
      phones.set(name, other);
    }
    await follow(ana, pt('See the next steps'));
    return ana;
  }

  async function weighIn(ana: Page, [member, material, kg]: readonly [string, string, number]): Promise<void> {
    for (const tile of await ana.getByRole('link', { name: 'Dar entrada', exact: true }).all()) await tile.click();
    await ana.getByLabel(pt('The scale shows')).fill(`${String(kg).replace('.', ',')} kg`);
    const known = ana.getByRole('radio', { name: material });
    if ((await known.count()) > 0) await known.check();
    else {
      for (const another of await ana.getByRole('radio', { name: pt('A new material…') }).all()) await another.check();
      await ana.getByRole('textbox', { name: /^(O que é|Nome do material)/ }).fill(material);
    }
    for (const asked of await ana.getByRole('textbox', { name: /^Onde vai/ }).all()) await asked.fill('Galpão');
    const bringer = ana.getByRole('radio', { name: member });
    if (!(await bringer.isVisible())) await ana.getByText(pt('A member brought it')).click();
    await bringer.check();
    await ana.getByRole('button', { name: /^Dar entrada/ }).click();
    await ana
      .getByRole('link', { name: new RegExp(`${String(kg).replace('.', ',')}.kg de ${material}`, 'i') })
      .first()
      .waitFor();
  }

  test('pays each member what her material fetched, and prints the town hall’s page', async () => {
    const ana = await found();
    await sees(ana, 'Conferir o número de emergência');
    await follow(ana, pt('Take in a load'));
    for (const load of LOADS) await weighIn(ana, load);

    await ana.goto(`${here.url}/sales/new`);
    await ana.locator('[name=to]').selectOption(':new');
    await ana.locator('[name=newParty]').fill('Ferro-velho do Zé');
    expect(await ana.locator('#currency').inputValue()).toBe('BRL');
    for (const [material, cents] of Object.entries(CENTS_PER_KG))
      for (const line of await ana.getByRole('group', { name: new RegExp(`^${material},`) }).all()) {
        await line.getByRole('checkbox').check();
        await line.getByLabel('Preço', { exact: true }).fill('€ 1');
        await sees(ana, 'Não dá para ler esta linha');
        await line.getByLabel('Preço', { exact: true }).fill(reais(cents));
      }
    expect((await ana.locator('#total').innerText()).replace(/\s/g, ' ')).toBe(`Total ${reais(fetchedBy(LOADS))}`);
    await submit(ana, pt('Record the sale or gift'));

    await ana.goto(`${here.url}/brought`);
    await follow(ana, pt('Paydays'));
    await follow(ana, pt('Next payday'));
    await inspect(ana, 'payday-opening');
    await follow(ana, pt('No, this is the first payday'));
    await inspect(ana, 'payday-form');
    await submit(ana, pt('Record the payday'));
    await inspect(ana, 'payday-recorded');
    await follow(ana, pt('Statements'));
    await inspect(ana, 'payday-statements');
    const sheets = await printedSheets(ana);
    expect(sheets).toHaveLength(3);
    for (const [n, name] of ['Ana', 'Bento', 'Cida'].entries()) {
      const own = LOADS.filter(([member]) => member === name);
      expect(sheets[n]!.match(/Ana|Bento|Cida/g)).toEqual([name]);
      expect(sheets[n]).toContain(`Valor a receber ${reais(fetchedBy(own))}`);
      for (const load of own) {
        expect(sheets[n]).toContain(`Vendido −${String(load[2]).replace('.', ',')} kg`);
        expect(sheets[n]).toContain(`por ${reais(fetchedBy([load]))}`);
      }
    }

    await ana.goto(`${here.url}/dashboard`);
    await unfold(ana);
    await follow(ana, 'Para a prefeitura');
    await inspect(ana, 'payday-tonnage');
    const sheet = await printedText(ana);
    expect(sheet).toMatch(/Recicla Recife.*Papelão 0,3200 0,3200 0,0000.*Total 0,3840 0,3840 0,0000/);
    expect(sheet).not.toMatch(/R\$|Zé|Bento/);
    const href = await ana.getByRole('link', { name: pt('Download') }).getAttribute('href');
    const file = await (await ana.request.get(here.url + href)).body();
    const [rows] = Object.values(await sheetsOf(new Response(new Uint8Array(file))));
    expect(linesOf(rows)).toContain('Latinha | 0.0125 | 0.0125 | 0');

    await ana.goto(`${here.url}/yard`);
    await weighIn(ana, ['Cida', 'Latinha', 10]);
    await ana.goto(`${here.url}/sales/new`);
    await ana.locator('[name=to]').selectOption({ label: 'Ferro-velho do Zé' });
    const cans = ana.getByRole('group', { name: /^Latinha,/ });
    await cans.getByRole('checkbox').check();
    await cans.getByLabel('Preço', { exact: true }).fill('7,50');
    await submit(ana, pt('Record the sale or gift'));
    await ana.goto(`${here.url}/paydays/next`);
    await ana.getByLabel(/^Despesas a reter/).fill('5');
    await submit(ana, pt('Record the payday'));
    await inspect(ana, 'payday-costs');
    await submit(ana, pt('Record the payday'));
    await sees(ana, /70,00 para um cooperado/);

    await ana.goto(`${here.url}/yard`);
    await weighIn(ana, ['Bento', 'Papelão', 80]);
    const cardboard = await ana
      .getByRole('link', { name: /80.kg de Papelão/i })
      .first()
      .getAttribute('href');
    await ana.goto(`${here.url}/paydays/next`);
    await ana.getByRole('radio', { name: pt('By the kilograms that each member brought') }).check();
    await ana.getByLabel(pt('Amount to share')).fill('40');
    await submit(ana, pt('Work out the amounts'));
    await inspect(ana, 'payday-by-weight');
    await submit(ana, pt('Record the payday'));
    await follow(ana, pt('Statements'));
    expect(await printedSheets(ana)).toEqual([
      expect.stringMatching(/Bento .*pelo peso R\$ 40,00 .*Papelão .*Pago no rateio −80 kg/),
    ]);
    await ana.goto(`${here.url}/paydays`);
    await inspect(ana, 'payday-list');
    expect(await ana.getByRole('link', { name: /^Pagamento de/ }).count()).toBe(3);

    await ana.goto(`${here.url}${cardboard}/bringer`);
    await ana.getByLabel(pt('Which member brought this load?')).selectOption({ label: 'Cida' });
    await submit(ana, pt('Save'));
    await ana.goto(`${here.url}/paydays/next`);
    await inspect(ana, 'payday-debt');
    await follow(ana, /^Acertar R\$.40,00/);
    await ana.getByRole('radio', { name: pt('The member has paid it back') }).check();
    expect(await ana.getByLabel(pt('Which pay bears it?')).isVisible()).toBe(false);
    await ana.getByLabel(pt('Reason')).fill('Devolveu em dinheiro');
    await inspect(ana, 'payday-debt-form');
    await submit(ana, pt('Settle the debt'));
    await sees(ana, /Bento.* devolveu R\$.40,00/);
    const cida = phones.get('Cida')!;
    await cida.goto(here.url);
    await follow(cida, pt('Check it'));
    await submit(cida, pt('Confirm'));
    await ana.reload();
    await submit(ana, pt('Record the payday'));
    await inspect(ana, 'payday-debt-recorded');
    await follow(ana, 'Bento');
    expect(await printedText(ana)).toContain('Dinheiro devolvido R$ 40,00 Valor a receber R$ 0,00');

    await ana.goto(`${here.url}/proposals/new?steps=council`);
    await inspect(ana, 'payday-council');
    await ana.goto(`${here.url}/lots`);
    await ana.getByRole('link', { name: 'Ver um momento anterior' }).click();
    await ana.locator('#core .drill').waitFor();
    const layout = await ana.evaluate(() => {
      const boxOf = (element: Element) => element.getBoundingClientRect();
      const title = document.createRange();
      title.selectNodeContents(document.querySelector('#core .place')!);
      const edge = boxOf(document.querySelector('#core .drill')!).left;
      return {
        isApart: title.getBoundingClientRect().right + 8 < boxOf(document.querySelector('#core .close')!).left,
        areWhole: [...document.querySelectorAll('#core .tick')].every((tick) => boxOf(tick).left >= edge),
      };
    });
    expect(layout).toEqual({ isApart: true, areWhole: true });
    await inspect(ana, 'payday-earlier');
  });
});

inBrowser('a member who was entered twice', (browser) => {
  test('is paid once, after one keeper has settled the debt and another has confirmed that', async () => {
    const town = await openTownWithYard({ timeZone: 'UTC' });
    try {
      const { community: owner, place, mara: second } = town;
      const first = await town.member('Mara Lima');
      const load = { material: await town.material(), quantity: kilograms(20), owner, custodian: owner, place };
      const lot = await town.makes(town.kim, 'POST /intakes', { ...load, broughtBy: second.id });
      await sell(town, await town.party('external', 'Dealer'), { lot, price: brl('5') });
      await town.does(town.kim, 'POST /paydays', { until: await town.head() });
      await town.does(town.kim, `PUT /lots/${lot}/bringer`, { member: first.id });

      const kim = await signIn(await browser.page(PHONE), town.service, town.kim.id);
      await kim.goto(`${town.url}/paydays/next`);
      await follow(kim, /^Settle R\$100/);
      await kim.getByRole('radio', { name: 'Set it against another entry or currency' }).check();
      await kim.getByLabel('Which pay bears it?').selectOption(`${first.id} BRL`);
      await kim.getByLabel('Reason').fill('Mara was entered twice');
      await inspect(kim, 'debt-set-against');
      await submit(kim, 'Settle the debt');
      await inspect(kim, 'debt-waiting');

      const lee = await signIn(await browser.page(PHONE), town.service, town.lee.id);
      await follow(lee, 'Check it');
      await inspect(lee, 'debt-confirmation');
      await submit(lee, 'Confirm');
      await inspect(lee, 'debt-confirmed');
      await submit(lee, 'Record the payday');
      await sees(lee, /Nobody gets any pay/);
      await lee.goto(`${town.url}/paydays/next`);
      await sees(lee, 'There is nothing new to pay');
    } finally {
      await town.close();
    }
  });
});
