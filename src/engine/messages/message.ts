// Declares English texts that take arguments. A text without arguments is a plain string.
//
//   posted: message<{ when: string }>('Posted {when}')        words.posted({ when })
//
// The type lists every argument that a translation may use, even one that English does not need.
import { createFormat, type Format, type Grammar, type Values } from './format.ts';
import { LOCALES } from './languages.ts';
import { toPlainText, type Sentence } from './sentence.ts';

type TextFunction = (values?: Values) => unknown;

/** A text's patterns, and how to build its function from them or from their translations. */
export interface Definition {
  readonly patterns: readonly string[];
  readonly build: (...formats: Format[]) => TextFunction;
}

/** What `<spelled>` writes. It is translated like any other text. */
export const SPELLED =
  '{count, plural, =0 {no} =1 {one} =2 {two} =3 {three} =4 {four} =5 {five} =6 {six} =7 {seven} =8 {eight} =9 {nine} =10 {ten} =11 {eleven} =12 {twelve} other {{count}}}';

export const ENGLISH: Grammar = { locale: LOCALES.en, spell: createFormat(SPELLED, { locale: LOCALES.en }) };

const definitions = new WeakMap<object, Definition>();

export const definitionOf = (text: object): Definition | undefined => definitions.get(text);

function define(patterns: readonly string[], build: Definition['build']): TextFunction {
  const text = build(...patterns.map((pattern) => createFormat(pattern, ENGLISH)));
  definitions.set(text, { patterns, build });
  return text;
}

export const asMessage = (format: Format) => (values?: Values) => toPlainText(format(values));

const asPair = (first: Format, second: Format) => (values?: Values) =>
  [first, second].map((format) => toPlainText(format(values)));

const asSentence = (format: Format) => format;

type Pair = readonly [string, string];

/** A text that becomes a string. */
export function message(pattern: string): () => string;
export function message<V extends Values>(pattern: string): (values: V) => string;
export function message(pattern: string): unknown {
  return define([pattern], asMessage);
}

/** Two texts with the same arguments, such as a subject and its body. Their keys end in `.0` and `.1`. */
export function pair(first: string, second: string): () => Pair;
export function pair<V extends Values>(first: string, second: string): (values: V) => Pair;
export function pair(first: string, second: string): unknown {
  return define([first, second], asPair);
}

/** A text with links or emphasis. */
export function sentence(pattern: string): () => Sentence;
export function sentence<V extends Values>(pattern: string): (values: V) => Sentence;
export function sentence(pattern: string): unknown {
  return define([pattern], asSentence);
}
