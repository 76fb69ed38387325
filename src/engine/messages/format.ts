// Fills in an ICU pattern. Besides its own arguments, every pattern can use these:
//
//   {hasPlace, select, true {at {place}} other {}}   whether `place` was given and is not empty
//   <b>two votes</b>                                 emphasis
//   <capital>{name}</capital>                        with a capital first letter
//   <spelled>{count}</spelled>                       a small number as a word
//
// An argument that is a `Link` is used as a tag: `<link>the vote</link>`.
// Any argument may be typed text, so each is isolated from the pattern's words.
import { IntlMessageFormat, type Formatters } from 'intl-messageformat';
import { lookUpDeclined, markDatives } from './dative.ts';
import { isolate } from './direction/index.ts';
import { toPlainText, type Link, type Marked, type Part, type Sentence } from './sentence.ts';

export type Values = Readonly<Record<string, Part | Link | number | boolean | null | undefined>>;
export type Format = (values?: Values) => Sentence;
export type ParsedPattern = ReturnType<IntlMessageFormat['getAst']>;

/** What a pattern needs to know about its language. */
export interface Grammar {
  readonly locale: string;
  /** Without this, numbers stay digits. */
  readonly spell?: Format | undefined;
}

const pluralRules = new Map<string, Intl.PluralRules>();

/** Shared by all patterns. By default, each would keep its own plural rules in memory. */
const formatters: Formatters = {
  getNumberFormat: (locale, options) => new Intl.NumberFormat(locale, options as Intl.NumberFormatOptions),
  getDateTimeFormat: (locale, options) => new Intl.DateTimeFormat(locale, options),
  getPluralRules(locale, options) {
    const key = `${String(locale)} ${options?.type}`;
    const rules = pluralRules.get(key) ?? new Intl.PluralRules(locale, options);
    pluralRules.set(key, rules);
    return rules;
  },
};

const isStrong = (part: Part): boolean => typeof part !== 'string' && part.strong === true;

function builtIn(name: string, values: Values, { spell }: Grammar) {
  if (name === 'b') return (parts: Sentence): Marked => ({ text: toPlainText(parts), strong: true });
  if (name === 'capital') return (parts: Sentence) => toPlainText(parts).replace(/^./, (first) => first.toUpperCase());
  if (name === 'spelled') return (parts: Sentence) => spell?.({ count: Number(toPlainText(parts)) }) ?? parts;
  if (!/^has[A-Z]/.test(name)) return undefined;
  return (values[name.charAt(3).toLowerCase() + name.slice(4)] ?? '') !== '';
}

function lookUp(name: string, values: Values, grammar: Grammar) {
  const value = lookUpDeclined(name, (plain) => values[plain]);
  if (typeof value === 'string') return isolate(value);
  if (typeof value === 'object' && value !== null) return { ...value, text: isolate(value.text) };
  if (typeof value !== 'function') return value ?? builtIn(name, values, grammar);
  return (parts: Sentence) => value(toPlainText(parts), parts.some(isStrong) ? 'strong' : undefined);
}

/** The pattern is parsed when it is first used. An argument that was left out prints as nothing. */
export function createFormat(pattern: string | ParsedPattern, grammar: Grammar): Format {
  let parsed: IntlMessageFormat | undefined;
  const source = () => (typeof pattern === 'string' ? markDatives(pattern) : pattern);
  return (values = {}) => {
    parsed ??= new IntlMessageFormat(source(), grammar.locale, undefined, { formatters });
    const scope = new Proxy({}, { has: () => true, get: (_, name: string) => lookUp(name, values, grammar) });
    return parsed.formatToParts<Marked>(scope).map((part) => part.value);
  };
}

export const parsePattern = (pattern: string): ParsedPattern => new IntlMessageFormat(pattern).getAst();
