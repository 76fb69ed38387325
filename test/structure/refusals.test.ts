// Pages never fall back to English, so every refusal needs a text in every language.
import { expect, test } from '@jest/globals';
import '../../src/app.module.ts';
import { declaredRejections } from '../../src/kernel/index.ts';
import { WORDS } from '../../src/pages/words/index.ts';

const names = [...declaredRejections().keys()];
const translations = Object.entries(WORDS).filter(([language]) => language !== 'en');

test.each(translations)('every refusal is translated in pages/words/%s/refusals', (_, { refusals }) => {
  expect(names.filter((name) => !refusals(name) || refusals(name) === WORDS.en.refusals(name))).toEqual([]);
});

test('English pages join the declared reason and rule into sentences', () => {
  expect(WORDS.en.refusals('InvitationExpired')).toBe('This invitation has expired. Ask for a new one.');
  const malformed = [...declaredRejections()].filter(([, [, reason, rule]]) => reason.endsWith('.') || !rule.endsWith('.'));
  expect(malformed).toEqual([]);
});
