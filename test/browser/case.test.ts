// In a community of three, a buyer without an account disputes a weight and takes away a file that can be checked.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE } from '../support/browser.ts';
import { takeCaseFile, verifyCaseFile } from '../support/case-file.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { follow, found, home, sees, submit, takeIn, turnTo } from './founders.ts';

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

  test('reaches a ruling, and the buyer’s file verifies with the service stopped', async () => {
    const [zara, oren, iva] = await found(browser, here);
    await follow(zara, 'Take in a load');
    await takeIn(zara, 'Glass', 200);
    await turnTo(zara, 'Materials');
    await follow(zara, /200 kg of glass/);
    await follow(zara, 'Sell or give away');
    await zara.getByLabel('Who gets it?').selectOption(':new');
    await zara.locator('[name=newParty]').fill('Bottle Works');
    await submit(zara, 'Record the sale or gift');
    await submit(zara, 'Invite Bottle Works');

    const buyer = await browser.page(PHONE);
    await buyer.goto((await zara.locator('a[data-share]').first().getAttribute('data-share')) ?? '');
    await buyer.getByLabel('Your name').fill('Bo');
    await submit(buyer, /./);
    await home(buyer);
    await follow(buyer, 'Check the handover');
    await follow(buyer, 'Dispute this handover');
    await sees(buyer, 'a steward will be drawn at random');
    await buyer.getByLabel('What is wrong').fill('Our weighbridge shows 180 kg.');
    await buyer.getByLabel('A photo or document').setInputFiles(TICKET);
    await submit(buyer, 'Open the dispute');

    await home(zara);
    await follow(zara, 'Give your side');
    await zara.getByLabel('Your statement').fill('I may have weighed the crate too.');
    await submit(zara, 'Send my statement');

    const judge = (await zara.getByText('Oren has not given an opinion').isVisible()) ? oren : iva;
    await home(judge);
    await follow(judge, 'Judge the dispute');
    expect(await barriers(judge)).toEqual([]);
    await judge.getByRole('radio', { name: 'Uphold it' }).check();
    await judge.getByLabel('Your reasons').fill('The crate weighs 20 kg.');
    await submit(judge, 'Give my opinion');

    await home(buyer);
    await follow(buyer, 'the complaint was upheld');
    await sees(buyer, 'The crate weighs 20 kg.');
    await buyer.locator('.headline summary').click();
    await follow(buyer, 'Take it to a mediator');
    const file = await takeCaseFile(buyer, directory.path);
    // Open pages would report the lost connection as an error.
    await Promise.all([zara, oren, iva, buyer].map((page) => page.close()));
    await stop();
    expect(await verifyCaseFile(file)).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/The file is genuine\.[^]*upheld/),
    });
  });
});
