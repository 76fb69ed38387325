// In a new community, a carnival with a visitor's pledge is moved, reported live and written up. The story is withdrawn.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { follow, found, sees, start, submit, unfold } from './founders.ts';
import { inspect } from './shared-phone.ts';

const textOf = (page: Page) => page.getByRole('main').innerText();
const fill = async (page: Page, fields: Record<string, string>) => {
  for (const [name, value] of Object.entries(fields)) await page.locator(`main [name="${name}"]`).fill(value);
};

async function planWithHelper(zara: Page, pim: Page): Promise<string> {
  await start(zara, 'Plan a gathering');
  await fill(zara, { title: 'Carnival', where: 'Depot', startsAt: '2147-03-06T10:00', endsAt: '2147-03-06T18:00' });
  await fill(zara, { 'programme.0.title': 'Parade', 'programme.0.startsAt': '2147-03-06T11:00' });
  await fill(zara, { 'programme.1.title': 'Fire show', 'programme.1.startsAt': '2147-03-06T16:00' });
  await submit(zara, 'Publish');
  const address = zara.url();
  await follow(zara, 'Call for help');
  await fill(zara, { 'needs.0.what': 'Stewards at the gate', 'needs.0.amount': '1' });
  await zara.getByLabel('Show it on the gathering’s page').check();
  await inspect(zara, 'moved-call-form');
  await submit(zara, 'Ask everybody');

  await pim.goto(address);
  await inspect(pim, 'moved-visitor');
  await follow(pim, 'Offer help');
  await fill(pim, { amount: '1', name: 'Pim' });
  await submit(pim, 'I’m coming');
  return address;
}

async function move(zara: Page, pim: Page, address: string): Promise<void> {
  await zara.goto(address);
  await unfold(zara);
  await follow(zara, 'Change the plan');
  await fill(zara, { startsAt: '2147-03-13T10:00' });
  await zara.locator('[name="programme.1.isCancelled"]').check();
  await submit(zara, 'Save the changes');
  await sees(zara, 'One pledge counts again only once');
  await inspect(zara, 'moved-confirm');
  await submit(zara, 'That is right');
  expect(await textOf(zara)).toMatch(/13 March(?!.*Enough)/s);
  await inspect(zara, 'moved-gathering');

  await pim.reload();
  expect(await textOf(pim)).toMatch(/Are you still coming\?.*13 March/s);
  expect(await textOf(pim)).not.toContain('How can you help?');
  await inspect(pim, 'moved-pledge');
  await submit(pim, 'I’m still coming');
  await zara.reload();
  await sees(zara, 'Enough');
}

async function writeUpAndWithdraw(zara: Page, visitor: Page): Promise<string> {
  await start(zara, 'Write a story');
  await fill(zara, { title: 'Our carnival', text: 'The lanterns are kept in Mill Lane.' });
  await submit(zara, 'Save and preview');
  await follow(zara, 'Publish the story');
  await submit(zara, 'Publish now');
  const story = zara.url();
  await visitor.goto(story);
  await sees(visitor, 'Mill Lane');

  await unfold(zara);
  await follow(zara, 'Withdraw this story');
  await sees(zara, 'Copies that were already made stay');
  await zara.getByLabel('Why?').fill('It says where the lanterns are.');
  await inspect(zara, 'withdraw-form');
  await submit(zara, 'Withdraw it');
  await inspect(zara, 'withdrawn-member');
  await visitor.goto(story);
  await sees(visitor, 'This story was withdrawn on');
  await inspect(visitor, 'withdrawn-visitor');
  return story;
}

inBrowser('a carnival', (browser) => {
  let clock: SimulatedService;
  beforeEach(async () => {
    clock = await SimulatedService.open();
  });
  afterEach(() => clock.close());

  test('is moved, reported and written up, and a year later no page says that it is going on', async () => {
    const { url } = clock.service;
    const [zara] = await found(browser, clock.service);
    const person = (await zara.getAttribute('body', 'data-reader'))!;
    const pim = await browser.page(PHONE);
    const address = await planWithHelper(zara, pim);
    await move(zara, pim, address);
    const pledge = pim.url();

    await clock.passes({ days: 12, hours: 5 });
    await zara.goto(address);
    await follow(zara, 'Open a live page');
    await fill(zara, { sentence: 'The parade has set off.', delayMinutes: '0' });
    await submit(zara, 'Open the live page');
    await zara.getByLabel('What is happening?').fill('Two hundred lanterns.');
    await submit(zara, 'Post it');
    await pim.goto(url);
    await sees(pim, 'Live now');

    await clock.passes({ days: 1 });
    const story = await writeUpAndWithdraw(zara, pim);

    await clock.passes({ days: 365 });
    await signIn(zara, clock.service, person);
    const lists = ['/', '/gatherings', '/live', '/stories', '/record'].map((path) => url + path);
    const pages = [...lists, address, address.replace('gatherings', 'live'), pledge, story];
    for (const [reader, more] of [
      [pim, []],
      [zara, [`${url}/calls-for-help`]],
    ] as const)
      for (const page of [...pages, ...more]) {
        await reader.goto(page);
        const going = /Live now|Coming up|On now|on the way|is needed|Offer help|still com|Still missing|Mill Lane/i;
        expect([page, going.exec((await textOf(reader)).replace('Nothing more is needed', ''))?.[0]]).toEqual([
          page,
          undefined,
        ]);
      }
    await pim.goto(address.replace('gatherings', 'live'));
    await sees(pim, 'This live page has ended.');
  }, 240_000);
});
