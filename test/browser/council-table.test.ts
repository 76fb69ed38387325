// In a new town of 20, five councillors meet on paper and keep copper here. Then their successors take over.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { inBrowser } from '../support/browser.ts';
import { Person, type Townsperson } from '../support/person.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { join } from '../support/town.ts';
import {
  admit,
  admitAsBoth,
  follow,
  found,
  home,
  propose,
  sees,
  sellCopper,
  start,
  submit,
  takeIn,
  turnTo,
} from './founders.ts';
import { inspect } from './shared-phone.ts';

const TITLE = 'Copper stays here';
const MARKS = { Zara: 'Yes', Oren: 'Yes', Rosa: 'Yes', Iva: 'No', Bea: 'Stepped out' };

async function readSeats(page: Page, name: string): Promise<string[]> {
  await turnTo(page, 'Decisions', 'The council');
  await inspect(page, `table-council-${name}`);
  const seats = await page.getByRole('main').locator('a[href^="/members/"]').allInnerTexts();
  return seats.map((seat) => /\w+/.exec(seat)?.[0] ?? '');
}

inBrowser('a council at its table', (browser) => {
  let clock: SimulatedService;
  beforeEach(async () => {
    clock = await SimulatedService.open();
  });
  afterEach(() => clock.close());

  test('keeps copper here, and hands over to the next on its day', async () => {
    const here = clock.service;
    const dayIn = (days: number) => clock.in({ days }).slice(0, 10);
    const [zara, oren] = await found(browser, here);
    const [rosa, , mara] = [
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
    for (let n = 1; n <= 14; n += 1) {
      const neighbour = await join(here.url, (await steward.posts('/invitations')).body, `Neighbour ${n}`);
      await admitAsBoth(zara, neighbour.id);
      neighbours.push(neighbour);
    }

    /** Oren opens the vote, and the other 14 members, who need no browser each, approve of everything in it. */
    async function carries(proposal: string) {
      await home(oren);
      await follow(oren, 'Review');
      await submit(oren, 'Admit and open the vote');
      await clock.passes({});
      const { options } = (await (await zara.request.get(`${here.url}/proposals/${proposal}`)).json()).measure;
      const choice = options?.map(({ option }: { option: string }) => option).join(',') ?? 'yes';
      for (const neighbour of neighbours)
        expect((await neighbour.puts(`/proposals/${proposal}/ballot`, { choice })).status).toBe(200);
      for (const days of [3, 3]) await clock.passes({ days });
    }

    await turnTo(mara, 'Decisions');
    await follow(mara, 'Make a proposal');
    await follow(mara, 'Hold an election');
    await mara.getByLabel('Which role?').selectOption('Steward');
    await mara.getByLabel('How many people are elected?').fill('5');
    await mara.getByLabel('Replace the present holders').check();
    await mara.getByLabel('Last day in the role').fill(dayIn(45));
    for (const name of Object.keys(MARKS)) await mara.getByRole('checkbox', { name }).check();
    await carries(await propose(mara));
    await turnTo(mara, 'Decisions');
    await follow(mara, 'Make a proposal');
    await follow(mara, 'Let the council decide everyday matters');
    await mara.locator('textarea[name=prose]').fill('Twenty cannot meet about every scale.');
    await carries(await propose(mara));
    await clock.passes({ days: 2 });

    await start(zara, 'Enter an earlier meeting');
    await zara.getByRole('radio', { name: 'The council' }).check();
    await zara.getByLabel('On which day did you meet?').fill(dayIn(-1));
    await inspect(zara, 'table-meeting');
    await submit(zara, 'Enter the meeting');
    await zara.getByLabel('What was the question?').fill(TITLE);
    await zara.getByRole('radio', { name: /^Keep a material here/ }).check();
    await zara.getByRole('checkbox', { name: 'Copper' }).check();
    for (const [name, mark] of Object.entries(MARKS))
      await zara.getByRole('group', { name }).getByRole('radio', { name: mark, exact: true }).check();
    await inspect(zara, 'table-form');
    await submit(zara, 'Record the vote');
    await sees(zara, 'Not confirmed yet.');
    await inspect(zara, 'table-recorded');
    const minutes = zara.url();

    await home(oren);
    await sees(oren, 'You are recorded as: Yes');
    await inspect(oren, 'table-today');
    await follow(oren, 'Check the record');
    await inspect(oren, 'table-check');
    await submit(oren, 'Yes, that is how I voted');
    await sees(oren, /one more councillor confirms their own vote. Not confirmed yet: .?Rosa/);
    await home(rosa);
    await follow(rosa, 'Check the record');
    await submit(rosa, 'Yes, that is how I voted');
    await sees(rosa, /Confirmed by .?Zara.?, .?Oren.? and .?Rosa/);
    await inspect(oren, 'table-confirmed');
    await clock.passes({ days: 3 });
    await sellCopper(zara);
    await sees(zara, `Protocol: ${TITLE}`);
    await mara.goto(minutes);
    await sees(mara, /Stepped out: .?Bea/);
    await inspect(mara, 'table-minutes');

    await home(mara);
    await follow(mara, 'Call an election');
    expect(await mara.getByLabel('First day in the role').inputValue()).toBe(dayIn(29));
    for (const name of ['Zara', 'Mara', 'Neighbour 2', 'Neighbour 3', 'Neighbour 4'])
      await mara.getByRole('checkbox', { name }).check();
    await inspect(mara, 'table-election');
    await carries(await propose(mara));
    await clock.passes({ days: 22 });
    expect(await readSeats(mara, 'outgoing')).toEqual(['Bea', 'Iva', 'Oren', 'Rosa', 'Zara']);
    await sees(mara, 'Elected, and in office from');
    await clock.passes({ days: 1 });
    expect(await readSeats(mara, 'new')).toEqual(['Mara', 'Neighbour', 'Neighbour', 'Neighbour', 'Zara']);
  }, 400_000);
});
