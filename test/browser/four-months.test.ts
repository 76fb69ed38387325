// A small group lives through four months without mail, using only the pages. The test only moves the clock.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { after, instantOf, type Duration } from '#kernel';
import { inBrowser } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import {
  admit,
  follow,
  found,
  home,
  openProposal,
  sees,
  start,
  submit,
  takeIn,
  turnTo,
  unfold,
  vote,
} from './founders.ts';

const SCAN = { name: 'papers.txt', mimeType: 'text/plain', buffer: Buffer.from('one paper: yes') };

inBrowser('four months', (browser) => {
  let here: ServiceHere;
  let [zara, oren, iva, mara, nils] = [] as unknown as [Page, Page, Page, Page, Page];
  const everybody = () => [zara, oren, iva, mara, nils];
  const later = (duration: Duration) => after(instantOf(here.service.stores.clock.now()), duration);
  const passes = (duration: Duration) => here.passTime(later(duration));

  beforeAll(async () => {
    here = await startTestService({ argv: ['--clock', 'simulated'] });
    await here.passTime('2147-03-01T09:00:00.000Z');
  });
  afterAll(() => here.close());

  /** Oren has filled in a proposal's form. Zara admits it, and stays on its page. */
  async function propose(title: string): Promise<void> {
    await submit(oren, 'Submit it');
    await openProposal(zara, title);
    await submit(zara, 'Admit it');
  }

  async function begin(kind: string, group?: string): Promise<void> {
    await turnTo(oren, 'Decisions');
    await follow(oren, 'Make a proposal');
    if (group) await oren.getByText(group).click();
    await follow(oren, kind);
  }

  async function state(title: string): Promise<void> {
    await begin('Adopt a resolution');
    await oren.getByLabel('Title').fill(title);
    await oren.getByLabel('What and why?').fill('It is time.');
    await submit(oren, 'See what it would do');
    await propose(title);
  }

  async function carry(title: string): Promise<void> {
    await submit(zara, 'Bring it to a vote');
    await vote([zara, oren, iva, mara], title);
    await passes({ days: 10 });
  }

  async function outcomeOf(title: string, outcome: string): Promise<void> {
    await openProposal(zara, title, 'Decided');
    await zara.getByRole('heading', { name: outcome }).first().waitFor();
  }

  async function changeTheCharter(): Promise<void> {
    await turnTo(oren, 'Decisions', 'Charter');
    await oren.getByText('Not in use').click();
    await oren.locator('#canvass').getByRole('link', { name: 'Propose a change' }).click();
    await oren.getByRole('textbox', { name: 'Time to count paper votes' }).fill('2');
    await oren.getByLabel('Why?').fill('Nils prefers paper.');
    await submit(oren, 'See what it would do');
    await propose('Charter change');
    await carry('Charter change');
    await home(mara);
    await turnTo(mara, 'Decisions', 'Charter');
    await mara.getByRole('heading', { name: 'Ballots', exact: true }).click();
    await sees(mara, 'Members can vote on paper.');
  }

  async function electAKeeper(): Promise<void> {
    await begin('Give somebody a role');
    await oren.getByLabel('Who?').selectOption('Mara');
    await oren.getByRole('radio', { name: /^Keeper/ }).check();
    await oren.getByLabel('Why?').fill('She knows the yard.');
    await submit(oren, 'See what it would do');
    await propose('Mara – proposed as a keeper');
    await carry('Mara – proposed as a keeper');
  }

  async function meet(): Promise<void> {
    await state('A footbridge');
    await follow(zara, 'Call a meeting');
    await zara.getByLabel('What is it called?').fill('April meeting');
    await zara.getByLabel('When does it begin?').fill(later({ days: 5 }).slice(0, 16));
    await zara.getByLabel('Where?').fill('The shed');
    await submit(zara, 'Call the meeting');

    await passes({ days: 5, minutes: 5 });
    await home(zara);
    await follow(zara, 'See the agenda');
    await submit(zara, 'Open the meeting');
    await follow(zara, 'Tick off who is here');
    for (const box of await zara.getByRole('checkbox').all()) await box.check();
    await submit(zara, 'Save the list');
    await follow(zara, 'Vote now');
    await zara.getByLabel('By a show of hands').check();
    await submit(zara, 'Open the vote');
    await follow(zara, 'Name the tellers');
    for (const name of ['Mara', 'Nils']) await zara.getByRole('checkbox', { name }).check();
    await submit(zara, 'Name these two');
    await openProposal(iva, 'A footbridge');
    await follow(iva, 'Agree to the tellers');
    await submit(iva, /these two|Agree/);
    for (const teller of [mara, nils]) {
      await openProposal(teller, 'A footbridge');
      await follow(teller, 'Enter the count');
      await teller.getByLabel('Hands for').fill('4');
      await teller.getByLabel('Hands against').fill('1');
      await teller.getByLabel('Abstentions').fill('0');
      await submit(teller, 'Save my count');
      await sees(teller, 'Carried: 4 for, 1 against');
      await submit(teller, 'That is right');
    }
    await follow(zara, 'Close the meeting');
    await submit(zara, 'Yes, close the meeting');
    await sees(zara, 'by a show of hands: 4 yes, 1 no');
  }

  async function meetInAnEmergency(): Promise<void> {
    await begin('Issue a call for help', 'Emergencies and calls for help');
    await oren.getByLabel('What is the help needed for?').fill('Sandbags');
    await oren.getByLabel('Where do people gather?').fill('The quay');
    await oren.getByLabel('Last day').fill(later({ days: 3 }).slice(0, 10));
    await oren.getByLabel('Title').fill('To the quay');
    await oren.getByLabel(/why\?/i).fill('The river is rising.');
    await submit(oren, 'See what it would do');
    await propose('To the quay');
    await start(zara, 'Call a meeting');
    await follow(zara, /emergency meeting/);
    await zara.getByLabel('What is it called?').fill('The flood');
    await zara.getByLabel('Where?').fill('The shed');
    await zara.getByLabel('Why can it not wait?').fill('The river is rising.');
    await zara.getByRole('checkbox', { name: 'To the quay' }).check();
    await submit(zara, 'Call the emergency meeting');
    await passes({ hours: 1, minutes: 5 });
    await zara.reload();
    await submit(zara, 'Open the meeting');
    for (const member of [oren, iva]) {
      await home(member);
      await follow(member, 'See the agenda');
      await submit(member, 'I am here');
    }
    await zara.reload();
    await submit(zara, 'Put it to the vote');
    await vote([zara, oren, iva], 'To the quay');
    await passes({ hours: 2 });
    await outcomeOf('To the quay', 'Passed');
  }

  async function voteOnPaper(): Promise<void> {
    await state('A summer fair');
    await submit(zara, 'Bring it to a vote');
    await unfold(zara);
    await follow(zara, 'Add a polling station');
    await zara.getByLabel('Name of the station').fill('The shed');
    for (const name of ['Mara', 'Nils']) await zara.getByRole('checkbox', { name }).check();
    await submit(zara, 'Name these officers');
    await openProposal(iva, 'A summer fair');
    await follow(iva, 'A station is waiting for a second steward');
    await submit(iva, 'Agree to these officers');
    await vote([zara, oren], 'A summer fair');
    for (const [officer, mark] of [
      [mara, 'Mark as voted'],
      [nils, 'Confirm the mark'],
    ] as const) {
      await openProposal(officer, 'A summer fair');
      await follow(officer, 'Mark voters at The shed');
      const button = officer.getByRole('listitem').filter({ hasText: /^Iva/ }).getByRole('button', { name: mark });
      await Promise.all([officer.waitForEvent('load'), button.first().click()]);
    }

    await passes({ days: 3, hours: 1 });
    for (const [officer, count] of [
      [mara, 'Count a batch'],
      [nils, 'Count this batch'],
    ] as const) {
      await openProposal(officer, 'A summer fair');
      await follow(officer, 'Count papers at The shed');
      await follow(officer, count);
      for (const [choice, papers] of Object.entries({ Yes: '1', No: '0', Abstain: '0' }))
        await officer.getByLabel(choice, { exact: true }).fill(papers);
      if (officer === mara) await officer.getByLabel('Photo or scan of the papers').setInputFiles(SCAN);
      await submit(officer, 'Enter my count');
    }
    await follow(nils, 'End the count');
    await submit(nils, 'End the count now');
    await passes({ days: 3 });
    await turnTo(zara, 'Decisions', 'Decided');
    await zara.getByRole('listitem').filter({ hasText: 'A summer fair' }).getByText('3 yes, 0 no').waitFor();
    await outcomeOf('A summer fair', 'Adopted as a resolution');
  }

  async function recordARun(): Promise<void> {
    await start(zara, 'Add a facility');
    await zara.getByLabel('What is it called?').fill('Glass kiln');
    await submit(zara, 'Add the facility');
    await turnTo(mara, 'Materials', 'Facilities');
    await follow(mara, 'Glass kiln');
    const kiln = mara.url();
    await unfold(mara);
    await follow(mara, 'Take in a load here');
    await takeIn(mara, 'Glass', 100);
    await mara.goto(kiln);
    await follow(mara, 'Record a run');
    await mara.getByRole('group', { name: 'Glass' }).getByLabel('Amount').fill('100');
    const product = mara.getByRole('group', { name: 'Product 1' });
    await product.getByLabel('Material').first().selectOption(':new');
    await product.getByLabel('What is it called?').fill('Tiles');
    await product.getByLabel('Amount').fill('100');
    await submit(mara, 'Record the run');
    await sees(mara, 'This run made 100 kg of tiles');
  }

  async function aMonthPasses(): Promise<void> {
    await passes({ days: 25 });
    for (const member of everybody()) await home(member);
  }

  test('a charter change, an election, a meeting, an emergency, a paper vote, a run and a resignation', async () => {
    [zara, oren, iva] = await found(browser, here);
    [mara, nils] = [await admit(browser, zara, 'Mara'), await admit(browser, zara, 'Nils')];
    for (const month of [[changeTheCharter, electAKeeper], [meet], [meetInAnEmergency, voteOnPaper], [recordARun]]) {
      for (const step of month) await step();
      await aMonthPasses();
    }
    expect(later({}) > '2147-07-01').toBe(true);

    await turnTo(nils, 'Nils');
    await unfold(nils);
    await follow(nils, 'Leave the community');
    await submit(nils, 'End my membership');
    // Their first sign-ins ran out after 90 days.
    for (const member of [zara, oren, iva, mara]) {
      await turnTo(member, 'People');
      await sees(member, '4 people');
    }
  }, 900_000);
});
