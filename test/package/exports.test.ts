// The package's exported names are promised. `npm run record` adds new ones to exports.json, and removes none.
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from '@jest/globals';
import { EVERY_MEMBER } from '#engine/runtime/views';
import { maySee } from '#kernel';
import { catalogue } from '#registry.ts';
import { FORMAT_NOTICED } from '#runtime';
import { readFrozenLogs } from '../structure/view-hashes/frozen-logs.ts';
import { ENTRIES, LIBRARY, listExports, readRecordedExports, type Exports } from './exports.ts';

let exported: Exports;
beforeAll(() => void (exported = listExports()));

test('the package exports the recorded names, and no others', () => {
  expect(exported).toEqual(readRecordedExports());
});

test.each(Object.entries(ENTRIES))('the types of %s declare exactly what it exports', (entry, file) => {
  const types = readFileSync(new URL(`${file}.d.ts`, LIBRARY), 'utf8');
  const declared = [...types.matchAll(/^export declare (?:class|const|function) (\w+)/gm)].map(([, name]) => name);
  expect(declared.toSorted()).toEqual(exported[entry]?.toSorted());
});

test('an event has a class if, and only if, it can arrive', () => {
  const events = Object.values(readFrozenLogs())
    .flat(2)
    .filter(({ type }) => type !== FORMAT_NOTICED);
  const arriving = new Set(
    events.filter((event) => maySee(EVERY_MEMBER, catalogue.audienceOf(event))).map(({ type }) => type),
  );
  const hasClass = (type: string) => exported['biolithic/events']?.includes(type);
  const seen = [...new Set(events.map(({ type }) => type))];
  expect(seen.length).toBeGreaterThan(300);
  expect(seen.filter((type) => hasClass(type) !== arriving.has(type))).toEqual([]);
});
