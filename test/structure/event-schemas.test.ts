import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { EVENT_FORMAT } from '#engine/event-log/event-format.ts';
import { catalogue } from '#registry.ts';
import { readDataSchemas } from '#reference/data-schemas.ts';
import { generateEventSchemas } from '../../scripts/event-schemas/generate.ts';
import { fingerprintOf, readFormats, withFingerprint } from './event-formats.ts';

const committed = readFileSync(new URL('../../src/reference/event-schemas.json', import.meta.url), 'utf8');

test('the committed schemas of events match their types', () => {
  if (committed !== generateEventSchemas())
    throw new Error('An event’s type or comment has changed. Run `npm run record`, and commit the result.');
});

test('every event has a schema', () => {
  expect(Object.keys(readDataSchemas().events).toSorted()).toEqual(catalogue.types().toSorted());
});

test('the events are those of their format, which `npm run record` records', () => {
  const formats = readFormats();
  expect(formats).toEqual(withFingerprint(formats, EVENT_FORMAT, fingerprintOf(committed)));
});

test('the released formats are those that the manual gives a commit', () => {
  const manual = readFileSync(new URL('../../docs/operations.md', import.meta.url), 'utf8');
  const rows = [...manual.matchAll(/^\| [\d.]+ \| `\w+` \|.*event format (\d+)/gm)];
  expect(Object.keys(readFormats().released)).toEqual(rows.map(([, format]) => format));
});

test('a released format keeps its fingerprint, and the next one gets its own', () => {
  const formats = { released: { 7: 'old' }, unreleased: {} };
  expect(withFingerprint(formats, 7, 'old')).toEqual(formats);
  expect(() => withFingerprint(formats, 7, 'new')).toThrow('format 7 is released. Raise EVENT_FORMAT');
  expect(withFingerprint(formats, 8, 'new')).toEqual({ released: { 7: 'old' }, unreleased: { 8: 'new' } });
});
