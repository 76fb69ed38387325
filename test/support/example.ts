// The example town takes half a minute to make, so the suites of one run share it.
import { cpSync, existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { begin, type Running } from '../cli/biolithic.ts';

export const startExample = (data: string): Running =>
  begin(['start', '--example', '--data', data, '--port', '0', '--log-level', 'error']);

/** Jest's workers have the same parent. With `--watch`, a new build gets a new town. */
const built = statSync(new URL('../../dist/cli.js', import.meta.url)).mtimeMs;
const shared = join(tmpdir(), `biolithic-example-${process.ppid}-${built}`);
const finished = join(shared, 'finished');

async function make(data: string): Promise<void> {
  // What an interrupted start has left behind.
  mkdirSync(`${data}.making`, { recursive: true });
  writeFileSync(join(`${data}.making`, 'half'), '');
  const running = startExample(data);
  await running.seen(/^Open /);
  running.interrupt();
  await running.ended;
}

/** Copies all that the first start left: `example` in this directory is its data. */
export async function copyExample(directory: string): Promise<void> {
  const made = join(shared, 'made');
  const isFirst = mkdirSync(shared, { recursive: true }) !== undefined;
  if (isFirst) await make(join(made, 'example')).finally(() => writeFileSync(finished, ''));
  while (!existsSync(finished)) await sleep(200);
  if (!existsSync(join(made, 'example', 'example.json'))) throw new Error('another suite failed to make the example');
  cpSync(made, directory, { recursive: true });
}

/** Picks a person in the example's bar. */
export async function becomeInExample(page: Page, name: string): Promise<void> {
  const bar = page.getByRole('form', { name: 'Example' });
  await bar.locator('summary').click();
  await Promise.all([page.waitForEvent('load'), bar.getByRole('button', { name }).click()]);
}
