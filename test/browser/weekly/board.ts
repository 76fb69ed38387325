// One vote elects three stewards. All the present ones stand, and one of them is replaced.
import { expect } from '@jest/globals';
import { barriers } from '../../support/browser.ts';
import { follow, home, openProposal, sees, submit, turnTo } from '../founders.ts';
import type { Group } from '../week/group.ts';

export async function electBoard({ zara, oren, iva, mara, passes }: Group): Promise<void> {
  await turnTo(zara, 'Decisions');
  await follow(zara, 'Make a proposal');
  await follow(zara, 'Hold an election');
  await zara.getByLabel('Which role?').selectOption('Steward');
  await zara.getByLabel('How many people are elected?').fill('3');
  await zara.getByLabel('Replace the present holders').check();
  for (const name of ['Zara', 'Oren', 'Iva', 'Mara']) await zara.getByRole('checkbox', { name }).check();
  expect(await barriers(zara)).toEqual([]);
  await submit(zara, 'See what it would do');
  await submit(zara, 'Submit it');

  await home(oren);
  await follow(oren, 'Review');
  await submit(oren, 'Admit and open the vote');
  for (const voter of [zara, iva, mara, oren]) {
    await openProposal(voter, 'Elect three stewards');
    for (const name of [/^Zara/, /^Mara/, /^Iva/]) await voter.getByRole('checkbox', { name }).check();
    await submit(voter, 'Cast my vote');
  }
  await passes({ days: 6 });
  await openProposal(oren, 'Elect three stewards', 'Decided');
  await sees(oren, 'Passed and carried out');
  await sees(oren, /Elected: (?=.*Iva)(?=.*Mara)(?=.*Zara)/);
  await sees(oren, 'Oren is no longer a steward');
  expect(await barriers(oren)).toEqual([]);
  await home(oren);
  await sees(oren, 'Mara is now a steward');
}
