// Tokens: what the full-text index holds of a row, and how it is asked, so that it matches as `kernel/search` does.
//
// FTS5 finds tokens by their beginning only, so the endings of a word are tokens too. A sign that no word contains sets them apart.
import { hasWord, isFoundInside, readingsOf, searchable, termsOf } from '#engine/kernel/search';
import { hash53 } from './columns.ts';

const ENDING = '·';
const CODE = '§';

const codeToken = (code: string): string => CODE + hash53(code).toString(36);

export function tokensOf(text: string, code: string | undefined): string {
  const tokens = new Set(code === undefined ? [] : [codeToken(code)]);
  for (const term of termsOf(text)) {
    tokens.add(term);
    for (let at = 1; at < term.length - 2; at++) {
      const ending = term.slice(at);
      if (isFoundInside(ending)) tokens.add(ENDING + ending);
    }
  }
  return [...tokens].join(' ');
}

/** What FTS5 is asked for. Quoted, so that nothing typed is syntax. undefined: no word was typed. */
export function matchOf(typed: string, names: ReadonlyMap<string, string> = new Map()): string | undefined {
  const codes = [...names].map(([code, name]) => ({ code, name: searchable(name) }));
  const anyFor = (word: string): string =>
    [
      `"${word}" *`,
      ...(isFoundInside(word) ? [`"${ENDING}${word}" *`] : []),
      ...codes.filter(({ name }) => hasWord(name, word)).map(({ code }) => `"${codeToken(code)}"`),
    ].join(' OR ');
  const readings = readingsOf(typed).map((words) => words.map((word) => `(${anyFor(word)})`).join(' AND '));
  return readings.length === 0 ? undefined : readings.join(' OR ');
}
