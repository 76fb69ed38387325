// Who has read what is not open to every member: once a day for each reader, matter and person, so that reading a lot fills no log.
import { expect, test } from '@jest/globals';
import {
  disclosureDecider,
  disclosuresView,
  disclosureStream,
  type DisclosureEvent,
  type DisclosedMatter,
} from '#community';
import { given, NOON } from '../../support/given.ts';

const read = (matter: DisclosedMatter, ...persons: readonly string[]): DisclosureEvent => ({
  type: 'MatterDisclosed',
  data: { reader: 'iva', matter, persons },
});
const reading = (matter: DisclosedMatter, ...persons: readonly string[]) =>
  ['RecordDisclosure', read(matter, ...persons).data] as const;

test('a second read on the same day is not recorded again', () => {
  given(disclosureDecider)
    .when(...reading('claim', 'mara', 'nils', 'mara'))
    .then(read('claim', 'mara', 'nils'));
  given(disclosureDecider, read('claim', 'mara'))
    .when(...reading('claim', 'mara', 'nils'))
    .then(read('claim', 'nils'));
  given(disclosureDecider, read('claim', 'mara'))
    .when(...reading('claim', 'mara'))
    .thenNothing();
  given(disclosureDecider, read('claim', 'mara'))
    .when(...reading('suspension', 'mara'))
    .then(read('suspension', 'mara'));
  given(disclosureDecider, read('claim', 'mara'))
    .when(...reading('log'))
    .then(read('log'));
  given(disclosureDecider, read('log'))
    .when(...reading('log'))
    .thenNothing();
});

test('each reader has a stream for each day', () => {
  expect(disclosureStream('iva', NOON)).toBe('disclosure-iva-2026-06-21');
});

test('each person concerned finds the read, and a read of everybody’s data is listed under no single person', () => {
  const row = (matter: DisclosedMatter, person: string | null) => ({ reader: 'iva', matter, person, at: NOON });
  given(disclosuresView, read('claim', 'mara', 'nils'), read('log')).then('disclosure', {
    '1 mara': row('claim', 'mara'),
    '1 nils': row('claim', 'nils'),
    '2 everybody': row('log', null),
  });
});
