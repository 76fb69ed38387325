// Trustees make their keys in the browser, keep them as files, and release them after the close.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { newPrivateKey, publicKeyOf, sealBallot } from '#governance/voting/sealing.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';

inBrowser('trustees', (browser) => {
  let town: TestTown;
  let proposal: string;

  beforeAll(async () => {
    town = await openTown();
    const draft = { title: 'A ferry', prose: 'Daily.', privacy: 'sealed', measure: { kind: 'resolution' } };
    proposal = `/proposals/${(await town.oren.posts('/proposals', draft)).body.id}`;
    await town.oren.posts(`${proposal}/submission`);
    await town.zara.posts(`${proposal}/admission`);
  });
  afterAll(() => town.close());

  async function release(page: Page, privateKey: string) {
    await page
      .getByLabel('Your key file')
      .setInputFiles({ name: 'my.key', mimeType: 'text/plain', buffer: Buffer.from(privateKey) });
    await page.getByRole('button', { name: 'Release my key' }).click();
  }

  test('a key stays with its trustee until the close, and then opens the ballots', async () => {
    const { zara, oren, iva } = town;
    const page = await signIn(await browser.page(PHONE), town.service, iva.id);
    const sent: string[] = [];
    page.on('request', (request) => sent.push(request.postData() ?? ''));
    await page.goto(zara.url + proposal);
    await page.locator('main .more > summary').click();
    await page.getByRole('link', { name: 'Become a trustee' }).click();
    expect(await page.getByRole('button', { name: 'Offer my key' }).isDisabled()).toBe(true);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('link', { name: 'Save my key file' }).click(),
    ]);
    await page.getByLabel('I have saved the file').check();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Offer my key' }).click();
    await page.getByText('Keys offered by Iva.').waitFor();

    // Named and written as the command line does it.
    const file = readFileSync(await download.path(), 'utf8');
    expect(file).toMatch(/^[\w-]{43}\n$/);
    const hers = file.trim();
    const zaras = newPrivateKey();
    const orens = newPrivateKey();
    expect(download.suggestedFilename()).toBe(`${publicKeyOf(hers)}.key`);
    expect(sent.join()).not.toContain(hers);

    await zara.posts(`${proposal}/trustee-keys`, { key: publicKeyOf(zaras) });
    await oren.posts(`${proposal}/trustee-keys`, { key: publicKeyOf(orens) });
    await zara.posts(`${proposal}/freeze`, { trusteeKeys: [hers, zaras, orens].map(publicKeyOf) });
    const { vote, sealing } = (await zara.reads(`${proposal}/sealing`, await town.passes({ days: 3 }))).body;
    for (const voter of [zara, oren, iva])
      await voter.puts(`${proposal}/ballot`, { choice: await sealBallot(sealing, { vote, voter: voter.id }, 'yes') });
    await town.passes({ days: 7 });

    await page.goto(zara.url + proposal);
    await page.getByRole('link', { name: 'Release your key' }).click();
    await release(page, zaras);
    await page.getByText('This is not your key for this vote, so nothing was sent.').waitFor();
    expect(sent.join()).not.toContain(zaras);
    expect(await barriers(page)).toEqual([]);
    await release(page, file);
    await page.getByText('Key released').waitFor();
    await zara.posts(`${proposal}/trustee-keys/release`, { privateKey: zaras });
    const { body } = await zara.reads(proposal, await town.passes({ minutes: 1 }));
    expect(body.certificate).toMatchObject({ yes: 3, no: 0 });
  });
});
