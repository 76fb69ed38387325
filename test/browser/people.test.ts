// On phones: a steward gives a buyer its representative, and lets a member back in who has lost every device.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, DESK, inBrowser, PHONE, signIn, type Viewport } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import type { Townsperson } from '../support/person.ts';
import { TestTown } from '../support/town.ts';

inBrowser('people', (browser) => {
  let here: ServiceHere;
  let town: TestTown;
  beforeAll(async () => {
    here = await startTestService();
    town = await TestTown.found(here);
  });
  afterAll(() => here.close());

  const linkOn = async (page: Page): Promise<string> =>
    (await page.locator('a[data-share]').getAttribute('data-share')) ?? '';

  async function signedIn({ id: person }: Townsperson, viewport: Viewport = PHONE): Promise<Page> {
    const page = await browser.page(viewport);
    await signIn(page, here, person);
    return page;
  }

  /** Nobody is kept out, and nothing sticks out. */
  async function isSound(page: Page): Promise<void> {
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0);
  }

  test('a steward enters a buyer by keyboard alone, and whoever opens the link acts for it', async () => {
    const zara = await signedIn(town.zara);
    await zara.goto(`${here.url}/parties`);
    await zara.getByRole('link', { name: 'Add an outside party' }).click();
    await isSound(zara);
    await zara.getByLabel('Name', { exact: true }).focus();
    await zara.keyboard.type('Meridian');
    await zara.keyboard.press('Enter');
    await zara.getByRole('heading', { name: 'Meridian is an outside party.' }).waitFor();
    await isSound(zara);
    await zara.getByRole('link', { name: 'Invite a representative' }).press('Enter');
    await zara.getByRole('button', { name: 'Make the invitation' }).focus();
    await zara.keyboard.press('Enter');
    await zara.getByText('No phone can open this yet').waitFor();
    await isSound(zara);

    const rana = await browser.page(PHONE);
    await rana.goto(await linkOn(zara));
    await rana.getByText('You will represent Meridian there.').waitFor();
    await rana.getByLabel('Your name').fill('Rana');
    await rana.getByRole('button', { name: 'Join' }).click();
    await rana.getByRole('link', { name: 'Ask for material' }).waitFor();
    await rana.goto(new URL('/my-page', rana.url()).href);
    await rana.getByRole('heading', { name: 'Rana, you act for Meridian.' }).waitFor();
    await rana.getByRole('link', { name: 'Meridian' }).click();
    await rana.getByText('May ask for, receive and hand over material').waitFor();
    await isSound(rana);

    await zara.getByRole('link', { name: 'Back to Meridian' }).click();
    await zara.getByRole('button', { name: 'Remove Rana as a representative' }).click();
    await zara.getByText('It has no representative, so it cannot ask').waitFor();
  });

  test('Mara has lost every device: one steward gives her a link, another recognises her by a number', async () => {
    const mara = await town.member('Mara');
    const zara = await signedIn(town.zara);
    const oren = await signedIn(town.oren, DESK);
    const fresh = await browser.page(PHONE);
    await zara.goto(`${here.url}/members/${mara.id}`);
    await isSound(zara);
    await zara.locator('main .more summary').click();
    await zara.getByRole('link', { name: 'Let them back in' }).click();
    await zara.getByRole('button', { name: 'Make a link for them' }).click();
    await zara.getByRole('link', { name: 'Send the link' }).waitFor();
    await isSound(zara);

    await fresh.goto(await linkOn(zara));
    await isSound(fresh);
    await fresh.getByRole('button', { name: 'This is me' }).click();
    const number = (await fresh.locator('.told').textContent()) ?? '';
    await isSound(fresh);

    await oren.goto(`${here.url}/relinkings`);
    await isSound(oren);
    await oren.getByRole('button', { name: `I recognise them: ${number}` }).click();
    await fresh.getByRole('heading', { name: 'You have been recognised.' }).waitFor();
    await isSound(fresh);
  });

  test('the page of a suspension awaiting a second steward is accessible', async () => {
    const nils = await town.member('Nils');
    const zara = await signedIn(town.zara);
    const oren = await signedIn(town.oren);
    await zara.goto(`${here.url}/members/${nils.id}/suspension`);
    await isSound(zara);
    await zara.getByLabel('What have they done?').selectOption('Took material');
    await zara.getByLabel('What happened?').fill('Two bales, at night.');
    await zara.getByRole('button', { name: 'Ask another steward to confirm it' }).click();
    await zara.getByRole('heading', { name: 'Should Nils be suspended?' }).waitFor();
    await oren.goto(`${here.url}/`);
    await oren.getByRole('link', { name: 'Should Nils be suspended?' }).first().click();
    await isSound(oren);
    await oren.getByRole('button', { name: /^Suspend until/ }).click();
    await oren.getByRole('heading', { name: /^Nils is suspended until/ }).waitFor();
    await isSound(oren);
  });
});
