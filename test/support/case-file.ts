// Downloads a case file, and verifies it as a mediator would.
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { verifyCaseFile as checkFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { biolithic, type Exit } from '../cli/biolithic.ts';
import { Browser } from './plain-browser.ts';

export interface TakenFile {
  readonly path: string;
  /** The community's public key, as `/verify` shows it. */
  readonly key: string;
}

/** Downloads the file that the open page offers. Leaves the browser on `/verify`. */
export async function takeCaseFile(page: Page, directory: string): Promise<TakenFile> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Download the case file' }).click(),
  ]);
  const path = join(directory, download.suggestedFilename());
  await download.saveAs(path);
  await page.getByRole('link', { name: 'Check a case file' }).click();
  return { path, key: await page.locator('#community-key').innerText() };
}

/** Needs no service. Exits with 0 and prints "The file is genuine." if all is well. */
export const verifyCaseFile = ({ path, key }: TakenFile): Promise<Exit> =>
  biolithic('verify', 'file', path, `--key=${key}`);

export async function keyShownTo(browser: Browser): Promise<string> {
  return /id="community-key"[^>]*>([^<]+)/.exec((await browser.open('/verify')).html)?.[1] ?? '';
}

/** How far each round of a vote is checked in this person's file. @throws Rejection if the file does not verify */
export async function roundsChecked(
  { url, token }: { readonly url: string; readonly token: string | undefined },
  proposal: string,
): Promise<string[]> {
  const browser = new Browser(url, { authorization: `Bearer ${token}` });
  const { html } = await browser.open(`/case-files/vote/${proposal}`);
  const { votes = [] } = checkFile(Buffer.from(html), await keyShownTo(browser), catalogue).summary.findings;
  return votes.map(({ checked, isAnnulled }) => (isAnnulled ? `${checked}, annulled` : checked));
}
