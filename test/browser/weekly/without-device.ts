// A member without a phone is added by name. Two stewards enter her ballot in a vote that had a typo at first.
import { expect } from '@jest/globals';
import { barriers } from '../../support/browser.ts';
import { follow, home, sees, submit, turnTo, openProposal, vote } from '../founders.ts';
import type { Group } from '../week/group.ts';

export async function addByName({ zara, oren, iva }: Group): Promise<void> {
  await turnTo(zara, 'People');
  await follow(zara, 'Add by name');
  await zara.getByLabel('Their names').fill('Rosa Quay');
  expect(await barriers(zara)).toEqual([]);
  await submit(zara, 'Ask the other stewards to confirm');
  for (const steward of [oren, iva]) {
    await home(steward);
    await sees(steward, 'Zara wants to add Rosa Quay as a member');
    expect(await barriers(steward)).toEqual([]);
    await submit(steward, 'Confirm');
  }
  await sees(iva, 'Rosa Quay is a member.');
}

export async function mendTypoAndEnterBallot({ zara, oren, iva, mara, passes }: Group): Promise<void> {
  const submitAndOpen = async (title: string) => {
    await zara.getByLabel('Title').fill(title);
    await submit(zara, 'See what it would do');
    await submit(zara, 'Submit it');
    await home(oren);
    await follow(oren, 'Review');
    await submit(oren, 'Admit and open the vote');
  };
  await turnTo(zara, 'Decisions');
  await follow(zara, 'Make a proposal');
  await follow(zara, /resolution/i);
  await zara.getByLabel('What and why?').fill('It needs it.');
  await submitAndOpen('Pant the shed');
  await openProposal(zara, 'Pant the shed');
  await follow(zara, 'Take the vote back');
  await submit(zara, 'Take it back and correct it');
  await submitAndOpen('Paint the shed');

  await follow(oren, 'Enter their ballot');
  await oren.getByRole('radio', { name: 'Yes' }).check();
  expect(await barriers(oren)).toEqual([]);
  await submit(oren, 'Enter this ballot');
  await home(iva);
  await submit(iva, 'I heard it too');
  await vote([zara, oren, mara], 'Paint the shed');
  await passes({ days: 6 });
  await turnTo(mara, 'Decisions', 'Decided');
  await mara.getByRole('listitem').filter({ hasText: 'Paint the shed' }).getByText('4 yes').waitFor();
}
