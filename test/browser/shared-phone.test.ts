// What a real browser keeps of the person who used a shared phone last.
import { afterAll, beforeAll, beforeEach, expect, test } from '@jest/globals';
import type { Page, Request } from 'playwright-core';
import { inBrowser, PHONE, signIn, wake } from '../support/browser.ts';
import { signInUrl } from '../support/plain-browser.ts';
import { SharedBrowser } from '../support/shared-phone.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { until } from '../support/until.ts';
import { weakNetwork, type WeakNetwork } from '../support/weak-network.ts';
import { sees, submit } from './founders.ts';
import { choosePin, inspect, lock, seesNames, unlock } from './shared-phone.ts';

const CUT = { expects: /net::ERR_/ };

const isYardRefresh = (request: Request) => request.resourceType() === 'fetch' && /\/yard(\?|$)/.test(request.url());
const copiesOn = (page: Page) => page.evaluate<string[]>('caches.keys()');

async function takeIn(page: Page, amount: number, material: string): Promise<void> {
  await page.getByLabel('The scale shows').fill(String(amount));
  await page.getByRole('radio', { name: material }).check();
  for (const list of await page.getByRole('combobox', { name: 'Where from?' }).all())
    await list.selectOption({ index: 1 });
  for (const asked of await page.getByRole('textbox', { name: /Where|called/ }).all()) await asked.fill('The quay');
  for (const heaps of await page.getByLabel('Which heap?').all()) await heaps.selectOption({ index: 1 });
  await page.getByRole('button', { name: `Take in ${amount} kg` }).click();
}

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

  async function openYardUntilItIsCopied(errors = CUT): Promise<Page> {
    const page = await openAsKim(await browser.page(PHONE, errors), '/yard');
    await page.evaluate(`(async () => {
      const isReady = async () =>
        (await Promise.all(['/yard', '/alarm', '/locked-alarm'].map((path) => caches.match(path, { ignoreVary: true })))).every(Boolean) &&
        (await navigator.serviceWorker.getRegistrations()).filter(({ active }) => active).length === 2;
      while (!(await isReady())) await new Promise((again) => setTimeout(again, 50));
    })()`);
    page.on('dialog', (question) => void question.accept());
    return page;
  }

  async function openYardAndLoseNetwork(): Promise<Page> {
    const page = await openYardUntilItIsCopied();
    network.cut();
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
    await Promise.all([page.waitForResponse(`${network.url}/yard`), wake(page, 'visibilitychange')]);
    await town.passes({ minutes: 6 });
    await wake(page, 'visibilitychange');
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
    await takeIn(page, 77, 'glass');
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

  test('leads from its locked yard to the alarm while a proxy says that the service is down', async () => {
    const page = await openYardUntilItIsCopied({ expects: /status of 503/ });
    network.answerWithErrorPage();
    await Promise.all([page.waitForResponse(`${network.url}/phone/reader`), lock(page)]);
    await sees(page, 'This phone is locked');
    await until(async () => (await copiesOn(page)).length === 1, 'the lock to delete Kim’s copies');
    await page.goto(`${network.url}/yard`);
    expect(page.url()).toBe(`${network.url}/alarm`);
    await sees(page, 'One tap raises the alarm.');
  });

  test('keeps the font with the offline yard, also for letters that it has not shown yet', async () => {
    const page = await openYardAndLoseNetwork();
    await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
    await Promise.all([page.waitForEvent('requestfailed'), page.goto(`${network.url}/yard`)]);
    const loading = `document.fonts.load('1em "Atkinson Hyperlegible Next"', 'Łucja').then((faces) => faces.length)`;
    expect(await page.evaluate(loading)).toBe(2);
  });

  test('lets a keeper enter or drop each entry of somebody who has left, and counts none twice', async () => {
    const mo = await town.member('Mo', ['keeper']);
    const steel = await town.material('Steel');
    const page = await browser.page(PHONE, CUT);
    page.on('dialog', (question) => void question.accept());
    const openYardAs = async (pins: Record<string, string>) => {
      const [name = '', value = ''] = (await SharedBrowser.of(town.service, pins)).cookie.split('=');
      await page.context().addCookies([{ name, value, url: network.url, httpOnly: true }]);
      await Promise.all([
        page.waitForResponse((answer) => isYardRefresh(answer.request())),
        page.goto(`${network.url}/yard`),
      ]);
    };
    await openYardAs({ [town.lee.id]: '1111', [mo.id]: '3333' });
    network.cutAfterNextCommand();
    for (const amount of [10, 77, 5]) {
      await page.getByRole('link', { name: 'Take in' }).click();
      await takeIn(page, amount, 'Steel');
      await sees(page, 'No answer yet');
    }
    const weighedAt = Date.parse(town.in({}));
    await town.passes({ days: 3 });
    await town.does(mo, 'POST /membership/resignation');
    await town.passes({});
    network.restore();

    await openYardAs({ [town.kim.id]: '2222', [town.lee.id]: '1111' });
    await sees(page, 'Mo is no longer an active member, and left 3 entries unsent.');
    await inspect(page, 'left-behind');
    const entry = (amount: number) => page.getByRole('listitem').filter({ hasText: `${amount} kg of steel` });
    await entry(77).getByText('Waiting for an earlier entry').waitFor();
    await entry(5).getByRole('button', { name: 'Drop this entry' }).click();
    await entry(5).waitFor({ state: 'detached' });
    for (const amount of [10, 77]) {
      await entry(amount).getByRole('button', { name: 'Enter it' }).click();
      await page.getByRole('list', { name: 'Recorded' }).getByText(`${amount} kg`).waitFor();
    }
    expect(await rows(`/lots?material=${steel}`)).toMatchObject([{ amount: '87' }]);
    const loads = (await rows(`/movements?material=${steel}`)).filter(({ kind }) => kind === 'intake');
    const late = loads.find(({ amount }) => amount === '77');
    expect([loads.length, late?.['by']]).toEqual([2, town.lee.id]);
    expect(Math.abs(Date.parse(String(late?.['at'])) - weighedAt)).toBeLessThan(3_600_000);
  });

  test('leaves the yard’s store alone while its page is hidden or left', async () => {
    const page = await openAsKim(await browser.page(PHONE), '/yard');
    await page.locator('.yard-app').waitFor();
    await page.waitForLoadState('networkidle');
    const calls = await page.evaluate(`(async () => {
      const calls = [];
      for (const name of ['transaction', 'close']) {
        const real = IDBDatabase.prototype[name];
        IDBDatabase.prototype[name] = function (...how) { calls.push(name); return real.apply(this, how); };
      }
      Object.defineProperty(document, 'hidden', { value: true, configurable: true });
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
      await navigator.storage.persisted();
      await navigator.storage.persisted();
      dispatchEvent(new Event('pagehide'));
      dispatchEvent(new Event('online'));
      await new Promise((nothingHappened) => setTimeout(nothingHappened, 300));
      return calls;
    })()`);
    expect(calls).toEqual(['close']);
    await Promise.all([page.waitForRequest(isYardRefresh), page.evaluate('dispatchEvent(new Event("pageshow"))')]);
  });

  test('says so when another tab blocks the yard’s store, and saves the load once afterwards', async () => {
    const tin = await town.material('Tin');
    const page = await browser.page(PHONE, { shortWaits: true });
    await openAsKim(page, '/yard/take-in');
    await page.locator('.yard-app').waitFor();
    const tab = await page.context().newPage();
    await tab.goto(`${network.url}/tares`);
    await tab.evaluate(`new Promise((blocked) => {
      indexedDB.open('yard').onsuccess = ({ target }) => {
        const store = target.result.transaction('entries', 'readwrite').objectStore('entries');
        const keepBusy = () => (store.count().onsuccess = () => (blocked(), keepBusy()));
        keepBusy();
      };
    })`);
    const warning = page.waitForEvent('dialog').then((dialog) => dialog.accept().then(() => dialog.message()));
    await takeIn(page, 12, 'Tin');
    expect(await warning).toContain('The entry is not saved');
    await tab.close();
    await page.getByRole('button', { name: 'Take in 12 kg' }).click();
    await page.getByRole('list', { name: 'Recorded' }).waitFor();
    expect(await rows(`/lots?material=${tin}`)).toMatchObject([{ amount: '12' }]);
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
