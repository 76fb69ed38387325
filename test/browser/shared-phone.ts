// What people do on a phone that they share.
import { join } from 'node:path';
import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, DESK, PHONE } from '../support/browser.ts';
import { sees, submit } from './founders.ts';

export async function choosePin(page: Page, pin: string): Promise<void> {
  await page.getByLabel('Choose a PIN').fill(pin);
  await page.getByLabel('The same PIN again').fill(pin);
}

export const seesNames = (page: Page) => sees(page, 'Who is using this phone?');

/** From the list of names: two taps and the PIN, whose field must already have the focus. */
export async function unlock(page: Page, name: string, pin: string): Promise<void> {
  await seesNames(page);
  await page.waitForLoadState();
  await submit(page, new RegExp(`^${name}`));
  await page.locator('[name=pin]:focus').waitFor();
  await page.keyboard.type(pin);
  await submit(page, 'Unlock');
}

export const lock = (page: Page) => page.getByRole('button', { name: 'Lock', exact: true }).click();

/** Checks that the page is accessible, and takes its pictures if they are wanted. */
export async function inspect(page: Page, name: string): Promise<void> {
  expect(await barriers(page)).toEqual([]);
  const directory = process.env['BIOLITHIC_TEST_SCREENSHOTS'];
  for (const size of directory ? [DESK, PHONE] : []) {
    await page.setViewportSize(size);
    await page.screenshot({ path: join(directory!, `shared-${name}-${size.width}.png`), fullPage: true });
  }
}
