// Members keep their phones for years: the oldest browsers, scripts that fail, and very large text.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { newPrivateKey, publicKeyOf, sealBallot } from '#governance/voting/sealing.ts';
import { DESK, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { holdUp } from '../support/camera.ts';
import { makeOld } from '../support/oldest-browsers/old-phone.ts';
import { faultsInLayout } from '../support/page-faults.ts';
import { openTown, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import type { TestTown } from '../support/town.ts';

const follow = (page: Page, name: string) => page.getByRole('main').getByRole('link', { name }).first().click();
const press = (page: Page, name: string) => page.getByRole('button', { name }).click();

/** Collects the body of every command that the page sends from now on. */
function postsOf(page: Page): string[] {
  const posts: string[] = [];
  page.on('request', (request) => request.method() === 'POST' && posts.push(request.postData() ?? ''));
  return posts;
}

inBrowser('an old phone in the yard', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  async function open(path: string, page: Page): Promise<Page> {
    await signIn(await makeOld(page), town.service, town.kim.id);
    await page.goto(town.service.url + path);
    return page;
  }

  async function alarmsOn(page: Page): Promise<number> {
    await page.waitForURL(/\/incidents\/./);
    return (await town.reads<{ alarms: unknown[] }>(town.kim, new URL(page.url()).pathname)).alarms.length;
  }

  async function takeIn(page: Page, amount: string, material: string): Promise<void> {
    await page.getByLabel('The scale shows').fill(amount);
    await page.getByRole('radio', { name: material }).check();
    for (const list of await page.getByRole('combobox', { name: 'Where from?' }).all())
      await list.selectOption({ index: 1 });
    for (const asked of await page.getByRole('textbox', { name: /^Where/ }).all()) await asked.fill('Old harbour');
    await page.getByRole('button', { name: /^Take in/ }).click();
  }

  test('lacks what newer browsers have', async () => {
    const page = await open('/dashboard', await browser.page(PHONE));
    const features = `[AbortSignal.timeout, [].at, [].toReversed, Object.hasOwn, HTMLFormElement.prototype.requestSubmit]`;
    expect(await page.evaluate(`${features}.filter(Boolean).length`)).toBe(0);
    expect(await page.evaluate(`getComputedStyle(document.querySelector('.period-dashboard')).containerType`)).toBe(
      'normal',
    );
  });

  test('reaches the alarm from the yard, waits while it is offline, and then raises it', async () => {
    const page = await open('/yard', await browser.page(PHONE, { expects: /net::ERR_INTERNET_DISCONNECTED/ }));
    // A service worker whose script is still on its way when the network goes would log an error.
    const hasWorker = () => page.evaluate('navigator.serviceWorker.ready.then(() => undefined)');
    await hasWorker();
    await page.getByRole('link', { name: 'Alarm' }).click();
    await page.waitForURL(/\/alarm$/);
    await hasWorker();
    await page.context().setOffline(true);
    await press(page, 'Somebody is hurt');
    await page.getByRole('heading', { name: 'Nobody has been told yet' }).waitFor();
    await page.context().setOffline(false);
    expect(await alarmsOn(page)).toBe(1);
  });

  test('has the link to the alarm on every screen of the yard, if it is new enough to hide the header', async () => {
    const page = await signIn(await browser.page(PHONE), town.service, town.kim.id);
    for (const path of ['/yard', '/yard/take-in', '/yard/hand-over']) {
      await page.goto(town.service.url + path);
      expect(await page.getByRole('link', { name: 'Alarm' }).getAttribute('href')).toBe('/alarm');
    }
  });

  test('posts the alarm as a plain form, once, when its script fails', async () => {
    const page = await open(`/alarm/${town.loom}`, await browser.page(PHONE, { expects: /sent as a plain form/ }));
    await page.evaluate('delete window.AbortController');
    const posts = postsOf(page);
    await press(page, 'Leak or gas');
    await page.getByRole('heading', { name: 'Leak or gas at Loom' }).waitFor();
    expect(await alarmsOn(page)).toBe(1);
    expect(posts).toEqual([expect.stringContaining('kind=leak')]);
    expect(await page.evaluate('Object.keys(localStorage).filter((key) => key.startsWith("alarm:"))')).toEqual([]);
  });

  test('drops an alarm that it has failed to send for days, and sends a recent one', async () => {
    const page = await open('/', await browser.page(PHONE));
    const reader = await page.locator('body').getAttribute('data-reader');
    for (const [kind, hours] of [
      ['break-in', 72],
      ['heat', 1],
    ] as const) {
      const tappedAt = new Date(Date.now() - hours * 3_600_000).toISOString();
      const alarm = JSON.stringify({ key: `kept-${kind}`, reader, body: { kind, tappedAt } });
      await page.evaluate(`localStorage.setItem('alarm:kept-${kind}', ${JSON.stringify(alarm)})`);
    }
    const posts = postsOf(page);
    await Promise.all([page.waitForResponse('**/incidents'), page.reload()]);
    expect(posts).toEqual([expect.stringContaining('"heat"')]);
    expect(await page.evaluate("localStorage.getItem('alarm:kept-break-in')")).toBeNull();
  });

  test('takes in, lists the entry, and scans a label', async () => {
    const lot = await town.lot(await town.material('Slate'), 75);
    const page = await open('/yard', await browser.page(PHONE));
    await follow(page, 'Take in');
    await page.getByLabel('Empty weight').waitFor({ state: 'hidden' });
    await page.getByLabel('What is it in?').selectOption('other');
    await page.getByLabel('Empty weight').waitFor();
    await page.getByLabel('What is it in?').selectOption('');
    await takeIn(page, '1 250', 'Slate');
    await page.getByRole('list', { name: 'Recorded' }).getByText('1,250 kg of slate').waitFor();
    const label = await page.request.get(`${town.service.url}/lots/${lot}`, { headers: { accept: 'text/html' } });
    await holdUp(page, await label.text());
    await follow(page, 'Scan');
    await page.getByLabel('To whom?').selectOption('Mara');
    await page.getByLabel('Will they own it?').selectOption('no');
    await press(page, 'Hand over 75 kg');
    await page.getByRole('list', { name: 'Recorded' }).getByText('to Mara').waitFor();
  });

  test('takes in with the plain form when a screen of the yard fails', async () => {
    const material = await town.material('Cork');
    await town.lot(material, 5);
    const page = await open('/yard', await browser.page(PHONE, { expects: /goes on without its app/ }));
    await page.evaluate('navigator.serviceWorker.ready.then(() => undefined)');
    await page.evaluate('delete Object.values');
    await follow(page, 'Take in');
    await page.waitForURL(/take-in#plain/);
    await takeIn(page, '40', 'Cork');
    await page.waitForURL((url) => url.hash === '');
    const { rows } = await town.reads<{ rows: { amount: string }[] }>(town.kim, `/lots?material=${material}`);
    expect(rows.map(({ amount }) => amount)).toContain('40');
  });

  test.each([PHONE, DESK])('shows the dashboard whole at $width pixels', async (viewport) => {
    await town.lot(await town.material(`Window glass ${viewport.width}`), 123_456);
    expect(await faultsInLayout(await open('/dashboard', await browser.page(viewport)))).toEqual([]);
  });

  test('prints the sheet of labels, or one label, with a button', async () => {
    const lot = await town.lot(await town.material('Brass'), 3);
    const page = await open('/', await browser.page(PHONE));
    for (const path of ['/labels', `/lots/${lot}`]) {
      await page.goto(town.service.url + path);
      await page.evaluate('void (window.print = () => (document.title = "printed"))');
      await press(page, 'Print');
      expect(await page.title()).toBe('printed');
    }
  });
});

inBrowser('an old phone in a sealed vote', (browser) => {
  let town: TestTown;
  beforeAll(async () => {
    town = await openTown();
  });
  afterAll(() => town.close());

  async function admitSealed(): Promise<string> {
    const draft = { title: 'A ferry', prose: 'Daily.', privacy: 'sealed', measure: { kind: 'resolution' } };
    const proposal = `/proposals/${(await town.oren.posts('/proposals', draft)).body.id}`;
    await town.oren.posts(`${proposal}/submission`);
    await town.zara.posts(`${proposal}/admission`);
    return proposal;
  }

  async function openVote(
    proposal: string,
    keys: readonly (readonly [TestTown['zara'], string])[],
    more: string[] = [],
  ) {
    for (const [trustee, key] of keys) await trustee.posts(`${proposal}/trustee-keys`, { key: publicKeyOf(key) });
    const trusteeKeys = [...more, ...keys.map(([, key]) => key)].map(publicKeyOf);
    await town.zara.posts(`${proposal}/freeze`, { trusteeKeys });
    return (await town.zara.reads(`${proposal}/sealing`, await town.passes({ days: 3 }))).body;
  }

  async function openSealed(): Promise<string> {
    const proposal = await admitSealed();
    await openVote(
      proposal,
      [town.zara, town.oren, town.iva].map((trustee) => [trustee, newPrivateKey()] as const),
    );
    return proposal;
  }

  async function voteYes(page: Page): Promise<void> {
    await page.getByRole('radio', { name: 'Yes' }).check();
    await page.locator('#ballot button').click();
  }

  test('makes a trustee’s key, seals a ballot and releases the key, and the ballot is counted', async () => {
    const { zara, oren, iva } = town;
    const proposal = await admitSealed();
    const page = await signIn(await makeOld(await browser.page(PHONE)), town.service, iva.id);
    await page.goto(zara.url + proposal);
    await page.locator('main .more > summary').click();
    await follow(page, 'Become a trustee');
    const [download] = await Promise.all([page.waitForEvent('download'), follow(page, 'Save my key file')]);
    await page.getByLabel('I have saved the file').check();
    await press(page, 'Offer my key');
    await page.getByText('Keys offered by Iva.').waitFor();
    const hers = readFileSync(await download.path(), 'utf8').trim();
    const zaras = newPrivateKey();
    const { vote, sealing } = await openVote(
      proposal,
      [
        [zara, zaras],
        [oren, newPrivateKey()],
      ],
      [hers],
    );

    await page.goto(zara.url + proposal);
    const posts = postsOf(page);
    await voteYes(page);
    await page.waitForURL(/receipt$/);
    expect(posts.map((body) => new URLSearchParams(body).getAll('choice'))).toEqual([
      [expect.stringMatching(/^sealed\./)],
    ]);
    for (const voter of [zara, oren])
      await voter.puts(`${proposal}/ballot`, { choice: await sealBallot(sealing, { vote, voter: voter.id }, 'no') });
    await town.passes({ days: 7 });

    await page.goto(zara.url + proposal);
    await follow(page, 'Release your key');
    await page.getByLabel('Your key file').setInputFiles(await download.path());
    await press(page, 'Release my key');
    await page.getByText('Key released').waitFor();
    await zara.posts(`${proposal}/trustee-keys/release`, { privateKey: zaras });
    const { body } = await zara.reads(proposal, await town.passes({ minutes: 1 }));
    expect(body.certificate).toMatchObject({ yes: 1, no: 2 });
  });

  describe('sends nothing, and says why,', () => {
    async function openWithout(script: string, path: string): Promise<[Page, string[]]> {
      const page = await makeOld(await browser.page(PHONE, { expects: /net::ERR_FAILED/ }));
      await page.route(`**/${script}.island.js`, (route) => route.abort());
      await signIn(page, town.service, town.iva.id);
      await page.goto(town.zara.url + path);
      return [page, postsOf(page)];
    }

    test('when the ballot’s script does not load', async () => {
      const [page, posts] = await openWithout('ballot', await openSealed());
      await page.getByRole('radio', { name: 'Yes' }).check();
      await page.keyboard.press('Enter');
      await page.getByText('Nothing is sent until your browser has encrypted this ballot').waitFor();
      expect([await page.locator('#ballot button').isDisabled(), posts]).toEqual([true, []]);
    });

    test('when the ballot cannot be sealed', async () => {
      const [page, posts] = await openWithout('x25519', await openSealed());
      await voteYes(page);
      await page.getByText('Nothing is sent until your browser has encrypted this ballot').waitFor();
      expect(posts).toEqual([]);
    });

    test('when a trustee’s key cannot be made', async () => {
      const [page] = await openWithout('x25519', await admitSealed());
      await page.locator('main .more > summary').click();
      await Promise.all([
        page.waitForEvent('requestfailed', (one) => one.url().includes('x25519')),
        follow(page, 'Become a trustee'),
      ]);
      await page.getByText('Nothing is sent until your browser has checked the key').waitFor();
      expect(await page.getByRole('button', { name: 'Offer my key' }).count()).toBe(0);
    });
  });

  test('is alone in loading the script for X25519', async () => {
    const proposal = await openSealed();
    const page = await signIn(await browser.page(PHONE), town.service, town.iva.id);
    const loaded: string[] = [];
    page.on('request', (request) => loaded.push(request.url()));
    await page.goto(town.zara.url + proposal);
    await voteYes(page);
    await page.waitForURL(/receipt$/);
    expect(loaded.filter((url) => url.includes('x25519'))).toEqual([]);
  });
});
