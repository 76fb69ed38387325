// Setting up and building, tried on a miniature checkout.
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';

const root = fileURLToPath(new URL('../../', import.meta.url));

let checkout: string;
beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), 'checkout-'));
  for (const path of ['scripts', '.swcrc', 'package.json', 'nest-cli.json', 'tsconfig.json', 'tsconfig.build.json'])
    cpSync(join(root, path), join(checkout, path), { recursive: true });
});
afterEach(() => rmSync(checkout, { recursive: true }));

function write(path: string, text = ''): void {
  mkdirSync(dirname(join(checkout, path)), { recursive: true });
  writeFileSync(join(checkout, path), text, { mode: 0o755 });
}
const read = (path: string): string => readFileSync(join(checkout, path), 'utf8');
const leftovers = (): string[] => readdirSync(checkout).filter((name) => name.startsWith('.staging'));
const run = (script: string, ...args: string[]) =>
  spawnSync(process.execPath, [`scripts/${script}.mjs`, ...args], {
    cwd: checkout,
    encoding: 'utf8',
    env: { ...process.env, npm_lifecycle_event: 'build', PATH: `${checkout}/tools:${process.env['PATH']}` },
  });

describe('setup', () => {
  beforeEach(() => {
    const version = '1.0.0';
    const packages = {
      'node_modules/pino': { version },
      'node_modules/jest': { version, dev: true },
      'node_modules/mac': { version, optional: true },
    };
    write('package-lock.json', JSON.stringify({ packages }));
    write('node_modules/pino/package.json', JSON.stringify({ version }));
    // This npm prints what it was asked to install, and fails.
    write('tools/npm', '#!/bin/sh\ncat package.json; exit 1');
  });

  test('does nothing when everything needed is installed, whatever else is there', () => {
    write('node_modules/extra/package.json', '{}');
    expect(run('setup', '--lean')).toMatchObject({ status: 0, stderr: '' });
  });

  test('installs the test tools when they are needed', () => {
    expect(run('setup').stderr).toContain('"jest"');
  });

  test('installs again when a version differs, without the test tools', () => {
    write('node_modules/pino/package.json', '{"version":"0.9.0"}');
    const { stderr } = run('setup', '--lean');
    expect(stderr).toContain('"fastify"');
    expect(stderr).not.toContain('"jest"');
  });

  test('keeps npm’s settings, but not the flags of a global install or a dry run', () => {
    write('tools/npm', '#!/bin/sh\necho "[$npm_config_global$npm_config_dry_run$npm_config_cache]"; exit 1');
    const env = {
      PATH: `${checkout}/tools`,
      npm_config_global: 'true',
      npm_config_dry_run: 'true',
      npm_config_cache: 'kept',
    };
    expect(
      spawnSync(process.execPath, ['scripts/setup.mjs'], { cwd: checkout, encoding: 'utf8', env }).stderr,
    ).toContain('[kept]');
  });

  test('says on Windows what to use instead', () => {
    const windows = 'data:text/javascript,Object.defineProperty(process, "platform", { value: "win32" })';
    const result = spawnSync(process.execPath, ['--import', windows, 'scripts/setup.mjs'], {
      cwd: checkout,
      encoding: 'utf8',
    });
    expect(result).toMatchObject({ status: 1, stderr: expect.stringMatching(/WSL.*Docker/) });
  });

  test('says on an older Node which one is needed', () => {
    const older = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "24.21.0" })';
    const result = spawnSync(process.execPath, ['--import', older, 'scripts/setup.mjs'], {
      cwd: checkout,
      encoding: 'utf8',
    });
    expect(result).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('needs Node 26 or later, and this is 24.21.0'),
    });
  });

  test('changes nothing when npm fails', () => {
    expect(run('setup')).toMatchObject({ status: 1, stderr: expect.stringContaining('The installation failed') });
    expect(read('node_modules/pino/package.json')).toContain('1.0.0');
    expect(leftovers()).toEqual([]);
  });
});

describe('a build', () => {
  beforeEach(() => {
    symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'));
    for (const file of [
      'web/site/assets/style.css',
      'web/site/assets/icon.svg',
      'web/site/assets/yard.webmanifest',
      'web/browser/a.island.ts',
      'web/pages/custody/intake/browser/yard.island.ts',
      'web/pages/custody/trade/browser/prices.island.ts',
      'web/site/reference/api-reference.css',
    ])
      write(`src/${file}`);
    // The build packs the yard's texts for each language.
    for (const path of [
      'src/engine/messages',
      'src/locales',
      'src/web/pages/custody/intake/texts.ts',
      'src/web/pages/custody/intake/event.texts.ts',
    ])
      cpSync(join(root, path), join(checkout, path), { recursive: true });
    // The real one loads every event. .ci/package checks its output.
    write('scripts/library/write.mjs', '');
    write('dist/cli.js', 'before');
  });

  test('replaces the previous one, and drops files whose source is gone', () => {
    write('dist/gone.js');
    write('src/cli.ts', 'export const after: number = 1;');
    expect(run('build').status).toBe(0);
    expect(read('dist/cli.js')).toContain('after = 1');
    expect(existsSync(join(checkout, 'dist/gone.js'))).toBe(false);
  });

  test('keeps the chunks that a running service may still load, for a day', () => {
    for (const file of ['dist/recent-ABCD2345.js', 'dist/old-ABCD2345.js', 'src/cli.ts']) write(file);
    utimesSync(join(checkout, 'dist/old-ABCD2345.js'), 0, 0);
    expect(run('build').status).toBe(0);
    expect(readdirSync(join(checkout, 'dist')).filter((file) => file.includes('ABCD'))).toEqual(['recent-ABCD2345.js']);
  });

  test('that fails leaves the previous one in place', () => {
    write('src/cli.ts', 'export const = ;');
    expect(run('build')).toMatchObject({ status: 1, stderr: expect.stringContaining('cli.ts') });
    expect(read('dist/cli.js')).toBe('before');
    expect(leftovers()).toEqual([]);
  });

  const nest = (command: string) => spawnSync('node_modules/.bin/nest', [command], { cwd: checkout, encoding: 'utf8' });

  test('is also what nest build makes', () => {
    write('src/cli.ts', 'export const after: number = 1;');
    expect(nest('build').status).toBe(0);
    expect(read('dist/cli.js')).toContain('after = 1');
    expect(existsSync(join(checkout, 'dist/web/assets/style.css'))).toBe(true);
  });

  test.each(['build', 'start'])('that fails makes nest %s fail, and leaves the previous one in place', (command) => {
    write('src/cli.ts', "import './missing.ts';");
    expect(nest(command)).toMatchObject({ status: 1, stderr: expect.stringMatching(/missing\.ts.*The build failed/s) });
    expect(read('dist/cli.js')).toBe('before');
  });
});
