// Titles that name a member are kept without the name.
import { expect, test } from '@jest/globals';
import { regenerateTitles, withoutNames } from '#governance/proposal-state/generated-titles.ts';
import { NOOR } from '../village.ts';

const recall = { kind: 'recall-role', person: NOOR, role: 'steward' };

test.each([
  ['Noor is no longer a steward', 'A member is no longer a steward'],
  ['Noor soll nicht mehr in der Verwaltung sein', 'Ein Mitglied soll nicht mehr in der Verwaltung sein'],
  ['Noor deixa o cargo de administrador', 'Uma pessoa deixa o cargo de administrador'],
])('“%s” is stored without its name, which is restored from the id', (title, unnamed) => {
  const stored = withoutNames({ title, measure: recall });
  expect(stored.title).toBe(unnamed);
  expect(regenerateTitles(stored, (person) => (person === NOOR ? 'Noor' : undefined)).title).toBe(title);
});

test('a reader gets it in their own language', () => {
  const { title } = regenerateTitles({ title: 'A member is no longer a steward', measure: recall }, () => 'Noor', 'pt');
  expect(title).toBe('Noor deixa o cargo de administrador');
});

test('a title that somebody wrote stays as it is', () => {
  for (const text of [
    { title: 'Time for somebody new', measure: recall },
    { title: 'Noor is no longer a steward', measure: { kind: 'resolution' } },
  ])
    expect(withoutNames(text)).toEqual(text);
});

test('the options of an election are treated alike', () => {
  const option = { title: 'Noor becomes a keeper', measure: { kind: 'grant-role', person: NOOR, role: 'keeper' } };
  expect(withoutNames({ title: 'Our keeper', measure: { kind: 'choose-one', options: [option] } })).toMatchObject({
    title: 'Our keeper',
    measure: { options: [{ title: 'A member becomes a keeper' }] },
  });
});
