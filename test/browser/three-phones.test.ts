// A cooperative with fewer phones than members, founded on the pages and without mail.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { inBrowser, PHONE } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { handOver, pinOf, sharePhones, takes } from './cooperative.ts';
import { follow, found, home, openProposal, sees, submit, turnTo } from './founders.ts';
import { choosePin, inspect, lock } from './shared-phone.ts';

const ELECTION = 'Elect three stewards';

inBrowser('a cooperative with few phones', (browser) => {
  let here: ServiceHere;
  beforeEach(async () => {
    here = await startTestService({ argv: ['--clock', 'simulated'] });
  });
  afterEach(() => here.close());

  test('is founded on one device', async () => {
    const page = await browser.page(PHONE);
    await page.goto(here.service.foundingUrl());
    await page.getByLabel('Name of the community').fill('Rivermouth');
    await page.getByLabel('Your name').fill('Dina');
    await submit(page, 'Start the community');
    const joins = async (name: string) => {
      await page.getByLabel('Your name').fill(name);
      await choosePin(page, pinOf(name));
      await inspect(page, 'joining');
      await submit(page, 'Agree and join');
    };
    await handOver(page, 'Dina');
    await joins('Oren');
    await inspect(page, 'second-founder');
    await submit(page, 'Hand the phone back');
    await takes(page, 'Dina');
    await handOver(page);
    await joins('Iva');
    await follow(page, 'See the next steps');
    await turnTo(page, 'People');
    await sees(page, /(3|Three) people/);
  });

  test('of eight elects its board on three phones, and those without one take office and borrow', async () => {
    const [zara, oren, iva] = await found(browser, here);
    const phones = await sharePhones([zara, oren, iva]);

    await turnTo(zara, 'Decisions');
    await follow(zara, 'Make a proposal');
    await follow(zara, 'Hold an election');
    await zara.getByLabel('Which role?').selectOption('Steward');
    await zara.getByLabel('How many people are elected?').fill('3');
    await zara.getByLabel('Replace the present holders').check();
    for (const name of ['Zara', 'Oren', 'Iva', 'Rosa']) await zara.getByRole('checkbox', { name }).check();
    await submit(zara, 'See what it would do');
    await submit(zara, 'Submit it');
    await home(oren);
    await follow(oren, 'Review');
    await submit(oren, 'Admit and open the vote');

    for (const [page, owner, guests] of phones) {
      await openProposal(page, ELECTION);
      for (const name of [owner, ...guests]) {
        if (name !== owner) await takes(page, name);
        await sees(page, /must first stay unchanged for 7 hours.* 12 minutes/);
        expect(await page.getByRole('checkbox', { checked: true }).count()).toBe(0);
        for (const candidate of [/^Zara/, /^Rosa/, /^Iva/])
          await page.getByRole('checkbox', { name: candidate }).check();
        const sent = page.waitForRequest(/\/ballot$/);
        await submit(page, 'Cast my vote');
        // A blank stands in for Oren, so that the request is as long as with any other ticks.
        const ticks = new URLSearchParams((await sent).postData() ?? '').getAll('approved[]');
        expect(ticks.map((tick) => tick.trim() !== '')).toEqual([true, true, true, false]);
        await sees(page, 'Your ballot is cast. Pass the phone on.');
      }
    }
    await inspect(oren, 'voted');
    await takes(oren, 'Oren');
    await oren.getByRole('button', { name: 'Skip ahead' }).click();
    await sees(oren, 'Passed and carried out');
    await sees(oren, /Elected: (?=.*Iva)(?=.*Rosa)(?=.*Zara)/);
    const vote: unknown = await (await oren.request.get(oren.url())).json();
    expect(vote).toMatchObject({ privacy: 'secret', certificate: { roll: 8, ballots: 8 } });

    await takes(zara, 'Rosa');
    await turnTo(zara, 'People');
    await submit(zara, 'Invite one person');
    await sees(zara, 'One person can use it to apply');

    await turnTo(oren, 'Materials');
    await follow(oren, 'Take in a load');
    await oren.getByRole('textbox', { name: /Name of the material|What is it\?/ }).fill('Drill');
    await oren.getByLabel('Unit').selectOption({ label: 'pieces' });
    await oren.getByLabel('How much?').fill('1');
    for (const asked of await oren.getByRole('textbox', { name: /^Where/ }).all()) await asked.fill('The shed');
    await oren.getByRole('button', { name: /^Take in/ }).click();
    await follow(oren, /1 × drill/i);
    const drill = oren.url();
    await oren.goto(`${here.url}/yard/hand-over?lot=${drill.split('/').at(-1)}`);
    await sees(oren, 'Add more to this lot');
    await oren.goto(drill);
    await follow(oren, /^Lend$/);
    await oren.getByLabel('To whom?').selectOption({ label: 'Bea' });
    await submit(oren, 'Lend it');
    await lock(oren);
    await takes(oren, 'Bea');
    await submit(oren, 'Yes, I have it');
    await sees(oren, 'You have borrowed it');
  });
});
