// A new town of 30 elects a council of five. It keeps copper here, until a member has the members end that.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { inBrowser } from '../support/browser.ts';
import { Person, type Townsperson } from '../support/person.ts';
import { join } from '../support/town.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import {
  admit,
  admitAsBoth,
  follow,
  found,
  home,
  openProposal,
  propose,
  sees,
  sellCopper,
  start,
  submit,
  takeIn,
  turnTo,
  vote,
} from './founders.ts';
import { inspect } from './shared-phone.ts';

const TITLE = 'Copper stays here';
const HANDOVER = 'Let the council decide everyday matters';
const plain = async (page: Page) => (await page.getByRole('main').innerText()).replaceAll(/[\u2066-\u2069]/g, '');

async function readRuleBook(page: Page, name: string): Promise<string> {
  await turnTo(page, 'Decisions', 'In force');
  await inspect(page, `council-book-${name}`);
  return plain(page);
}

inBrowser('a town with a council', (browser) => {
  let clock: SimulatedService;
  beforeEach(async () => {
    clock = await SimulatedService.open();
  });
  afterEach(() => clock.close());

  test('elects five, hands over, and ends what they decided', async () => {
    const here = clock.service;
    const [zara, oren] = await found(browser, here);
    const [rosa, bea, mara] = [
      await admit(browser, zara, 'Rosa'),
      await admit(browser, zara, 'Bea'),
      await admit(browser, zara, 'Mara'),
    ];
    await home(zara);
    await follow(zara, 'Take in a load');
    await takeIn(zara, 'Copper', 40);
    const person = await zara.getAttribute('body', 'data-reader');
    const steward = new Person(here.url, (await (await clock.operator()).posts('/tokens', { person })).body);
    const neighbours: Townsperson[] = [];
    for (let n = 1; n <= 24; n += 1) {
      const neighbour = await join(here.url, (await steward.posts('/invitations')).body, `Neighbour ${n}`);
      await admitAsBoth(zara, neighbour.id);
      neighbours.push(neighbour);
    }

    /** The other 24 members need no browser each. The vote ends, and so does any wait. */
    async function neighboursVote(proposal: string, choice: string) {
      for (const neighbour of neighbours)
        expect((await neighbour.puts(`/proposals/${proposal}/ballot`, { choice })).status).toBe(200);
      for (const days of [3, 7]) await clock.passes({ days });
    }
    async function opensVote(page: Page) {
      await home(page);
      await follow(page, 'Review');
      await submit(page, 'Admit and open the vote');
      await clock.passes({});
    }

    await turnTo(mara, 'Decisions');
    await follow(mara, 'Make a proposal');
    await follow(mara, 'Hold an election');
    await mara.getByLabel('Which role?').selectOption('Steward');
    await mara.getByLabel('How many people are elected?').fill('5');
    await mara.getByLabel('Replace the present holders').check();
    for (const name of ['Zara', 'Oren', 'Iva', 'Rosa', 'Bea']) await mara.getByRole('checkbox', { name }).check();
    const election = await propose(mara);
    await opensVote(oren);
    const { measure } = await (await zara.request.get(`${here.url}/proposals/${election}`)).json();
    await neighboursVote(election, measure.options.map(({ option }: { option: string }) => option).join(','));

    await turnTo(mara, 'Decisions');
    await follow(mara, 'Make a proposal');
    await follow(mara, HANDOVER);
    await mara.locator('textarea[name=prose]').fill('Thirty cannot meet about every scale.');
    await inspect(mara, 'council-handover');
    const handover = await propose(mara);
    await opensVote(rosa);
    await neighboursVote(handover, 'yes');
    expect(await readRuleBook(mara, 'empty')).not.toContain(TITLE);

    await turnTo(mara, 'Decisions');
    await follow(mara, 'Make a proposal');
    await follow(mara, /^Keep a material/);
    await mara.getByRole('checkbox', { name: 'Copper' }).check();
    await mara.getByLabel('Title').fill(TITLE);
    await mara.getByLabel('What and why?').fill('We need it for our own wiring.');
    await mara.getByRole('radio', { name: /^The council/ }).check();
    await inspect(mara, 'council-who');
    await propose(mara);
    await start(zara, 'Call a meeting');
    await zara.getByRole('radio', { name: /^The council/ }).check();
    await zara.getByLabel('What is it called?').fill('April council');
    await zara.getByLabel('When does it begin?').fill(clock.in({ days: 5 }).slice(0, 16));
    await zara.getByLabel('Where?').fill('The shed');
    await zara.getByRole('checkbox', { name: TITLE }).check();
    await inspect(zara, 'council-calling');
    await submit(zara, 'Call the meeting');
    const meeting = zara.url();
    await home(bea);
    await follow(bea, 'Review');
    await submit(bea, 'Admit it');
    await clock.passes({ days: 5 });

    await zara.goto(meeting);
    await submit(zara, 'Open the meeting');
    await zara.goto(meeting);
    for (const page of [rosa, bea, mara]) {
      await page.goto(meeting);
      await submit(page, 'I am here');
    }
    await sees(zara, '3 of 5 councillors are present.');
    await follow(zara, TITLE);
    await follow(zara, new RegExp(`^Vote now.*${TITLE}`));
    await inspect(zara, 'council-vote-now');
    await submit(zara, 'Open the vote');
    for (const page of [zara, rosa, bea]) {
      await page.locator('.ballot').getByLabel('Yes').check();
      if (page === rosa) await inspect(page, 'council-ballot');
      await submit(page, 'Cast my vote');
    }
    await inspect(mara, 'council-guest');
    expect(await mara.locator('.ballot').count()).toBe(0);
    await clock.passes({ minutes: 5 });
    await zara.goto(meeting);
    await follow(zara, 'Close the meeting');
    await submit(zara, 'Close the meeting');
    await inspect(zara, 'council-minutes');
    expect(await readRuleBook(mara, 'waiting')).not.toContain(TITLE);
    await clock.passes({ days: 3 });
    expect(await readRuleBook(mara, 'copper')).toMatch(/Copper stays here[^]*Adopted by the council,/);

    await sellCopper(zara);
    await sees(zara, `Protocol: ${TITLE}`);

    await openProposal(mara, TITLE, 'Decided');
    expect(await plain(mara)).toMatch(/Bea\s+Yes\s+Iva\s+Did not vote\s+Oren\s+Did not vote\s+Rosa\s+Yes\s+Zara\s+Yes/);
    await inspect(mara, 'council-decision');
    await follow(mara, 'Ask the members to end it');
    await mara.locator('textarea[name=prose]').fill('We need the money for the roof.');
    await inspect(mara, 'council-ending');
    const ending = await propose(mara);
    const title = (await (await mara.request.get(`${here.url}/proposals/${ending}`)).json()).title;
    await opensVote(oren);
    await vote([mara], title);
    expect(await readRuleBook(mara, 'challenged')).toContain('Adopted by the council,');
    await neighboursVote(ending, 'yes');
    const book = await readRuleBook(mara, 'ended');
    expect(book).toMatch(/No longer in force\s+Copper stays here/);
    expect(book).not.toContain('Adopted by the council');
    await sellCopper(zara);
    await sees(zara, 'Entered by Zara, not confirmed by Private buyers.');
  }, 400_000);
});
