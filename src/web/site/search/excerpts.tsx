// Shows where a result matches: the words in bold, and the passage around them.
import { toSearchable } from '#engine/kernel/search';
import { contains, type Candidate, type Word } from '#web/finder.ts';

/** In scripts that are written without spaces, each letter counts as a word. */
const WORD = /([\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|[\p{L}\p{N}\p{M}]+)/gu;
/** An excerpt's length before the start of the match, in characters. */
const BEFORE = 40;
/** Its length after that. */
const AFTER = 80;

function matchesAny(text: string, words: readonly Word[]): boolean {
  const terms = toSearchable(text);
  return words.some((word) => contains(terms, word));
}

export const WithMatchesInBold = ({ text, words }: { readonly text: string; readonly words: readonly Word[] }) => (
  <span dir="auto">
    {text.split(WORD).map((part, n) => (n % 2 === 1 && matchesAny(part, words) ? <b>{part}</b> : part))}
  </span>
);

/** The passage around the first word that is found in the texts but not in the title. */
export function excerptOf({ title, texts = [] }: Candidate, words: readonly Word[]): string | undefined {
  const missing = words.filter((word) => !matchesAny(title, [word]));
  const text = texts.find((one) => one !== null && matchesAny(one, missing))?.replaceAll(/\s+/g, ' ');
  if (text === undefined) return undefined;
  const at = [...text.matchAll(WORD)].find(([word]) => matchesAny(word, missing))?.index ?? 0;
  const before = text.slice(0, at);
  const after = text.slice(at);
  return [
    before.length > BEFORE ? `… ${before.slice(-BEFORE).replace(/^\S* /, '')}` : before,
    after.length > AFTER ? `${after.slice(0, AFTER).replace(/ \S*$/, '')} …` : after,
  ]
    .join('')
    .toWellFormed();
}
