// A lost phone in a group with two stewards: the way to a recall, a member who confirms, and a ballot that stays.
import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { PHONE } from '../../support/browser.ts';
import { follow, home, sees, submit, turnTo, unfold } from '../founders.ts';
import type { Group } from './group.ts';

async function beginToLetBackIn(steward: Page, name: string): Promise<void> {
  await turnTo(steward, 'People');
  await follow(steward, name);
  await unfold(steward);
  await follow(steward, 'Lost phone or PIN? Let them back in');
}

/** Zara would need Oren to let Mara back in, and has not heard from him. Returns the address of the vote. */
async function callVoteOnRecall({ zara, iva, mara }: Group): Promise<string> {
  await beginToLetBackIn(zara, 'Mara');
  await sees(zara, 'Only Oren can confirm this');
  await zara.getByText('Has Oren vanished?').click();
  await follow(zara, 'Propose to recall Oren');
  await zara.getByLabel('Why?').fill('Nobody has heard from him.');
  await submit(zara, 'See what it would do');
  await submit(zara, 'Submit it');
  for (const member of [iva, mara]) {
    await member.goto(zara.url());
    await submit(member, /^Support/);
  }
  await zara.reload();
  await submit(zara, /vote/);
  return zara.url();
}

/** Zara gives Oren a link, and Mara recognises him. Returns his new phone. */
async function recogniseOren({ zara, mara, browser }: Group): Promise<Page> {
  await beginToLetBackIn(zara, 'Oren');
  await sees(zara, 'They can sign in after 1 day');
  await submit(zara, 'Make a link for them');
  const phone = await browser.page(PHONE);
  await phone.goto((await zara.locator('a[data-share]').getAttribute('data-share')) ?? '');
  await submit(phone, 'This is me');
  await sees(phone, 'Now another member');
  const number = await phone.locator('.told').textContent();

  await home(mara);
  await follow(mara, 'Oren is asking for access');
  await submit(mara, `I recognise them: ${number}`);
  await sees(mara, 'Zara and Mara have recognised Oren');
  return phone;
}

/** Zara and Oren must be the only stewards. Takes a day, and afterwards `oren` is signed out. */
export async function losePhone(group: Group): Promise<void> {
  const { oren, iva, passes } = group;
  const vote = await callVoteOnRecall(group);
  await oren.goto(vote);
  await oren.getByRole('radio', { name: 'No', exact: true }).check();
  await submit(oren, 'Cast my vote');

  const phone = await recogniseOren(group);
  await home(iva);
  await sees(iva, 'Oren is being let back in');
  await sees(iva, 'If that is wrong, tell Oren or a steward');
  await home(oren);
  await sees(oren, 'That was not me. Stop it');

  await sees(phone, 'You have been recognised.');
  await passes({ days: 1 });
  await phone.waitForURL(({ pathname }) => pathname === '/');
  await phone.goto(vote);
  await sees(phone, 'That ballot stands, and cannot be changed or withdrawn.');
  expect(await phone.getByRole('button', { name: 'Cast my vote' }).count()).toBe(0);
  await oren.reload();
  await oren.getByRole('link', { name: 'Sign in' }).first().waitFor();
}
