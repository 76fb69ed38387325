// What a real browser keeps of the person who used a shared phone last.
import { afterAll, beforeAll, beforeEach, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { signInUrl } from '../support/plain-browser.ts';
import { SharedBrowser } from '../support/shared-phone.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { weakNetwork, type WeakNetwork } from '../support/weak-network.ts';
import { sees, submit } from './founders.ts';
import { choosePin, inspect, lock, seesNames, unlock } from './shared-phone.ts';

const CUT = { expects: /net::ERR_/ };

const copiesOn = (page: Page) => page.evaluate<string[]>('caches.keys()');
/** Spares the wait for the page's next check. */
const wake = (page: Page) => page.evaluate('document.dispatchEvent(new Event("visibilitychange", { bubbles: true }))');

inBrowser('a shared phone', (browser) => {
  let town: TownWithYard;
  let network: WeakNetwork;
  beforeAll(async () => {
    town = await openTownWithYard();
    network = await weakNetwork(town.url);
    await town.addsMaterial('glass');
  });
  beforeEach(() => network.restore());
  afterAll(async () => {
    network.close();
    await town.close();
  });

  const rows = async (path: string) => (await town.reads<{ rows: Record<string, unknown>[] }>(town.zara, path)).rows;

  /** Lee's phone, which Kim is using. */
  async function openAsKim(page: Page, path: string): Promise<Page> {
    const { cookie } = await SharedBrowser.of(town.service, { [town.lee.id]: '1111', [town.kim.id]: '2222' });
    const [name = '', value = ''] = cookie.split('=');
    await page.context().addCookies([{ name, value, url: network.url, httpOnly: true }]);
    await page.goto(network.url + path);
    return page;
  }

  async function openYardAndLoseNetwork(): Promise<Page> {
    const page = await openAsKim(await browser.page(PHONE, CUT), '/yard');
    await page.evaluate(`(async () => {
      const isReady = async () =>
        (await Promise.all(['/yard', '/alarm', '/locked-alarm'].map((path) => caches.match(path, { ignoreVary: true })))).every(Boolean) &&
        (await navigator.serviceWorker.getRegistrations()).filter(({ active }) => active).length === 2;
      while (!(await isReady())) await new Promise((again) => setTimeout(again, 50));
    })()`);
    network.cut();
    page.on('dialog', (question) => void question.accept());
    return page;
  }

  test('begins with a link in a signed-in browser, whose other tabs then show nothing of its owner', async () => {
    const page = await signIn(await browser.page(PHONE), town.service, town.lee.id);
    const tab = await page.context().newPage();
    await tab.goto(`${town.url}/my-page`);
    const yard = await page.context().newPage();
    await yard.goto(`${town.url}/yard/take-in`);
    await page.goto(signInUrl(town.service, town.mara.id));
    await inspect(page, 'link');
    await page.getByText('Share this phone').click();
    await choosePin(page, '1111');
    await submit(page, 'Lock and hand it over');
    await seesNames(tab);
    await seesNames(yard);
    await choosePin(page, '3333');
    await submit(page, 'Sign in');
    await page.goto(`${town.url}/my-page/phone`);
    await sees(page, 'It belongs to Lee.');
    await inspect(page, 'settings');
  });

  test.each([true, false])('shows the next person nothing of a ballot after Back (scripts: %s)', async (scripts) => {
    const material = `metal-${String(scripts)}`;
    await town.addsMaterial(material);
    const proposal = await town.proposal(material, [
      { kind: 'two-person', id: 'two', materials: [material], second: 'keeper' },
    ]);
    await town.passes({ days: 3 });
    const page = await openAsKim(await browser.page(PHONE, { scripts }), `/proposals/${proposal}`);
    await page.getByRole('radio', { name: 'No', exact: true }).check();
    await submit(page, 'Cast my vote');
    await unlock(page, 'Lee', '1111');
    for (const _ of ['PIN', 'names', 'ballot']) await page.goBack();
    await page.getByRole('button', { name: 'Cast my vote' }).waitFor();
    expect(await page.locator('body').getAttribute('data-reader')).toBe(town.lee.id);
    expect(await page.getByRole('radio', { checked: true }).count()).toBe(0);
  });

  test('clears a second tab when it is locked, and gives what was typed there back to its author alone', async () => {
    const page = await openAsKim(await browser.page(PHONE), '/my-page');
    const tab = await page.context().newPage();
    await tab.goto(`${network.url}/proposals/new?kind=resolution`);
    await tab.getByLabel('Title').fill('Lee takes too long over lunch');
    await page.goto(`${network.url}/members`);
    await lock(page);
    await seesNames(page);
    await page.goBack();
    await seesNames(page);

    await unlock(tab, 'Lee', '1111');
    expect(await tab.getByLabel('Title').inputValue()).toBe('');
    await lock(tab);
    await unlock(tab, 'Kim', '2222');
    expect(await tab.getByLabel('Title').inputValue()).toBe('Lee takes too long over lunch');
  });

  test('clears a second tab that cannot reach the server when somebody else takes over', async () => {
    const page = await openAsKim(await browser.page(PHONE), '/phone');
    await page.waitForFunction(() => localStorage.length > 0);
    const tab = await page.context().newPage();
    await tab.route('**/phone/reader', (route) => route.abort());
    await tab.goto(`${network.url}/my-page`);
    await unlock(page, 'Lee', '1111');
    await sees(tab, 'This phone is locked');
    expect(await tab.locator('body').innerText()).not.toContain('Kim');
  });

  test('leaves the screen after ten minutes, although the page keeps refreshing itself', async () => {
    const page = await openAsKim(await browser.page(PHONE), '/yard');
    await town.passes({ minutes: 6 });
    await Promise.all([page.waitForResponse(`${network.url}/yard`), wake(page)]);
    await town.passes({ minutes: 6 });
    await wake(page);
    await seesNames(page);
    await submit(page, /^Kim/);
    await page.getByLabel('Your PIN').fill('0000');
    await submit(page, 'Unlock');
    await inspect(page, 'wrong-pin');
  });

  test('keeps an offline yard usable until it is locked, and its entries for their author', async () => {
    const page = await openYardAndLoseNetwork();
    await town.passes({ minutes: 5 });
    const isCheck = (request: { url(): string }) => request.url().endsWith('/phone/reader');
    await Promise.all([page.waitForEvent('requestfailed', isCheck), page.goto(`${network.url}/yard/take-in`)]);
    await page.getByLabel('The scale shows').fill('77');
    await page.getByRole('radio', { name: 'glass' }).check();
    for (const list of await page.getByRole('combobox', { name: 'Where from?' }).all())
      await list.selectOption({ index: 1 });
    for (const asked of await page.getByRole('textbox', { name: /Where|called/ }).all()) await asked.fill('The quay');
    await page.getByRole('button', { name: 'Take in 77 kg' }).click();
    await page.getByRole('list', { name: 'Waiting on this phone' }).waitFor();

    await Promise.all([
      page.waitForEvent('dialog'),
      page.waitForRequest(isCheck),
      page.locator('.phone-bar').getByRole('link', { name: 'Kim' }).click(),
    ]);
    await sees(page, 'Unlocking needs a connection.');
    await inspect(page, 'offline');
    expect(await page.locator('body').innerHTML()).not.toMatch(/Kim|77 kg/);
    expect(await copiesOn(page)).toEqual(['locked-alarm-nobody']);

    await page.goto(`${network.url}/yard`);
    await sees(page, 'One tap raises the alarm.');

    network.restore();
    await page.goto(`${network.url}/yard`);
    await unlock(page, 'Lee', '1111');
    await Promise.all([page.waitForResponse(`${network.url}/yard`), page.goto(`${network.url}/yard`)]);
    await page.locator('.yard-app').waitFor();
    expect(await page.getByRole('main').innerText()).not.toContain('77 kg');
    await page.goto(network.url);
    expect(await page.getByRole('link', { name: 'not sent yet' }).count()).toBe(0);
    await lock(page);
    await seesNames(page);
    expect(await rows('/lots?material=glass')).toEqual([]);
    await unlock(page, 'Kim', '2222');
    await page.getByRole('link', { name: 'not sent yet' }).click();
    await town.until('/lots?material=glass', town.zara.token, (body) => (body['rows'] as unknown[]).length === 1);
    const { log } = town.service.service.stores;
    expect(log.readAll(0).findLast(({ type }) => type.includes('lot-registered'))?.metadata.actor).toBe(town.kim.id);
  });

  test('sends an alarm that was waiting when it was locked, as from the locked phone', async () => {
    const page = await openYardAndLoseNetwork();
    await page.goto(`${network.url}/alarm/${town.loom}`);
    await page.locator('button[value=heat]').click();
    await sees(page, 'Nobody has been told yet');
    await lock(page);
    await page.locator('body[data-reader=nobody]').waitFor();
    await sees(page, 'Nobody has been told yet');
    network.restore();
    await sees(page, 'The alarm is raised');
    await inspect(page, 'alarm');
    const [incident, ...more] = await rows('/incidents');
    expect([incident?.['location'], more]).toEqual(['Loom', []]);
    expect(JSON.stringify(await town.reads(town.zara, `/incidents/${incident!['key'] as string}`))).toContain(
      `"lockedPhoneOf":"${town.lee.id}"`,
    );
  });
});
