// In a community of three, a buyer without an account disputes a weight and takes away a file that can be checked.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, inBrowser, PHONE } from '../support/browser.ts';
import { takeCaseFile, verifyCaseFile } from '../support/case-file.ts';
import { withPosition } from '../support/photo.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { admit, follow, found, home, sees, submit, takeIn, turnTo, unfold } from './founders.ts';
import { inspect } from './shared-phone.ts';

const TICKET = { name: 'ticket.txt', mimeType: 'text/plain', buffer: Buffer.from('Glass, net 180 kg') };

inBrowser('a disputed weight', (browser) => {
  const directory = temporaryDirectory();
  let here: ServiceHere;
  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= here.close());

  beforeAll(async () => {
    here = await startTestService();
  });
  afterAll(async () => {
    await stop();
    directory.remove();
  });

  /** Downloads a file from the page that offers it, and opens it as a mediator would. */
  async function readOffline(page: Page, link: string): Promise<Page> {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('link', { name: link }).click(),
    ]);
    const path = join(directory.path, download.suggestedFilename());
    await download.saveAs(path);
    const mediator = await browser.page(PHONE);
    await mediator.goto(pathToFileURL(path).href);
    return mediator;
  }

  test('reaches a ruling that a mediator can read with its photo, and verify with the service stopped', async () => {
    const [zara, oren, iva] = await found(browser, here);
    await follow(zara, 'Take in a load');
    await takeIn(zara, 'Glass', 200);
    await turnTo(zara, 'Materials');
    await follow(zara, /200 kg of glass/);
    await follow(zara, 'Sell or give away');
    await zara.getByLabel('Who gets it?').selectOption(':new');
    await zara.locator('[name=newParty]').fill('Bottle Works');
    await submit(zara, 'Record the sale or gift');
    await zara.getByText('Invite the buyer').click();
    await submit(zara, 'Invite Bottle Works');

    const buyer = await browser.page(PHONE);
    await buyer.goto((await zara.locator('a[data-share]').first().getAttribute('data-share')) ?? '');
    await buyer.getByLabel('Your name').fill('Bo');
    await submit(buyer, /./);
    await home(buyer);
    await follow(buyer, 'Check the handover');
    await follow(buyer, 'Dispute this handover');
    await sees(buyer, 'one judge will be drawn at random');
    await buyer.getByLabel('What is wrong').fill('Our weighbridge shows 180 kg.');
    await buyer.getByLabel('A photo or document').setInputFiles(TICKET);
    await submit(buyer, 'Open the dispute');

    await home(zara);
    await follow(zara, 'Give your side');
    await zara.getByLabel('Your statement').fill('I may have weighed the crate too.');
    const buffer = withPosition(
      await zara.screenshot({ type: 'jpeg', scale: 'css', clip: { x: 0, y: 0, width: 300, height: 200 } }),
    );
    await zara.getByLabel('A photo or document').setInputFiles({ name: 'crate.jpg', mimeType: 'image/jpeg', buffer });
    await submit(zara, 'Send my statement');

    const judge = (await zara.getByText('Oren has not given an opinion').isVisible()) ? oren : iva;
    await home(judge);
    await follow(judge, 'Judge the dispute');
    expect(await barriers(judge)).toEqual([]);
    await judge.getByRole('radio', { name: 'Uphold it' }).check();
    await judge.getByLabel('Your reasons').fill('The crate weighs 20 kg.');
    await submit(judge, 'Give my opinion');

    await follow(zara, 'See the handover');
    await follow(zara, 'See the lot');
    await unfold(zara);
    await follow(zara, 'Take it to a mediator');
    const ofLot = await readOffline(zara, 'Download the case file');
    await ofLot.getByText(/Dispute: A handover of 200 kg of glass .* The complaint was upheld/).waitFor();

    await home(buyer);
    await follow(buyer, 'the complaint was upheld');
    await sees(buyer, 'The crate weighs 20 kg.');
    await buyer.locator('.headline summary').click();
    await follow(buyer, 'Take it to a mediator');
    const named = await readOffline(buyer, 'Download with names, statements and evidence');
    const size = (image: HTMLImageElement) => image.decode().then(() => [image.naturalWidth, image.naturalHeight]);
    expect(await named.getByRole('img').evaluate(size)).toEqual([200, 300]);
    const [ticket] = await Promise.all([
      named.waitForEvent('download'),
      named.getByRole('link', { name: 'Save' }).click(),
    ]);
    expect(readFileSync(await ticket.path())).toEqual(TICKET.buffer);
    const file = await takeCaseFile(buyer, directory.path);
    // Open pages would report the lost connection as an error.
    await Promise.all([zara, oren, iva, buyer].map((page) => page.close()));
    await stop();
    expect(await verifyCaseFile({ ...file, path: fileURLToPath(named.url()) })).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('The photo is the copy that the service signed.'),
    });
    expect(await verifyCaseFile(file)).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/The file is genuine\.[^]*upheld/),
    });
  });
});

inBrowser('a steward’s sale', (browser) => {
  let here: ServiceHere;
  beforeAll(async () => {
    here = await startTestService();
  });
  afterAll(() => here.close());

  test('is disputed by a member, and the judges include the one member who is left', async () => {
    const [zara, oren] = await found(browser, here);
    const mara = await admit(browser, zara, 'Mara');
    const noa = await admit(browser, zara, 'Noa');
    await home(zara);
    await follow(zara, 'Take in a load');
    await takeIn(zara, 'Copper', 200);
    await turnTo(zara, 'Materials');
    await follow(zara, /200 kg of copper/);
    await follow(zara, 'Sell or give away');
    await zara.getByLabel('Who gets it?').selectOption(':new');
    await zara.locator('[name=newParty]').fill('Alder Metals');
    await submit(zara, 'Record the sale or gift');

    await mara.goto(zara.url());
    await inspect(mara, 'dispute-sale');
    await follow(mara, 'Dispute this handover');
    await sees(mara, 'All members can read it, and so can Alder Metals.');
    await inspect(mara, 'dispute-form');
    await mara.getByLabel('What is wrong').fill('Only 120 kg went on the truck.');
    await submit(mara, 'Open the dispute');

    await home(zara);
    await follow(zara, 'Give your side');
    await zara.getByLabel('Your statement').fill('I guessed the weight.');
    await submit(zara, 'Send my statement');

    for (const judge of [noa, oren]) {
      await home(judge);
      await follow(judge, 'Judge the dispute');
      await inspect(judge, 'dispute-judging');
      await judge.getByRole('radio', { name: 'Uphold it' }).check();
      await judge.getByLabel('Your reasons').fill('The rest is still in the shed.');
      await submit(judge, 'Give my opinion');
    }
    await sees(oren, 'the complaint was upheld');
    await inspect(oren, 'dispute-upheld');
    await follow(oren, 'Correct the amount');
    await sees(oren, 'where is the rest?');
    await inspect(oren, 'dispute-correction');
    await follow(noa, 'See the rules for copper at that moment');
    await sees(noa, 'No protocol restricts it');
  });
});
