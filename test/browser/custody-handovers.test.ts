// Handing over on a phone: a load that arrives short and wet, and a request for an amount.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import type { Somebody } from '../support/person.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const follow = (page: Page, name: string) => page.getByRole('link', { name }).click();

async function lends(page: Page): Promise<void> {
  await page.getByLabel('It still belongs to').check();
  await press(page, 'Offer it');
}

async function shows(page: Page, text: string): Promise<void> {
  await page.getByText(text).first().waitFor();
  expect(await barriers(page)).toEqual([]);
}

inBrowser('handing over', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  async function opens(who: Somebody, path: string): Promise<Page> {
    const page = await browser.page(PHONE);
    await signIn(page, town.service, who.id);
    await page.goto(new URL(path, town.service.url).href);
    return page;
  }

  test('part of a heap arrives short and wet, and the giver responds to the difference', async () => {
    await town.does(town.mara, 'POST /places', { name: 'Workshop', party: town.mara.id });
    const kim = await opens(town.kim, `/lots/${await town.lot(await town.material('PET flakes'), 20_000)}`);
    await kim.locator('.headline .more summary').click();
    await follow(kim, 'Hand it over');
    await kim.getByLabel('To whom?').selectOption({ label: 'Mara' });
    await kim.getByLabel('Amount to hand over').fill('123000');
    await lends(kim);
    await kim.getByRole('alert').waitFor();
    await kim.getByLabel('Amount to hand over').fill('12300');
    await lends(kim);
    await kim.getByText('offered it to Mara').waitFor();

    const mara = await opens(town.mara, kim.url());
    await follow(mara, 'Check and accept');
    await mara.getByLabel('The scale shows').fill('11,400');
    await mara.getByText('Refuse a part').click();
    await mara.getByLabel('Amount refused').fill('1,200');
    const buffer = await mara.locator('.load-scale').screenshot();
    await mara.getByLabel('Take a photo').setInputFiles({ name: 'wet.png', mimeType: 'image/png', buffer });
    await mara.getByText('The file is ready').waitFor();
    await shows(mara, 'Accept 10,200 kg');
    await press(mara, 'Accept 10,200 kg');
    await mara.getByRole('radio', { name: '11400' }).check();
    await mara.getByRole('radio', { name: '1200' }).check();
    await shows(mara, 'Accept 10,200 kg');
    await press(mara, 'Accept 10,200 kg');
    await mara.getByText('You have not said why').waitFor();
    await mara.getByLabel('Wet').check();
    await press(mara, 'Accept 10,200 kg');
    await mara.getByText('Add a photo').click();
    const later = { name: 'later.png', mimeType: 'image/png', buffer: await mara.screenshot() };
    await mara.getByLabel('A photo of the load').setInputFiles(later);
    await press(mara, 'Add to the handover');
    await mara.getByAltText('Picture 2').waitFor();
    await follow(mara, 'See the lot');
    await shows(mara, 'Workshop');

    await kim.goto(town.service.url);
    await follow(kim, 'It is 900 kg short.');
    await kim.locator('.evidence img').nth(1).waitFor();
    await shows(kim, 'It is 900 kg short.');
    await kim.getByLabel('What do you know about it?').fill('It was all there.');
    await press(kim, 'Dispute it');
    await kim.getByText('Kim disputed the amount: “It was all there.”').waitFor();
  });

  test('an outside party asks for an amount that takes three loads, and accepts one without script', async () => {
    const cullet = await town.material('Cullet');
    await town.lot(cullet, 5000);
    await town.lot(cullet, 3000, { location: 'North bay' });
    await town.lot(cullet, 400, { location: 'West bay' });
    const rana = await opens(town.rana, '/');
    await follow(rana, 'Ask for material');
    await rana.getByLabel('Material', { exact: true }).selectOption({ label: 'Cullet' });
    await rana.getByLabel('How much?').fill('2.5');
    await rana.getByLabel('Unit', { exact: true }).selectOption('TNE');
    await rana.getByLabel('What do you want it for?').fill('Tiles');
    await shows(rana, 'on behalf of Meridian');
    await press(rana, 'Ask for it');
    await rana.getByRole('heading', { name: '2.5 t of cullet' }).waitFor();

    const kim = await opens(town.kim, '/');
    await kim.getByText('2.5 t of cullet').first().waitFor();
    await kim.goto(rana.url());
    await shows(kim, 'Choose a lot');
    const offerFrom = (place: string) =>
      kim.getByRole('listitem').filter({ hasText: place }).locator('a.unpriced').click();
    // A lot that is too small goes whole, and the request stays open.
    await offerFrom('West bay');
    await lends(kim);
    await kim.getByText('offered it to Meridian').waitFor();
    await kim.goto(rana.url());
    await offerFrom('North bay');
    await kim.getByLabel('Amount to hand over').fill('600');
    await lends(kim);
    await kim.getByText('offered it to Meridian').waitFor();
    await kim.goto(rana.url());
    await shows(kim, 'Still to send: 1.5');
    await kim.getByRole('button', { name: 'Send no more' }).waitFor();
    await offerFrom('East yard');
    await shows(kim, 'Amount to hand over');
    await lends(kim);
    await kim.getByText('offered it to Meridian').waitFor();

    const plain = await browser.page(PHONE, { scripts: false });
    await plain.context().addCookies(await rana.context().cookies());
    await plain.goto(rana.url());
    await plain.locator('.deed a').click();
    await follow(plain, 'Check and accept');
    await plain.getByText('It arrived earlier').press('Enter');
    await plain.getByLabel('When did it arrive?').fill('2147-03-01T08:15');
    await plain.getByLabel('The scale shows').fill('1490');
    await plain.getByLabel('The scale shows').press('Enter');
    await plain.getByText('The difference is within 2%').waitFor();
    await plain.getByText(/08:15.*Meridian accepted 1,490/).waitFor();
  });
});
