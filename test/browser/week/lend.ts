// Zara lends two of ten ladders to Mara, sets their day, sees that they are overdue, and records their return.
import type { Page } from 'playwright-core';
import { follow, home, sees, submit, turnTo } from '../founders.ts';
import type { Group } from './group.ts';

async function takeInLadders(keeper: Page): Promise<void> {
  await turnTo(keeper, 'Materials');
  await follow(keeper, 'Take in a load');
  const another = keeper.getByRole('radio', { name: 'A new material' });
  if ((await another.count()) > 0) await another.check();
  await keeper.getByRole('textbox', { name: /Name of the material|What is it\?/ }).fill('Ladders');
  await keeper.getByLabel('Unit').selectOption({ label: 'pieces' });
  await keeper.getByLabel('How much?').fill('10');
  for (const asked of await keeper.getByRole('textbox', { name: /^Where/ }).all()) await asked.fill('The shed');
  await keeper.getByRole('button', { name: /^Take in/ }).click();
  await follow(keeper, /10 × ladders/i);
}

/** Today folds its tasks away when there are many. */
async function openFromToday(page: Page, task: RegExp): Promise<void> {
  await home(page);
  for (const fold of await page.locator('.to-do summary').all()) await fold.click();
  await follow(page, task);
}

export async function lendAndGetBack({ zara, mara, passes }: Group): Promise<void> {
  await takeInLadders(zara);
  await follow(zara, /^Lend$/);
  await zara.getByLabel('To whom?').selectOption({ label: 'Mara' });
  await zara.getByLabel('How much?').fill('2');
  await submit(zara, 'Lend it');
  await zara.getByText('Change the day').click();
  const due = zara.getByLabel('When is it due back?');
  await due.fill((await due.getAttribute('min')) ?? '');
  await submit(zara, 'Save the new day');
  await sees(zara, /Offered to Mara as a loan until/);

  await openFromToday(mara, /2 × ladders/);
  await sees(mara, /It is a loan from the community, and is due back on/);
  await submit(mara, 'Yes, I have it');
  await sees(mara, /Lent to you until/);
  await openFromToday(mara, /Give back 2 × ladders by/);
  await sees(mara, 'I have given it back');

  await passes({ days: 1, hours: 1 });
  await turnTo(mara, 'Materials', 'Loans');
  await sees(mara, 'You have borrowed');
  await sees(mara, 'Overdue');
  await openFromToday(zara, /Overdue: 2 × ladders, lent to Mara until/);
  await submit(zara, 'Record the return');
  await sees(zara, /10 × ladders, held and owned by all\sof\sus/);
  await sees(zara, /2 × ladders came back from Mara on .* Entered by Zara, not confirmed by Mara/);
}
