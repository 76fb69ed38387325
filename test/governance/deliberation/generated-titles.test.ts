// Titles that name a member are kept without the name.
import { expect, test } from '@jest/globals';
import { inMood, regenerateTitles, withoutNames } from '#governance/proposal-state/generated-titles.ts';
import { NOOR } from '../village.ts';

const recall = { kind: 'recall-role', person: NOOR, role: 'steward' } as const;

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

test('a title of what is only proposed loses its name too, and can be turned back', () => {
  const proposed = inMood({ title: 'Noor is no longer a steward', measure: recall }, 'proposed');
  expect(withoutNames(proposed).title).toBe('A member – proposed recall as a steward');
  expect(inMood(proposed, 'done').title).toBe('Noor is no longer a steward');
});

test('a title that somebody wrote stays as it is', () => {
  for (const text of [
    { title: 'Time for somebody new', measure: recall },
    { title: 'Noor is no longer a steward', measure: { kind: 'resolution' } },
  ] as const)
    expect(withoutNames(text)).toEqual(text);
});

test('the options of an election are treated alike', () => {
  const grant = { kind: 'grant-role', person: NOOR, role: 'keeper' } as const;
  const options = [{ option: 'noor', title: 'Noor becomes a keeper', prose: '', measure: grant }];
  const measure = { kind: 'choose-one', method: 'approval', tie: 'lot', options } as const;
  expect(withoutNames({ title: 'Our keeper', measure })).toMatchObject({
    title: 'Our keeper',
    measure: { options: [{ title: 'A member becomes a keeper' }] },
  });
});
