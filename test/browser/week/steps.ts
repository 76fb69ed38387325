// Fewer steps: a quota, a vote opened in one tap, the next vote after a ballot, and the emergency route.
import { expect } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { PHONE } from '../../support/browser.ts';
import { follow, sees, submit } from '../founders.ts';
import { TRUCK, type Group } from './group.ts';

const QUOTA = 'Brass for the foundry';
const BARRIER = 'Nothing leaves the yard';

/** Opens an address, as from a link in the group's chat. */
const open = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);

async function voteYes(voter: Page): Promise<void> {
  await voter.getByRole('radio', { name: 'Yes' }).check();
  await submit(voter, 'Cast my vote');
  await sees(voter, 'Your vote counts');
}

/** Mara's proposal must be submitted. Leaves its vote and the quota's open, and only Iva has voted, on the first. */
export async function openTwoVotes({ zara, oren, iva, passes }: Group): Promise<void> {
  await open(oren, '/proposals/new');
  await follow(oren, 'Limit how much a buyer gets');
  for (const folded of await oren.getByText(/^Add (a material|a buyer)$/).all()) await folded.click();
  await oren.getByLabel('New material').fill('Brass');
  await oren.getByRole('textbox', { name: 'How much at most?' }).fill('200');
  await oren.getByLabel('New buyer').fill('Bell Foundry');
  await oren.getByLabel('Title').fill(QUOTA);
  await oren.getByLabel('What and why?').fill('We need the rest ourselves.');
  await submit(oren, 'See what it would do');
  await sees(oren, 'Bell Foundry may take at most 200 kg of brass within 30 days.');
  await sees(oren, 'another steward must admit it');
  await submit(oren, 'Submit it');

  for (const title of [TRUCK, QUOTA]) {
    await open(zara, '/proposals');
    await follow(zara, title);
    await submit(zara, 'Admit and open the vote');
    await zara.getByRole('button', { name: 'Cast my vote' }).waitFor();
    await passes({ minutes: 1 });
  }

  await open(iva, '/proposals');
  await follow(iva, TRUCK);
  await voteYes(iva);
  await sees(iva, 'One more vote is waiting for you.');
  await follow(iva, `Next vote: ${QUOTA}`);
  await iva.getByRole('heading', { name: QUOTA }).waitFor();
  const topOf = async (part: Locator) => (await part.boundingBox())?.y ?? NaN;
  const ballot = await topOf(iva.getByRole('radio', { name: 'Yes' }));
  expect(await topOf(iva.getByText('Bell Foundry may take at most'))).toBeLessThan(ballot);
  expect(ballot).toBeLessThan(PHONE.height);
}

/** Takes under three hours. Only Mara votes, which is too few to raise the barrier. */
export async function meetInAnEmergency({ zara, oren, mara, passes }: Group): Promise<void> {
  await open(oren, '/proposals/new?kind=raise-barrier');
  await oren.getByLabel('All materials').check();
  await oren.getByLabel('Last day').fill('2148-03-01');
  await oren.getByLabel('Reason for a refusal').fill('We are counting our stock.');
  await oren.getByLabel('Title').fill(BARRIER);
  await oren.getByLabel('What and why?').fill('A lorry came at night.');
  await submit(oren, 'See what it would do');
  await submit(oren, 'Submit it');

  await zara.goto(oren.url());
  await submit(zara, 'Urgent: admit it for an emergency meeting');
  expect(await zara.getByRole('checkbox', { name: BARRIER }).isChecked()).toBe(true);
  await zara.getByLabel('Where?').fill('The shed');
  await submit(zara, 'Call the emergency meeting');
  await sees(zara, 'Nobody has been told yet');

  await passes({ hours: 1, minutes: 5 });
  await zara.reload();
  await submit(zara, 'Open the meeting');
  await follow(zara, 'Tick off who is here');
  await sees(zara, 'Checked in already: Zara.');
  for (const name of ['Oren', 'Iva', 'Mara']) await zara.getByRole('checkbox', { name }).check();
  await submit(zara, 'Save the list');
  await sees(zara, '4 people have checked in.');
  await submit(zara, 'Put it to the vote');

  await mara.goto(oren.url());
  await voteYes(mara);
  await passes({ hours: 1, minutes: 30 });
}
