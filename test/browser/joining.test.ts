// From the printed link to a member who votes, by keyboard alone: with script, and without.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, DESK, inBrowser, PHONE } from '../support/browser.ts';
import { journey } from '../support/journey.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { press, type } from './keyboard.ts';

journey();

/** Opens a link whose code follows the #, as from a letter or a camera. */
const linkOn = async (page: Page, nth = 0): Promise<string> =>
  (await page.locator('a[data-share]').nth(nth).getAttribute('data-share')) ?? '';

inBrowser('founding and joining', (browser) => {
  let here: ServiceHere;
  let invitation = '';
  beforeAll(async () => {
    here = await startTestService();
  });
  afterAll(() => here.close());

  test('the first founder begins, two others agree, and two of them let a member in', async () => {
    const zara = await browser.page(PHONE);
    await zara.goto(here.service.foundingUrl());
    await type(zara.getByLabel('Name of the community'), 'Rivermouth');
    await type(zara.getByLabel('Your name'), 'Zara');
    expect(await barriers(zara)).toEqual([]);
    await press(zara.getByRole('button', { name: 'Start the community' }));
    await zara.getByRole('heading', { name: 'Rivermouth needs two more founders.' }).waitFor();
    expect(await barriers(zara)).toEqual([]);

    // Her page changes by itself as they come.
    const links = [await linkOn(zara), await linkOn(zara, 1)];
    await zara.evaluate('navigator.share = async ({ url }) => void (window.shared = url); undefined');
    const oren = await browser.page(PHONE);
    for (const [nth, name] of ['Oren', 'Iva'].entries()) {
      const founder = nth === 0 ? oren : await browser.page(PHONE, { scripts: false });
      const link = links[nth] ?? '';
      await founder.goto(link);
      // Without script nobody is named, and the code is typed.
      if (nth === 0) await founder.getByRole('heading', { name: 'Zara invites you to Rivermouth.' }).waitFor();
      else await type(founder.getByLabel('Code'), new URL(link).hash.slice(1));
      expect(nth === 0 ? await barriers(founder) : []).toEqual([]);
      await type(founder.getByLabel('Your name'), name);
      await press(founder.getByRole('button', { name: 'Agree and join' }));
      await founder.waitForURL((url) => !url.pathname.startsWith('/join'));
      if (nth > 0) continue;
      // A reload would have lost the stand-in for the share sheet.
      await zara.getByRole('heading', { name: 'Rivermouth needs one more founder.' }).waitFor();
      await press(zara.locator('a[data-share]'));
      expect(await zara.evaluate('window.shared')).toBe(links[1]);
    }

    await zara.getByRole('heading', { name: 'All three founders are in. Rivermouth has begun.' }).waitFor();
    expect(await barriers(zara)).toEqual([]);
    await press(zara.getByRole('link', { name: 'Invite everybody else' }));
    expect(await barriers(zara)).toEqual([]);
    await press(zara.getByRole('button', { name: 'Invite one person' }));
    invitation = await linkOn(zara);
    expect(await barriers(zara)).toEqual([]);

    const mara = await browser.page(PHONE);
    await mara.goto(invitation);
    await type(mara.getByLabel('Your name'), 'Mara');
    await press(mara.getByRole('button', { name: 'Join' }));
    await mara.getByRole('heading', { name: 'Mara, the stewards still have to let you in.' }).waitFor();
    expect(await barriers(mara)).toEqual([]);

    await zara.goto(`${here.url}/members`);
    expect(await barriers(zara)).toEqual([]);
    for (const steward of [zara, oren]) {
      await steward.goto(`${here.url}/members`);
      await press(steward.getByRole('link', { name: 'Let Mara in' }));
      await press(steward.getByRole('button', { name: 'Let Mara in' }));
    }
    await oren.getByRole('heading', { name: '4 people decide together.' }).waitFor();
    await mara.reload();
    await mara.getByRole('heading', { name: 'Mara, you are a member.' }).waitFor();

    await mara.goto(`${here.url}/my-page/notices`);
    expect(await barriers(mara)).toEqual([]);
    await mara.goto(`${here.url}/my-page/next-device`);
    expect(await barriers(mara)).toEqual([]);
    const desk = await browser.page(DESK);
    await desk.goto((await mara.locator('.address').textContent()) ?? '');
    await press(desk.getByRole('button', { name: 'Sign in' }));
    await desk.waitForURL(`${here.url}/`);
    await desk.goto(`${here.url}/my-page`);
    expect(await barriers(desk)).toEqual([]);
  });

  test('the pages for a used invitation and for signing in are accessible too', async () => {
    const late = await browser.page(PHONE);
    await late.goto(invitation);
    await late.getByRole('heading', { name: 'This invitation is no longer valid' }).waitFor();
    expect(await barriers(late)).toEqual([]);
    await late.goto(`${here.url}/sign-in`);
    expect(await barriers(late)).toEqual([]);
  });
});
