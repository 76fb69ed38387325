// Scripts and styles use only what the browsers under `browserslist` in package.json have.
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { tooNewInScripts } from '../support/oldest-browsers/scripts.ts';
import { tooNewInStyles } from '../support/oldest-browsers/styles.ts';
import { temporaryDirectory } from '../support/temporary.ts';

/** Used only after asking whether the browser has them. */
const GUARDED = [
  /^src\/web\/browser\/live\.island\.ts: SharedWorker/,
  /^src\/web\/browser\/push[.-]\S+: (Notification|Push|ServiceWorkerRegistration)/,
];

describe('scripts', () => {
  const files = temporaryDirectory();
  afterAll(() => files.remove());

  test('use nothing that the oldest browsers lack, nor does the code that they bundle', async () => {
    const uses = await tooNewInScripts(globSync('src/**/browser/*.{island,worker}.{ts,tsx}'));
    expect(uses.filter((use) => !GUARDED.some((guarded) => guarded.test(use)))).toEqual([]);
  });

  test('would be reported if they did', async () => {
    writeFileSync(join(files.path, 'library.js'), 'export const last = (list) => list.findLast(Object.hasOwn);');
    writeFileSync(
      join(files.path, 'new.ts'),
      `import { last } from './library.js';
      document.forms[0]?.requestSubmit();
      document.body.role = 'status';
      new Intl.NumberFormat('en', { roundingMode: 'floor' });
      console.log(AbortSignal.timeout(1), structuredClone(last([1].toReversed())), new RegExp('(?<=a)b'));
      console.log([1].includes(1), { at: 1 }.at, new XMLHttpRequest().timeout);`,
    );
    const uses = await tooNewInScripts([join(files.path, 'new.ts')]);
    expect(uses.map((use) => use.replace(/^\S*\//, ''))).toEqual([
      'library.js: .findLast(',
      'library.js: Object.hasOwn',
      'new.ts: (?<=',
      'new.ts: .toReversed(',
      'new.ts: AbortSignal.timeout',
      'new.ts: Array.toReversed',
      'new.ts: Element.role',
      'new.ts: HTMLFormElement.requestSubmit',
      'new.ts: NumberFormatOptions.roundingMode',
      'new.ts: structuredClone',
    ]);
  });
});

describe('styles', () => {
  test('use newer features only under @supports, or where the page is right without them', () => {
    const files = globSync('src/**/*.css');
    expect(files).not.toEqual([]);
    expect(files.flatMap((file) => tooNewInStyles(readFileSync(file, 'utf8')).map((use) => `${file}: ${use}`))).toEqual(
      [],
    );
  });

  test.each([
    ['a:has(b) { color: red }', 'a:has(b): :has'],
    ['a, b:focus-visible { color: red }', 'a,b:focus-visible: :focus-visible'],
    ['a { rotate: 1deg }', 'a: rotate'],
    ['a { height: 1dvh }', 'a: dvh'],
    ['a { overflow: clip }', 'a: overflow: clip'],
    ['a { color: color-mix(in srgb, red, blue) }', 'a: color-mix()'],
    ['@layer base { a { color: red } }', '@layer'],
    ['@supports not (gap: 0) { a { width: 1cqi } }', 'a: cqi'],
  ])('%s would be reported', (css, use) => {
    expect(tooNewInStyles(css)).toEqual([use]);
  });
});
