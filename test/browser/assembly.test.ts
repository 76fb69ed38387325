// A general assembly on three phones: a mistyped motion from the floor, the board's election with a runoff, and new statutes.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { DESK, inBrowser, signIn } from '../support/browser.ts';
import type { ServiceHere } from '../support/service.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { follow, found, home, sees, start, submit, turnTo } from './founders.ts';
import { inspect, lock } from './shared-phone.ts';
import { sharePhones, takes } from './cooperative.ts';

const MOTION = 'We buy a second scale for the gate';
const MISTYPED = 'We buy a second whale for the gate';
const STATUTES = 'What we reclaim is ours, and we share it by the hours worked.';

const voteNow = (title: string) => new RegExp(`^Vote now.*${title}`);

const seesCarried = (page: Page) => page.locator('.stage', { hasText: /^\W*Carried/ }).waitFor();

inBrowser('a general assembly', (browser) => {
  let clock: SimulatedService;
  let here: ServiceHere;
  beforeEach(async () => {
    clock = await SimulatedService.open();
    here = clock.service;
  });
  afterEach(() => clock.close());

  test('of seven out of eight decides a motion, its board and its statutes before going home', async () => {
    const [zara, oren, iva] = await found(browser, here);
    const phones = await sharePhones([zara, oren, iva]);

    await turnTo(zara, 'Decisions');
    await follow(zara, 'Make a proposal');
    await follow(zara, 'Hold an election');
    await zara.getByLabel('Which role?').selectOption('Steward');
    await zara.getByLabel('How many people are elected?').fill('3');
    await zara.getByLabel('Replace the present holders').check();
    for (const name of ['Zara', 'Oren', 'Iva', 'Rosa', 'Bea']) await zara.getByRole('checkbox', { name }).check();
    await submit(zara, 'See what it would do');
    await submit(zara, 'Submit it');
    await zara.goto(`${here.url}/charter`);
    await follow(zara, /Propose a change: .?What we agree on/);
    await zara.locator('textarea[name=text]').fill(STATUTES);
    await zara.locator('textarea[name=prose]').fill('We now count hours.');
    await submit(zara, 'See what it would do');
    await submit(zara, 'Submit it');

    await start(zara, 'Call a meeting');
    await zara.getByLabel('What is it called?').fill('General assembly');
    await zara.getByLabel('When does it begin?').fill(clock.in({ days: 7 }).slice(0, 16));
    await zara.getByLabel('Where?').fill('The shed');
    for (const box of await zara.getByRole('checkbox').all()) await box.check();
    await zara.getByLabel('What else is there to talk about?').fill('The roof');
    await submit(zara, 'Call the meeting');
    const meeting = zara.url();
    await sees(zara, /it must be admitted by/);
    await sees(zara, /For discussion. Make it a proposal by/);
    await inspect(zara, 'room-called');
    for (let n = 0; n < 2; n += 1) {
      await home(oren);
      await follow(oren, 'Review');
      if (n === 0) await inspect(oren, 'room-admit');
      await submit(oren, 'Admit it');
    }
    await home(iva);
    await sees(iva, /To be decided at “.?General assembly/);
    await inspect(iva, 'room-announced');

    // After a week without use, a shared phone asks even its owner for the PIN.
    await clock.passes({ days: 7 });
    for (const [page, owner] of phones) {
      await page.goto(`${here.url}/phone`);
      await takes(page, owner);
    }
    await zara.goto(meeting);
    await submit(zara, 'Open the meeting');
    await follow(zara, 'Tick off who is here');
    for (const name of ['Oren', 'Iva', 'Rosa', 'João', 'Bea']) await zara.getByRole('checkbox', { name }).check();
    await submit(zara, 'Save the list');
    await sees(zara, '6 of 8 members are present. That is enough for an ordinary vote, and for a change');

    // Dina stays at home, and Caio is late.
    const room = new Map<Page, string[]>([
      [zara, ['Zara', 'Rosa', 'João']],
      [oren, ['Oren', 'Bea']],
      [iva, ['Iva']],
    ]);
    const screen = await signIn(await browser.page(DESK), here, (await iva.getAttribute('body', 'data-reader')) ?? '');
    await screen.goto(`${meeting}/screen`);

    /** Each phone goes round, and then back to its owner. The ballot must come without a reload. */
    async function everybodyVotes(title: string | RegExp, choose: (name: string) => readonly (string | RegExp)[]) {
      for (const [page, names] of room) {
        for (const name of names) {
          if (name !== names[0]) await takes(page, name);
          await page.locator('.in-room', { hasText: title }).locator('.ballot').waitFor();
          if (name === 'Oren') await inspect(page, `room-ballot-${String(title).replaceAll(/\W/g, '')}`);
          for (const label of choose(name)) await page.locator('.ballot').getByLabel(label).check();
          // The page updates while Oren makes up his mind, and must keep his ticks.
          if (name === 'Oren') await sees(page, '3 members have voted.');
          await submit(page, 'Cast my vote');
        }
        await takes(page, names[0]!);
        await sees(page, 'You have voted.');
      }
      await clock.passes({ minutes: 3 });
    }

    await home(oren);
    await iva.goto(meeting);
    await iva.getByLabel('I move that…').fill(MISTYPED);
    await submit(iva, 'Move it');
    await follow(zara, voteNow(MISTYPED));
    await submit(zara, 'Open the vote');
    await oren.locator('.in-room', { hasText: MISTYPED }).locator('.ballot').waitFor();
    await sees(iva, 'Mistyped?');
    await inspect(iva, 'room-mistyped');
    await follow(iva, 'Withdraw the motion');
    await submit(iva, 'Yes, withdraw it');
    for (const page of [zara, oren, screen]) await sees(page, 'Its proposer withdrew it during the ballot.');
    await inspect(iva, 'room-withdrawn');

    let taps = 0;
    const taken = async (tap: Promise<void>) => ((taps += 1), tap);
    await taken(iva.getByLabel('I move that…').click());
    await iva.keyboard.type(MOTION);
    await taken(submit(iva, 'Move it'));
    await sees(iva, 'Stewards cannot admit their own proposals.');
    await inspect(iva, 'room-moved');
    await taken(follow(zara, voteNow(MOTION)));
    await sees(zara, 'It needs 5 yes votes, the majority of all 8 members.');
    await inspect(zara, 'room-vote-now');
    await taken(submit(zara, 'Open the vote'));
    expect(taps).toBeLessThanOrEqual(6);
    await sees(screen, 'Nobody has voted.');
    await inspect(screen, 'room-screen-open');
    await everybodyVotes(MOTION, (name) => [name === 'Bea' ? 'No' : 'Yes']);
    await seesCarried(zara);
    await sees(zara, /It takes effect .* unless/);
    await inspect(zara, 'room-carried');
    await seesCarried(screen);
    expect(await screen.locator('body').innerText()).not.toMatch(/Iva|You /);
    await inspect(screen, 'room-screen-carried');

    await clock.passes({ minutes: 5 });
    await lock(oren);
    await takes(oren, 'Caio');
    await submit(oren, 'I am here');
    await lock(oren);
    await takes(oren, 'Oren');
    room.get(oren)?.push('Caio');

    await follow(zara, voteNow('Elect three stewards'));
    await sees(zara, 'The ballot is secret.');
    await submit(zara, 'Open the vote');
    const thirds = { Zara: ['Iva', 'Bea'], Rosa: ['Iva'], João: ['Iva'], Iva: ['Iva'] } as Record<string, string[]>;
    await everybodyVotes('Elect three stewards', (name) =>
      ['Zara', 'Rosa', ...(thirds[name] ?? ['Bea'])].map((one) => new RegExp(`^.?${one}`)),
    );
    await sees(iva, /A second round can fill the empty seat/);
    await inspect(iva, 'room-tie');
    await follow(iva, 'Run it again');
    await inspect(iva, 'room-run-again');
    await submit(iva, 'Open the second round');
    await everybodyVotes('Second round', (name) => [name === 'Iva' || name === 'João' ? /^.?Iva/ : /^.?Bea/]);
    await sees(screen, /Bea.* won|Elected: .?Bea/);
    await inspect(screen, 'room-screen-elected');

    await follow(oren, voteNow('charter'));
    await submit(oren, 'Open the vote');
    // Caio goes home without voting, and the vote does not wait for him.
    await lock(oren);
    await takes(oren, 'Caio');
    await submit(oren, 'I am leaving');
    await lock(oren);
    await takes(oren, 'Oren');
    room.get(oren)?.pop();
    await everybodyVotes(/charter/, (name) => [name === 'Oren' ? 'Abstain' : 'Yes']);
    await seesCarried(zara);
    await inspect(zara, 'room-all-decided');
    await follow(zara, 'Close the meeting');
    await submit(zara, 'Yes, close the meeting');
    await inspect(zara, 'room-minutes');

    await zara.emulateMedia({ media: 'print' });
    const printed = (await zara.getByRole('main').innerText()).replaceAll(/[\u2066-\u2069]/g, '');
    for (const told of [
      '7 of 8 members were present',
      MOTION,
      'the majority of all members: 5 of 8',
      '5 yes, 1 no, 0 abstentions',
      'The ballots were secret.',
      /Bea: 4 votes\.\s+Iva: 4 votes\.\s+Oren: 0 votes\.\s+Rosa: 7 votes\. Elected\.\s+Zara: 7 votes\. Elected\./,
      /Bea: 5 votes\. Elected\.\s+Iva: 2 votes\./,
      `The charter’s text becomes: “${STATUTES}”`,
      '5 yes, 0 no, 1 abstention',
      'Present from then on: Caio.',
      'Left: Caio.',
      'Withdrawn by its proposer during the ballot.',
      '8 March 2147, 09:00 to 09:17',
    ])
      expect(printed).toMatch(told);
    await zara.emulateMedia({ media: 'screen' });

    await clock.passes({ days: 2 });
    await clock.passes({ minutes: 5 });
    await zara.goto(`${here.url}/charter`);
    await sees(zara, STATUTES);
    const { rows } = await (await zara.request.get(`${here.url}/members`)).json();
    const board = rows.flatMap(({ name, roles }: { name: string; roles: string[] }) =>
      roles.includes('steward') ? name : [],
    );
    expect(board.toSorted()).toEqual(['Bea', 'Rosa', 'Zara']);
  }, 300_000);
});
