// The example town takes half a minute to make, so the suites of one run share it.
import { cpSync, existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { readConfig } from '#app/config.ts';
import { Operator } from '#cli/operator.ts';
import { ServiceClient } from '#cli/service-client.ts';
import { readExample } from '#cli/story/example.ts';
import { begin, type Running } from '../cli/biolithic.ts';
import { temporaryDirectory } from './temporary.ts';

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

/** Serves a copy of the example. */
export async function openExample() {
  const files = temporaryDirectory();
  const data = join(files.path, 'example');
  await copyExample(files.path);
  const running = startExample(data);
  const url = (await running.seen(/^Open (http:\S+)\/ /))[1] as string;
  const operator = new Operator(readConfig(['--data', data], {}), new ServiceClient(url));
  const tokens: Record<string, string> = {};
  for (const { key, person } of readExample(data)?.cast ?? [])
    tokens[key] = (await operator.requestTokenFor(person, `token-${key}`)).token;
  async function close(): Promise<void> {
    running.interrupt();
    await running.ended;
    files.remove();
  }
  return { url, tokens, close };
}

/** Picks a person in the example's bar. */
export async function becomeInExample(page: Page, name: string): Promise<void> {
  const bar = page.getByRole('form', { name: 'Example' });
  await bar.locator('summary').click();
  await Promise.all([page.waitForEvent('load'), bar.getByRole('button', { name }).click()]);
}
