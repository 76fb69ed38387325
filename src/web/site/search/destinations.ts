// Leads a question such as "what is locked now" to the page that answers it.
import { wordsOf } from '#engine/kernel/search';
import { TAB_NAMES, TABS, type TabSpec } from '../frame/sections.ts';
import type { Visit, Words } from '#web/visit.ts';
import type { Candidate, Word } from '#web/finder.ts';
import { MIN_STEM_LENGTH } from './query.ts';

const MAX_PAGES = 3;

interface Destination extends TabSpec {
  readonly name: (words: Words) => string;
  readonly keywords: (words: Words) => string;
}

const keywordsOf = ({ search }: Words): Readonly<Record<string, string>> => search.vocabulary.pages;

const DESTINATIONS: readonly Destination[] = [
  // This page has no tab of its own. It has the readers of the siphon attempts.
  {
    ...TABS.attempts,
    section: 'materials',
    path: '/denied-offers',
    name: ({ defence }) => defence.blocked.title,
    keywords: ({ search }) => search.vocabulary.pages.blocked,
  },
  ...TAB_NAMES.map((tab): Destination => ({
    ...TABS[tab],
    name: ({ frame }) => frame.tabs[tab],
    keywords: (words) => keywordsOf(words)[tab] ?? '',
  })),
];

const fits = (term: string, word: Word): boolean =>
  word.some((spelling) => (spelling.length < MIN_STEM_LENGTH ? term === spelling : term.startsWith(spelling)));

/**
 * The pages that the reader may open, and that match the most words, but at least half of them.
 * @param languages those that the question may be in
 */
export function findPages(visit: Visit, words: readonly Word[], languages: readonly Words[]): Candidate[] {
  const scored = DESTINATIONS.filter(({ isFor }) => isFor?.(visit.viewer) ?? true).map((page) => {
    const terms = languages.flatMap((one) => wordsOf(`${page.name(one)} ${page.keywords(one)}`));
    return { ...page, matched: words.filter((word) => terms.some((term) => fits(term, word))).length };
  });
  const needed = Math.max(1, words.length / 2, ...scored.map(({ matched }) => matched));
  return scored
    .filter(({ matched }) => matched >= needed)
    .slice(0, MAX_PAGES)
    .map(({ path, name, section }) => ({
      href: path,
      title: name(visit.words),
      describe: () => [visit.words.frame[section] !== name(visit.words) && visit.words.frame[section]],
    }));
}
