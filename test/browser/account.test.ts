// Joining a community with the account that one has with the town, on a phone: by an invitation, then out, and in again by keyboard alone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE } from '../support/browser.ts';
import { testIssuer, type TestIssuer } from '../support/openid-issuer.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { submit } from './founders.ts';
import { done } from '../support/requests.ts';

interface Invitation {
  readonly invitation: string;
  readonly code: string;
}

inBrowser('an external account', (browser) => {
  let issuer: TestIssuer;
  let here: ServiceHere;
  let invited: Invitation;

  beforeAll(async () => {
    issuer = await testIssuer();
    here = await startTestService({ argv: issuer.argv });
    const does = async (who: string, path: string, body?: object): Promise<Record<string, unknown>> =>
      (await done(here.url, 'POST', path, { token: await issuer.token(who), body })).body;
    const founding = {
      name: 'Rivermouth',
      timeZone: 'Europe/Lisbon',
      language: 'en',
      charterText: 'What we reclaim is ours.',
      founderName: 'Zara',
      founders: 3,
      code: here.service.foundingCode(),
    };
    const { invitations } = await does('zara', '/community', founding);
    const [oren, iva] = invitations as [Invitation, Invitation];
    await does('oren', `/invitations/${oren.invitation}/acceptance`, { code: oren.code, name: 'Oren' });
    await does('iva', `/invitations/${iva.invitation}/acceptance`, { code: iva.code, name: 'Iva' });
    for (const founder of ['zara', 'oren', 'iva']) await does(founder, '/charter/acceptance');
    invited = (await does('zara', '/invitations', {})) as unknown as Invitation;
  });
  afterAll(async () => {
    await here.close();
    await issuer.close();
  });

  test('founds a community only after the printed link', async () => {
    const own = await testIssuer();
    const empty = await startTestService({ argv: own.argv });
    try {
      const zara = await browser.page(PHONE);
      await zara.goto(empty.service.foundingUrl());
      await zara.getByRole('main').getByRole('link', { name: 'Sign in with Rivermouth ID' }).click();
      await zara.getByLabel('Account').fill('zara');
      await zara.getByRole('button', { name: 'Agree' }).click();
      await zara.getByLabel('Name of the community').fill('Ebbing');
      await zara.getByLabel('Your name').fill('Zara');
      await submit(zara, 'Start the community');
      expect(empty.service.isFounded).toBe(true);
      await zara.close();
    } finally {
      await empty.close();
      await own.close();
    }
  });

  test('is enough to accept an invitation and to sign in again', async () => {
    const mara = await browser.page(PHONE);
    await mara.goto(`${here.url}/join/${invited.invitation}#${invited.code}`);
    await mara.getByRole('heading', { name: 'Zara invites you to Rivermouth.' }).waitFor();
    expect(await barriers(mara)).toEqual([]);
    await mara.getByRole('main').getByRole('link', { name: 'Sign in with Rivermouth ID' }).click();
    await mara.getByLabel('Account').fill('mara');
    await mara.getByRole('button', { name: 'Agree' }).click();

    // The code of the invitation has not got lost on the way.
    await mara.getByRole('heading', { name: 'Zara invites you to Rivermouth.' }).waitFor();
    await mara.getByLabel('Your name').fill('Mara');
    expect(await mara.getByLabel('Code').isVisible()).toBe(false);
    await mara.getByRole('button', { name: 'Join' }).click();
    await mara.getByRole('heading', { name: 'Mara, the stewards still have to let you in.' }).waitFor();

    await mara.getByRole('button', { name: 'Sign out' }).click();
    await mara.getByRole('heading', { name: 'You are signed out here' }).waitFor();
    expect(await barriers(mara)).toEqual([]);

    await mara.goto(`${here.url}/my-page`);
    await mara.getByRole('heading', { name: 'Sign in', exact: true }).waitFor();
    expect(await barriers(mara)).toEqual([]);
    await mara.getByRole('link', { name: 'Sign in with Rivermouth ID' }).press('Enter');
    await mara.getByLabel('Account').pressSequentially('mara');
    await mara.keyboard.press('Enter');
    await mara.getByRole('heading', { name: 'Mara, the stewards still have to let you in.' }).waitFor();
  });

  test('does not make its owner a member, and the page says so', async () => {
    const stranger = await browser.page(PHONE, { scripts: false });
    await stranger.goto(`${here.url}/sign-in`);
    await stranger.getByRole('link', { name: 'Sign in with Rivermouth ID' }).click();
    await stranger.getByLabel('Account').fill('mallory');
    await stranger.getByRole('button', { name: 'Agree' }).click();
    await stranger.getByRole('heading', { name: 'You are not in Rivermouth yet.' }).waitFor();
    await stranger.getByRole('link', { name: 'Use another account' }).click();
    await stranger.getByLabel('Account').waitFor();
  });
});
