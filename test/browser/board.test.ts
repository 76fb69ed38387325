// A community founded on the pages elects a board, and calls an emergency meeting with nothing prepared.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { barriers, inBrowser } from '../support/browser.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { admit, follow, found, home, openProposal, sees, submit, turnTo } from './founders.ts';

inBrowser('a small group', (browser) => {
  let simulated: SimulatedService;
  beforeEach(async () => {
    simulated = await SimulatedService.open();
  });
  afterEach(() => simulated.close());

  test('elects three stewards in one vote, and replaces the present ones', async () => {
    const [zara, oren, iva] = await found(browser, simulated.service);
    const [mara, nils] = [await admit(browser, zara, 'Mara'), await admit(browser, zara, 'Nils')];

    await turnTo(zara, 'Decisions');
    await follow(zara, 'Make a proposal');
    await follow(zara, 'Hold an election');
    await zara.getByLabel('Which role?').selectOption('Steward');
    await zara.getByLabel('How many people are elected?').fill('3');
    await zara.getByLabel('Replace the present holders').check();
    for (const name of ['Zara', 'Iva', 'Mara', 'Nils']) await zara.getByRole('checkbox', { name }).check();
    expect(await barriers(zara)).toEqual([]);
    await submit(zara, 'See what it would do');
    await submit(zara, 'Submit it');

    await home(oren);
    await follow(oren, 'Review');
    await submit(oren, 'Admit and open the vote');
    for (const voter of [zara, iva, mara, nils, oren]) {
      await openProposal(voter, 'Elect three stewards');
      for (const name of [/^Zara/, /^Mara/, /^Nils/]) await voter.getByRole('checkbox', { name }).check();
      await submit(voter, 'Cast my vote');
    }
    await simulated.passes({ days: 3 });
    await openProposal(oren, 'Elect three stewards', 'Decided');
    await sees(oren, 'Passed and carried out');
    await sees(oren, 'Elected: Mara, Nils and Zara.');
    await sees(oren, 'Oren is no longer a steward');
  });

  test('calls an emergency meeting to raise a barrier, with nothing prepared', async () => {
    const [zara, oren] = await found(browser, simulated.service);
    await turnTo(zara, 'Decisions', 'Meetings');
    await follow(zara, 'Call a meeting');
    await follow(zara, 'Call an emergency meeting');
    await follow(zara, 'Raise a barrier');
    await zara.getByLabel('All materials').check();
    await zara.getByLabel('Reason for a refusal').fill('A buyer is taking loads at night.');
    expect(await barriers(zara)).toEqual([]);
    await submit(zara, 'Submit it for an emergency meeting');
    await sees(zara, 'ask Iva or Oren to open this proposal');

    await home(oren);
    await follow(oren, 'Review');
    await submit(oren, 'Urgent: admit it for an emergency meeting');
    await oren.getByLabel('Where?').fill('The yard');
    await submit(oren, 'Call the emergency meeting');
    await oren.getByRole('heading', { level: 1, name: 'Barrier on all materials' }).waitFor();
  });
});
