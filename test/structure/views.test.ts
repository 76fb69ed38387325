// A column declared as plain 'json' reads as `unknown`, so everybody who reads it has to cast.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';

const src = new URL('../../src/', import.meta.url);

test('every JSON column of a view says what it holds', () => {
  const textOf = (file: string) => readFileSync(new URL(file, src), 'utf8');
  const withTables = globSync('**/*.ts', { cwd: src }).filter((file) => /\b(temporal|facts)\(/.test(textOf(file)));
  expect(withTables.length).toBeGreaterThan(0);
  expect(withTables.filter((file) => /\w: 'json\??'|json<unknown>/.test(textOf(file)))).toEqual([]);
});
