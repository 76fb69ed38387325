// Titles in the log are recognised by their words, so no translator may change these.
import { expect, test } from '@jest/globals';
import type { OrderOnPerson } from '#community';
import { generateTitle } from '#governance/proposal-state/generated-titles.ts';
import { LANGUAGES, readCatalogue, type Language } from '#messages';

const OFFICES = ['steward', 'keeper', 'guardian', 'chronicler', 'auditor', 'arbiter'];

const PINNED = [
  [
    'en',
    'A member',
    'becomes %',
    'is no longer %',
    'is expelled',
    'a steward,a keeper,a guardian,a chronicler,an auditor,an arbiter',
  ],
  [
    'de',
    'Ein Mitglied',
    'soll künftig % sein',
    'soll nicht mehr % sein',
    'soll nicht mehr dazugehören',
    'in der Verwaltung,im Lager,Wächter,in der Chronik,in der Prüfung,Schiedsperson',
  ],
  [
    'pt',
    'Uma pessoa',
    'assume o cargo de %',
    'deixa o cargo de %',
    'deixa de ser membro',
    'administrador,fiel de armazém,guardião,cronista,auditor,árbitro',
  ],
] as const;

test.each(PINNED)('generated titles keep their words in %s', (language, unnamed, grant, recall, expel, offices) => {
  // An auditor without a name is "Somebody". Titles are recognised by what follows the name.
  const title = (kind: string, role?: string) =>
    generateTitle({ kind, role } as OrderOnPerson, language, role === 'auditor' ? unnamed : undefined);
  const expected = (words: string) => offices.split(',').map((office) => `${unnamed} ${words.replace('%', office)}`);
  expect(OFFICES.map((role) => title('grant-role', role))).toEqual(expected(grant));
  expect(OFFICES.map((role) => title('recall-role', role))).toEqual(expected(recall));
  expect(title('expel-member')).toBe(`${unnamed} ${expel}`);
});

test.each([
  ['en', '– proposed as a steward', '– proposed recall as a steward', '– proposed expulsion'],
  ['de', '– Antrag: künftig in der Verwaltung', '– Antrag: nicht mehr in der Verwaltung', '– Antrag auf Ausschluss'],
  [
    'pt',
    '– proposta para o cargo de administrador',
    '– proposta de destituição do cargo de administrador',
    '– proposta de exclusão',
  ],
  [
    'pt-BR',
    '– proposta para o cargo de administrador',
    '– proposta de destituição do cargo de administrador',
    '– proposta de exclusão',
  ],
] as const)('the titles of what is only proposed keep their words in %s', (language, ...words) => {
  const titles = ['grant-role', 'recall-role', 'expel-member'].map((kind) =>
    generateTitle({ kind, role: 'steward' } as OrderOnPerson, language, 'Ada', 'proposed'),
  );
  expect(titles).toEqual(words.map((one) => `Ada ${one}`));
});

test('a language translates either none of these words, or all of them and is pinned above', () => {
  const keysIn = (language: Language) =>
    Object.keys(readCatalogue(language)).filter((key) => key.startsWith('generatedTitles.'));
  const translating = LANGUAGES.filter((language) => language !== 'pt-BR' && keysIn(language).length > 0);
  expect(['en', ...translating]).toEqual(PINNED.map(([language]) => language));
  for (const language of translating) expect(keysIn(language).toSorted()).toEqual(keysIn('de').toSorted());
});

test('a title is worded in Brazil as it is in Portugal', () => {
  const wordsOf = (language: Language) =>
    Object.entries(readCatalogue(language)).filter(([key]) => key.startsWith('generatedTitles.'));
  expect(wordsOf('pt-BR')).toEqual(wordsOf('pt'));
});
