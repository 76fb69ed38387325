// `nest start`, in a copy of the checkout, because other suites are using the real dist. checkout.test.ts tries `nest build`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { CHILD_ENV } from '../support/child-env.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { THOROUGH } from '../support/thorough.ts';
import { until } from '../support/until.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const COPIED = ['src', 'scripts', '.swcrc', 'package.json', 'nest-cli.json', 'tsconfig.json', 'tsconfig.build.json'];

let checkout: TemporaryDirectory;
beforeEach(() => {
  checkout = temporaryDirectory();
  for (const path of COPIED) cpSync(join(root, path), join(checkout.path, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(checkout.path, 'node_modules'));
});
afterEach(() => checkout.remove());

/** Runs in a process group of its own, as in a terminal. `ended` waits for every process that shares its output. */
function nest(...args: string[]) {
  const child = spawn('node_modules/.bin/nest', args, { cwd: checkout.path, env: CHILD_ENV, detached: true });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (output += text));
  const ended = once(child, 'close').then(([code]) => ({ code, output }));
  return { child, ended, output: () => output };
}

const SIGTERM = { name: 'SIGTERM', stop: (pid: number) => process.kill(pid, 'SIGTERM') };
const CTRL_C = { name: 'Ctrl-C', stop: (pid: number) => process.kill(-pid, 'SIGINT') };
const STOPS = THOROUGH ? [SIGTERM, CTRL_C] : [SIGTERM];

test.each(STOPS)('nest start serves pages with their styles, and stops cleanly at $name', async ({ stop }) => {
  const { child, ended, output } = nest('start', '--', '--port', '0', '--data', join(checkout.path, 'a town'));
  const address = () => /listens on (\S+) /.exec(output())?.[1];
  try {
    await until(() => address() !== undefined || child.exitCode !== null, 'the service to listen', 280_000);
    expect(output()).toContain('listens on');
    const page = await (await fetch(`${address()}/docs`)).text();
    const styles = await fetch(`${address()}${/\/assets\/\w+\/style\.css/.exec(page)?.[0]}`);
    expect(await styles.text()).toContain('@font-face');
  } finally {
    if (child.pid !== undefined && child.exitCode === null) stop(child.pid);
  }
  expect(await ended).toEqual({ code: 0, output: expect.stringContaining('stopping') });
});
