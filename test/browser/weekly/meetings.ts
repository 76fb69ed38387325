// Two weekly meetings: an old decision, a poll for the date, an agreement, a move, and the approval of the first one's minutes.
import { expect } from '@jest/globals';
import { barriers } from '../../support/browser.ts';
import { follow, home, sees, start, submit, turnTo } from '../founders.ts';
import type { Group } from '../week/group.ts';

const MEETING = 'Tuesday meeting';

export async function enterOldDecision({ zara, mara }: Group): Promise<void> {
  await start(zara, 'Enter an earlier meeting');
  await zara.getByLabel('On which day did you meet?').fill('2144-05-12');
  await zara
    .getByLabel('What did you agree?')
    .fill('Members take at most 5 kg of compost a month\nNo dogs in the yard');
  expect(await barriers(zara)).toEqual([]);
  await submit(zara, 'Enter the meeting');
  await sees(zara, 'Entered afterwards on 1 March 2147, by Zara.');
  expect(await barriers(zara)).toEqual([]);

  await turnTo(mara, 'Decisions', 'Decided');
  expect(await barriers(mara)).toEqual([]);
  await follow(mara, 'No dogs in the yard');
  await sees(mara, 'This is an agreement, not a vote.');
  expect(await barriers(mara)).toEqual([]);
}

export async function findDate({ zara, oren, mara }: Group): Promise<void> {
  // From Today, by a member without a role.
  await start(mara, 'Ask the group');
  await mara.getByLabel('Your question').fill('Which evening suits you?');
  await mara.getByLabel('Date 1', { exact: true }).fill('2147-03-06T19:00');
  await mara.getByLabel('Date 2', { exact: true }).fill('2147-03-07T19:00');
  expect(await barriers(mara)).toEqual([]);
  await submit(mara, 'Start the poll');

  for (const member of [oren, zara]) {
    await home(member);
    await follow(member, 'Which evening suits you?');
    await member.getByRole('checkbox', { name: 'Tuesday 7 March' }).check();
    await submit(member, 'Send my answer');
  }
  expect(await barriers(zara)).toEqual([]);
  await follow(zara, 'Call a meeting for Tuesday 7 March, 19:00');
  await zara.getByLabel('What is it called?').fill(MEETING);
  await zara.getByLabel('Does it repeat?').selectOption('Every week');
  await zara.getByLabel('Where?').fill('The shed');
  expect(await barriers(zara)).toEqual([]);
  await submit(zara, 'Call the meeting');
  await sees(zara, 'Every Tuesday');
}

export async function holdFirstMeeting({ zara, mara, passes }: Group): Promise<void> {
  await home(mara);
  await follow(mara, MEETING);
  await mara.getByLabel('Is there something you want to talk about?').fill('The shed’s lock');
  await submit(mara, 'Put it on the agenda');
  await sees(mara, 'Added by Mara');
  expect(await barriers(mara)).toEqual([]);

  await passes({ days: 6, hours: 10 });
  await home(zara);
  await follow(zara, MEETING);
  await submit(zara, 'Open the meeting');
  await sees(zara, 'You are checked in.');

  // Three taps from Today. The cursor is already in the text.
  await home(zara);
  await follow(zara, 'Take the minutes');
  await follow(zara, /We agreed.*The shed’s lock/);
  // A browser applies `autofocus` when it next draws, which may be after the page has loaded.
  await zara.locator('textarea:focus').waitFor();
  await zara.keyboard.type('Buy a new lock');
  await zara.getByLabel('Who does it?').selectOption('Mara');
  await zara.getByLabel('By when?').fill('2147-03-13');
  expect(await barriers(zara)).toEqual([]);
  await submit(zara, 'Record the agreement');
  await sees(zara, 'responsible: Mara, by 13 March 2147');
  expect(await barriers(zara)).toEqual([]);

  await follow(zara, 'Close the meeting');
  await submit(zara, 'Yes, close the meeting');
  expect(await barriers(zara)).toEqual([]);
  await home(mara);
  await sees(mara, 'Yours to do: Buy a new lock');
  expect(await barriers(mara)).toEqual([]);
}

export async function moveAndHoldSecondMeeting({ zara, mara, passes }: Group): Promise<void> {
  await follow(zara, 'The following meeting: Tuesday 14 March, 19:00');
  await follow(zara, 'Change time or place');
  await zara.getByLabel('When does it begin?').fill('2147-03-15T19:00');
  expect(await barriers(zara)).toEqual([]);
  await submit(zara, 'Save the change');
  await home(mara);
  await sees(mara, 'Moved to Wednesday 15 March, 19:00');

  await passes({ days: 8 });
  await home(zara);
  await follow(zara, MEETING);
  await submit(zara, 'Open the meeting');
  await home(mara);
  await follow(mara, MEETING);
  await submit(mara, 'I am here');
  expect(await barriers(mara)).toEqual([]);
  await follow(mara, 'We approved these minutes');
  await submit(mara, 'Yes, we approved them');
  await sees(mara, 'The meeting of 15 March approved the minutes, as Mara confirmed.');
  await submit(mara, /It is done.*Buy a new lock/);

  await follow(zara, 'Close the meeting');
  await submit(zara, 'Yes, close the meeting');
  await sees(zara, 'The following meeting: Tuesday 21 March, 19:00');
}
