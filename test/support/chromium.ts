// Finds and starts the machine's Chromium, for tests and benchmarks.
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium, type Browser } from 'playwright-core';

/** The headless shell needs half the CPU time of a whole browser. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

function isProgram(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** @throws Error if BIOLITHIC_CHROMIUM names no program: whoever sets it expects these tests to run. */
export function findChromium(): string | undefined {
  const named = process.env['BIOLITHIC_CHROMIUM'];
  if (named) {
    if (!isProgram(named)) throw new Error(`BIOLITHIC_CHROMIUM is ${named}, which is no program`);
    return named;
  }
  const directories = (process.env['PATH'] ?? '').split(delimiter).filter((directory) => directory !== '');
  return NAMES.flatMap((name) => directories.map((directory) => join(directory, name))).find(isProgram);
}

/** Flags that stop Chromium from contacting anything but the pages under test. */
const SILENT = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-quic',
];

/** No emulated graphics card, fewer processes, and no new frame for each page of a site. */
const FRUGAL = [
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--in-process-gpu',
  // This flag overrides Playwright's, so the last two entries repeat its list.
  '--enable-features=NetworkServiceInProcess2,RenderDocument:level/subframe,CDPScreenshotNewSurface,SkipListAccountsWithoutGaiaCookies',
];

/** Turns the sandbox off for root, since Chromium refuses to start otherwise. */
export const startChromium = (executablePath: string): Promise<Browser> =>
  chromium.launch({ executablePath, args: [...SILENT, ...FRUGAL], chromiumSandbox: process.getuid?.() !== 0 });
