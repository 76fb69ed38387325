// From a facility's first description to a share of what it made, on a phone.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { SIGN_IN_KEY, signInPath } from '../../src/community/index.ts';
import { barriers, inBrowser, PHONE } from '../support/browser.ts';
import { openYard, type Somebody, type Yard } from '../support/yard.ts';

const follow = (page: Page, name: string) => page.getByRole('link', { name }).last().click();
const press = (page: Page, name: string) => page.getByRole('button', { name }).click();
const field = (page: Page, line: string, label = 'Amount') => page.getByRole('group', { name: line }).getByLabel(label);

async function shows(page: Page, text: string): Promise<void> {
  await page.getByRole('main').getByText(text).first().waitFor();
  expect(await barriers(page)).toEqual([]);
}

inBrowser('a Bioloom', (browser) => {
  let yard: Yard;
  beforeAll(async () => {
    yard = await openYard();
    for (const name of ['Pellets', 'Silk']) await yard.does(yard.kim, 'POST /materials', { material: name.toLowerCase(), name, productClass: 'polymer' });
    await yard.lot('pellets', 500, { custodian: yard.loom });
    const shares = ['clinic', 'north-quay'].map((to) => ({ to, share: { n: 1, d: 2 } }));
    await yard.commons.enacts('fair-shares', [
      { kind: 'allocation', id: 'silk', materials: ['silk'], days: 30, shares },
      { kind: 'untouchable', id: 'pellets', materials: ['pellets'], parties: 'all-external' },
    ]);
  });
  afterAll(() => yard.close());

  async function signedIn({ id }: Somebody): Promise<Page> {
    const page = await browser.page(PHONE);
    const link = { person: id, link: randomUUID(), until: yard.commons.place.in({ minutes: 10 }) };
    await page.goto(yard.service.url + signInPath(yard.service.service.stores.secrets.key(SIGN_IN_KEY), link));
    await press(page, 'Sign in');
    await page.waitForURL(`${yard.service.url}/`);
    return page;
  }

  async function describeLoom(kim: Page): Promise<void> {
    await kim.goto(`${yard.service.url}/facilities`);
    await shows(kim, 'No details yet');
    await follow(kim, 'Loom');
    await follow(kim, 'Edit details');
    await kim.getByLabel('How much fits').fill('1,000');
    await kim.getByLabel('Pellets').check();
    await shows(kim, 'Closing is final');
    await press(kim, 'Save');
  }

  async function recordAndKeepAsRecipe(kim: Page): Promise<void> {
    await follow(kim, 'Record a run');
    await field(kim, 'Pellets').fill('100');
    await field(kim, 'Product 1', 'Material').selectOption('silk');
    await field(kim, 'Product 1').fill('800');
    await field(kim, 'Loss 1', 'Lost as').fill('Water');
    await field(kim, 'Loss 1').fill('20');
    await press(kim, 'Record the run');
    await shows(kim, 'weigh more than what went in');
    await field(kim, 'Product 1').fill('80');
    await press(kim, 'Record the run');
    await kim.getByText('Keep this run as a recipe').click();
    await kim.getByLabel('Name').fill('Plain silk');
    await press(kim, 'Save the recipe');
    await shows(kim, '80 kg of silk from 100 kg of pellets');
  }

  test('is described, runs by a recipe, is corrected and reviewed, and its yield is claimed', async () => {
    const kim = await signedIn(yard.kim);
    await describeLoom(kim);
    await recordAndKeepAsRecipe(kim);
    await follow(kim, 'Use this recipe');
    await kim.getByLabel('All 400 kg').check();
    await field(kim, 'Silk').fill('28');
    await field(kim, 'Loss 1').fill('90');
    await shows(kim, 'The recipe expects 80 kg');
    await press(kim, 'Record the run');
    await follow(kim, 'Correct this run');
    await field(kim, 'Silk').fill('280');
    await kim.getByLabel('What was wrong?').fill('I missed a zero.');
    await shows(kim, 'Strike out the whole run');
    await press(kim, 'Save the correction');
    await kim.getByText('A correction needs a second person').waitFor();

    const lee = await signedIn(yard.lee);
    await follow(lee, 'Look at the run');
    await shows(lee, 'Silk: 28 kg → 280 kg');
    await press(lee, 'Confirm it');
    await lee.getByLabel('What explains the difference?').fill('The pellets were wet.');
    await press(lee, 'Mark as reviewed');
    await shows(lee, 'Outside the tolerance, and reviewed');
    await lee.getByRole('row', { name: 'Silk' }).getByRole('link').click();
    await shows(lee, 'This lot was made from pellets');

    await yard.reads(yard.kim, '/yields');
    await kim.goto(`${yard.service.url}/yields`);
    await shows(kim, '360 kg made or taken in');
    await follow(kim, 'Clinic');
    await kim.getByLabel('Amount').fill('50');
    await kim.getByLabel('Who receives it?').selectOption({ label: 'Mara' });
    await press(kim, 'Offer it');
    await shows(kim, '130 kg');
  });
});
