// The catalogues fit the English texts, and the English texts fit the arguments that their types declare.
import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from '@jest/globals';
import { parseSync } from '@swc/core';
import { englishCatalogue } from '#app/english-catalogue.ts';
import { declaredRejections } from '#kernel';
import { LANGUAGES, parsePattern, readCatalogue, type Catalogue, type Language, type ParsedPattern } from '#messages';
import { wordsIn } from '#web/site/words.ts';
import { isEventForPrograms, isRejectionForPrograms } from './for-programs.ts';

/** These translate every text, except those that only programs cause. Any other language may be partial. */
const COMPLETE: readonly Language[] = ['de', 'pt', 'pt-BR'];
const BUILT_IN_TAGS = ['b', 'capital', 'spelled'];

const src = fileURLToPath(new URL('../../src/', import.meta.url));
const sources = globSync('**/*.ts', { cwd: src }).map((file) => readFileSync(src + file, 'utf8'));

// Suites that ran earlier in this process declare rejections of their own.
const allSource = sources.join('\n');
const rejections = [...declaredRejections()].filter(([name]) => allSource.includes(` ${name}: [`));
const isOurs = (key: string) => !key.startsWith('refusals.') || rejections.some(([name]) => key === `refusals.${name}`);
const english = Object.fromEntries(Object.entries(englishCatalogue()).filter(([key]) => isOurs(key)));

interface Call {
  readonly callee?: { readonly value?: string };
  readonly arguments: readonly { readonly expression: { readonly value: string } }[];
  readonly typeArguments?: { readonly params: readonly { readonly members: readonly { key: { value: string } }[] }[] };
}

function callsIn(node: unknown): Call[] {
  if (typeof node !== 'object' || node === null) return [];
  const isText = ['message', 'pair', 'sentence'].includes((node as Call).callee?.value ?? '');
  return isText ? [node as Call] : Object.values(node).flatMap(callsIn);
}

/** Types are gone at run time, so they are read from the source. */
const declarations = sources
  .filter((source) => /import \{[^}]*\b(message|pair|sentence)\b[^}]*\} from '#messages'/.test(source))
  .flatMap((source) => callsIn(parseSync(source, { syntax: 'typescript', decorators: true })))
  .flatMap((call) => {
    const names = call.typeArguments?.params[0]?.members.map(({ key }) => key.value) ?? [];
    return call.arguments.map(({ expression }) => ({ pattern: expression.value, names }));
  });
const declarationsByPattern = Map.groupBy(declarations, ({ pattern }) => pattern);

function placeholdersIn(parsed: ParsedPattern): string[] {
  return parsed.flatMap((element) => {
    if ('children' in element)
      return [...(BUILT_IN_TAGS.includes(element.value) ? [] : [element.value]), ...placeholdersIn(element.children)];
    if ('options' in element)
      return [element.value, ...Object.values(element.options).flatMap(({ value }) => placeholdersIn(value))];
    return 'value' in element && element.type !== 0 ? [element.value] : [];
  });
}

const placeholdersOf = (pattern: string): string[] => [...new Set(placeholdersIn(parsePattern(pattern)))].toSorted();

const isDeclared = (placeholder: string, names: readonly string[]): boolean =>
  names.some((name) => [name, `has${name.charAt(0).toUpperCase()}${name.slice(1)}`].includes(placeholder));

function faultsOf(text: string, inEnglish: string): string[] {
  const used = placeholdersOf(text);
  const usedInEnglish = placeholdersOf(inEnglish);
  const declared = declarationsByPattern.get(inEnglish);
  // A plain string has no arguments. A template of the record is one too, and names the same things in every language.
  const isKnown = (placeholder: string) =>
    declared?.some(({ names }) => isDeclared(placeholder, names)) ?? usedInEnglish.includes(placeholder);
  const required = declared ? usedInEnglish.filter((name) => inEnglish.includes(`<${name}>`)) : usedInEnglish;
  return [
    ...used.filter((name) => !isKnown(name)).map((name) => `has no argument ${name}`),
    ...required.filter((name) => !used.includes(name)).map((name) => `leaves out ${name}`),
    ...(/(?<!')'[{<]/.test(text) ? ['has a straight apostrophe that hides the placeholder after it: write ’'] : []),
  ];
}

const faultsIn = (catalogue: Catalogue): string[] =>
  Object.entries(catalogue).flatMap(([key, text]) => {
    if (english[key] === undefined) return `${key} has no English text`;
    try {
      return faultsOf(text, english[key]).map((fault) => `${key} ${fault}`);
    } catch (error) {
      return `${key} is not valid ICU: ${String(error)}`;
    }
  });

describe('English', () => {
  test('is valid ICU, and uses only the arguments that its types declare', () => {
    expect(declarations.length).toBeGreaterThan(1000);
    expect(faultsIn(english)).toEqual([]);
    const undeclared = declarations.filter(({ pattern, names }) =>
      placeholdersOf(pattern).some((placeholder) => !isDeclared(placeholder, names)),
    );
    expect(undeclared).toEqual([]);
  });

  test('has no placeholder in a plain string, except in the templates of the record', () => {
    const plain = Object.entries(english).filter(([, text]) => !declarationsByPattern.has(text));
    const unfilled = plain.filter(([key, text]) => text.includes('{') && !/recordSentences|^numbers\./.test(key));
    expect(unfilled).toEqual([]);
  });

  test('joins the reason and the rule of a rejection into sentences', () => {
    expect(wordsIn('en').refusals('InvitationExpired')).toBe('This invitation has expired. Ask for a new one.');
    expect(rejections.length).toBeGreaterThan(300);
    expect(rejections.filter(([, [, reason, rule]]) => reason.endsWith('.') || !rule.endsWith('.'))).toEqual([]);
  });
});

test('every catalogue belongs to a listed language', () => {
  const files = globSync('*.json', { cwd: `${src}locales` }).map((file) => file.replace('.json', ''));
  expect(new Set(['en', ...files])).toEqual(new Set(LANGUAGES));
});

test.each(LANGUAGES.filter((language) => language !== 'en'))(
  'the catalogue %s is valid ICU, with the keys and arguments of the English texts',
  (language) => expect(faultsIn(readCatalogue(language))).toEqual([]),
);

function isForPrograms(key: string): boolean {
  const event = /\brecordSentences\.(\w+)/.exec(key)?.[1];
  const rejection = /^refusals\.(\w+)$/.exec(key)?.[1];
  if (event) return isEventForPrograms(event);
  return rejection !== undefined && isRejectionForPrograms(rejection);
}

test.each(COMPLETE)('the catalogue %s is complete', (language) => {
  const catalogue = readCatalogue(language);
  expect(Object.keys(english).filter((key) => !(key in catalogue) && !isForPrograms(key))).toEqual([]);
});

test('the Brazilian catalogue has only the texts that differ from the Portuguese ones', () => {
  const portuguese = readCatalogue('pt');
  const own = Object.entries(JSON.parse(readFileSync(`${src}locales/pt-BR.json`, 'utf8')));
  expect(own.filter(([key, text]) => text === portuguese[key])).toEqual([]);
});

test('a translation is refused if an apostrophe quotes its placeholder', () => {
  expect(faultsIn({ 'gatherings.announcing.posted': "Publié d'{when}" })).toEqual([expect.stringContaining('write ’')]);
  expect(faultsIn({ 'gatherings.announcing.posted': 'Publié d’{when}' })).toEqual([]);
});
