// Mara attaches a quote to her proposal, and Oren opens it.
import { readFile } from 'node:fs/promises';
import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { follow, openProposal, sees, submit } from '../founders.ts';
import { TRUCK, type Group } from './group.ts';

const quoteFor = (price: string): Buffer => Buffer.from(`%PDF-1.4\nOne pallet truck: ${price}\n`.padEnd(48_000));

async function attaches(page: Page, name: string, buffer: Buffer): Promise<void> {
  await page.getByLabel('A photo or document').setInputFiles({ name, mimeType: 'application/pdf', buffer });
  await submit(page, 'Attach it');
}

export async function attachQuote({ mara, oren }: Group): Promise<void> {
  await openProposal(mara, TRUCK);
  await follow(mara, 'Attach a file');
  await attaches(mara, 'Last year.pdf', quoteFor('£790'));
  await sees(mara, 'Last year.pdf');

  // That was the wrong file.
  await follow(mara, 'Add, replace or remove files');
  await follow(mara, 'Replace Last year.pdf');
  await attaches(mara, 'Quote £850.pdf', quoteFor('£850'));

  await openProposal(oren, TRUCK);
  const files = oren.getByRole('group', { name: 'Attached files' });
  expect(await files.getByRole('listitem').allInnerTexts()).toEqual([expect.stringMatching(/Quote £850.pdf\s+46 kB/)]);
  const [download] = await Promise.all([oren.waitForEvent('download'), files.getByRole('link').click()]);
  expect(download.suggestedFilename()).toBe('Quote £850.pdf');
  expect(await readFile(await download.path(), 'utf8')).toContain('One pallet truck: £850');
}
