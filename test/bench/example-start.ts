// How soon the example's first start shows a page, and how much a page that watches slows its year.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { findChromium, startChromium } from '../support/chromium.ts';
import { findFreePort } from '../support/free-port.ts';
import { compared, type Emit, interleaved, SMALLEST } from './harness.ts';
import { listening, newDirectory, ROOT, running } from './product.ts';

/** A first start, up to its first page. */
async function startAnew(flags: readonly string[]) {
  const port = await findFreePort();
  const url = `http://127.0.0.1:${port}/`;
  const began = performance.now();
  const args = ['start', '--data', join(newDirectory(), 'data'), '--port', String(port), ...flags];
  const child = spawn(join(ROOT, 'bin/biolithic'), args, { stdio: ['ignore', 'pipe', 'ignore'] });
  const service = running(child, port, 0);
  while (!(await fetch(url, { headers: { accept: 'text/html' } }).catch(() => undefined))?.ok) {
    if (child.exitCode !== null) throw new Error(`${args.join(' ')} ended before it showed a page`);
    await sleep(10);
  }
  return { ...service, child, url, firstPageAfter: performance.now() - began };
}

async function timeFirstPage(...flags: readonly string[]): Promise<number> {
  const service = await startAnew(flags);
  await service.stop();
  return service.firstPageAfter;
}

/** Seconds from the first page until the finished example listens. */
async function timeYear(watcher?: Browser): Promise<number> {
  const page = await watcher?.newPage();
  const service = await startAnew(['--example']);
  const began = performance.now();
  await Promise.all([page?.goto(service.url), listening(service.child, /^Open http:\/\/127\.0\.0\.1:(\d+)/)]);
  const seconds = (performance.now() - began) / 1000;
  await page?.close();
  await service.stop();
  return seconds;
}

export async function measureExampleStart(quick: boolean, emit: Emit): Promise<void> {
  const first = await interleaved(quick ? 3 : 7, { ours: () => timeFirstPage('--example'), theirs: timeFirstPage });
  emit(
    compared({ name: 'startup/example', unit: 'ms', ...first, against: 'an empty service', bound: ['at most', 2] }),
    'The example’s first page, against an empty service’s',
  );
  const chromium = findChromium();
  if (chromium === undefined) return console.error('The watched year was left out: it needs Chromium.');
  // Two whole years would take minutes.
  if (process.env[SMALLEST]) return;
  const browser = await startChromium(chromium);
  const years = await interleaved(quick ? 1 : 3, { ours: () => timeYear(browser), theirs: timeYear });
  await browser.close();
  emit(
    compared({ name: 'startup/watched-year', unit: 's', ...years, against: 'the same with nobody watching' }),
    'The example’s year while a page watches, against unwatched',
  );
}
