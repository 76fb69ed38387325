// A member without a phone is added by name, and each other steward confirms with one tap.
import { expect } from '@jest/globals';
import { barriers } from '../../support/browser.ts';
import { follow, home, sees, submit, turnTo } from '../founders.ts';
import type { Group } from '../week/group.ts';

export async function addByName({ zara, oren, iva }: Group): Promise<void> {
  await turnTo(zara, 'People');
  await follow(zara, 'Add by name');
  await zara.getByLabel('Their name').fill('Rosa Quay');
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
