// Pages never fall back to English, so every refusal needs a text in every language.
import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';
import '#app/app.module.ts';
import { declaredRejections } from '#kernel';
import { WORDS } from '#web/words';

const src = fileURLToPath(new URL('../../src/', import.meta.url));
const source = globSync('**/*.ts', { cwd: src })
  .map((file) => readFileSync(src + file, 'utf8'))
  .join('\n');
// Suites that ran before in this process declare some of their own.
const declared = [...declaredRejections()].filter(([name]) => source.includes(` ${name}: [`));
const names = declared.map(([name]) => name);
const translations = Object.entries(WORDS).filter(([language]) => language !== 'en');

test.each(translations)('every refusal is translated in pages/words/%s/refusals', (_, { refusals }) => {
  expect(names.length).toBeGreaterThan(300);
  expect(names.filter((name) => !refusals(name) || refusals(name) === WORDS.en.refusals(name))).toEqual([]);
});

test('English pages join the declared reason and rule into sentences', () => {
  expect(WORDS.en.refusals('InvitationExpired')).toBe('This invitation has expired. Ask for a new one.');
  const malformed = declared.filter(([, [, reason, rule]]) => reason.endsWith('.') || !rule.endsWith('.'));
  expect(malformed).toEqual([]);
});
