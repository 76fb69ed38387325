// The group mends its charter's text by a vote, and a steward steps down.
import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { follow, openProposal, sees, submit, turnTo } from '../founders.ts';
import type { Group } from './group.ts';

const TITLE = 'Change the charter’s text';
const ADDED = 'We lend our tools to each other.';

const seesDifference = async (page: Page) =>
  expect(await page.getByRole('insertion').first().textContent()).toContain(ADDED);

/** Takes three days. Afterwards, Iva is no longer a steward. */
export async function mendCharterAndStepDown({ zara, oren, iva, mara, passes }: Group): Promise<void> {
  await turnTo(oren, 'Decisions', 'Charter');
  await follow(oren, 'Propose a change: What we agree on');
  const text = oren.getByLabel('What we agree on');
  await text.fill(`${await text.inputValue()} ${ADDED}`);
  await oren.getByLabel('Why?').fill('We forgot to say so when we began.');
  await submit(oren, 'See what it would do');
  await seesDifference(oren);
  await submit(oren, 'Submit it');

  await openProposal(zara, TITLE);
  await submit(zara, 'Admit and open the vote');
  for (const voter of [zara, oren, iva, mara]) {
    if (voter !== zara) await openProposal(voter, TITLE);
    await seesDifference(voter);
    await voter.getByRole('radio', { name: 'Yes' }).check();
    await submit(voter, 'Cast my vote');
  }
  await passes({ days: 3 });
  await turnTo(mara, 'Decisions', 'Charter');
  await sees(mara, ADDED);

  await turnTo(iva, 'Iva');
  await follow(iva, 'Step down: A steward');
  await sees(iva, 'you cannot take that back');
  await submit(iva, 'Step down now');
  await sees(iva, 'you are a member and a keeper');
}
