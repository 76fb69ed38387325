// What a query keeps beside a view's file.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Memo, MEMO_SUFFIX } from '#engine/runtime/views/memo.ts';
import { ViewDirectory } from '#engine/runtime/views/view-directory.ts';
import { temporaryDirectory } from '../../../support/temporary.ts';

const VALUE = new Map([['iva', 10n]]);
let place: ReturnType<typeof temporaryDirectory>;
let file: string;

beforeEach(async () => {
  place = temporaryDirectory();
  file = join(place.path, 'paydays-v1.1.sqlite');
  await new Memo(file).keep('stamp', VALUE);
});
afterEach(() => place.remove());

test('it outlasts a restart, but only under its stamp', async () => {
  expect([...(await new Memo(file).recall<typeof VALUE>('stamp'))!]).toEqual([...VALUE]);
  expect(await new Memo(file).recall('another')).toBeUndefined();
});

test.each([
  ['empty', (bytes: Buffer) => bytes.subarray(0, 0)],
  ['torn', (bytes: Buffer) => bytes.subarray(0, -5)],
  ['damaged', (bytes: Buffer) => bytes.with(20, bytes[20]! ^ 1)],
])('a file that is %s counts as none', async (_, spoil) => {
  writeFileSync(file + MEMO_SUFFIX, spoil(readFileSync(file + MEMO_SUFFIX)));
  expect(await new Memo(file).recall('stamp')).toBeUndefined();
});

test('one that cannot be written is still kept in memory', async () => {
  const memo = new Memo(join(place.path, 'missing', 'file'));
  await memo.keep('stamp', VALUE);
  expect(await memo.recall('stamp')).toBe(VALUE);
});

test('it goes with its view’s file', () => {
  const directory = new ViewDirectory(place.path);
  directory.remove(file);
  directory.release();
  expect(existsSync(file + MEMO_SUFFIX)).toBe(false);
});
