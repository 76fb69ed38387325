// Eight members on three phones, set up on the pages.
import type { Page } from 'playwright-core';
import { follow, home, sees, submit, turnTo } from './founders.ts';
import { choosePin, inspect, unlock } from './shared-phone.ts';

const NAMES = ['Zara', 'Oren', 'Iva', 'Rosa', 'João', 'Bea', 'Caio', 'Dina'];

export const pinOf = (name: string) => String(4710 + NAMES.indexOf(name));
export const takes = (page: Page, name: string) => unlock(page, name, pinOf(name));

/** The first time, the phone's owner chooses their own PIN. */
export async function handOver(page: Page, owner?: string): Promise<void> {
  if (owner === undefined) return submit(page, 'They are here with me');
  await page.getByText('They are here with me', { exact: true }).click();
  await choosePin(page, pinOf(owner));
  await inspect(page, `first-pin-${owner}`);
  await submit(page, 'Lock and hand it over');
}

/** The three founders add five members by name, and sign them in on their own phones. */
export async function sharePhones([zara, oren, iva]: readonly [Page, Page, Page]) {
  const phones = [
    [zara, 'Zara', ['Rosa', 'João']],
    [oren, 'Oren', ['Bea', 'Caio']],
    [iva, 'Iva', ['Dina']],
  ] as const;

  await turnTo(zara, 'People');
  await follow(zara, 'Add by name');
  await zara.getByLabel('Their names').fill(
    NAMES.slice(3)
      .map((name, n) => `${n + 1}. ${name}`)
      .join('\n'),
  );
  await submit(zara, 'Ask the other stewards to confirm');
  for (const steward of [oren, iva]) {
    await home(steward);
    await submit(steward, 'Confirm');
  }
  await inspect(iva, 'added');

  for (const [page, owner, guests] of phones) {
    await turnTo(page, 'People');
    await page.locator('.without-sign-in > summary').click();
    for (const name of guests) {
      await follow(page, `Sign them in: ${name}`);
      if (name === 'João') await inspect(page, 'here-with-me');
      await handOver(page, name === guests[0] ? owner : undefined);
      await sees(page, `${name}, choose your PIN.`);
      await choosePin(page, pinOf(name));
      if (name === 'João') await inspect(page, 'new-pin');
      await submit(page, 'Continue');
      if (name === 'João') await inspect(page, 'waiting');
      await submit(page, 'Hand the phone back');
      if (name === 'João') await inspect(page, 'names');
      await takes(page, owner);
    }
  }
  for (const [steward, count] of [
    [oren, 3],
    [iva, 2],
  ] as const) {
    await home(steward);
    await inspect(steward, 'today');
    await steward.locator('main a[href="/relinkings"]').first().click();
    await inspect(steward, 'confirming');
    for (let n = 0; n < count; n += 1) await submit(steward, 'Yes, this is');
  }

  return phones;
}
