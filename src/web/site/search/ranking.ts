// Orders the results: first by how many of the words they contain, then by where they contain them, then by date.
import { toSearchable, wordsOf, type Searchable } from '#engine/kernel/search';
import type { Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { contains, type Candidate, type Group, type Word } from '#web/finder.ts';
import { findCandidates } from './finders.ts';
import { toPhrase, type Query } from './query.ts';

/** Figures to compare in turn. Higher is better. */
type Score = readonly [matched: number, ...others: number[]];

export interface Results {
  readonly group: Group;
  readonly hits: readonly Candidate[];
  /** Whether the hits contain every word of the query. */
  readonly isFullMatch: boolean;
}

function bestFirst({ score: a }: { readonly score: Score }, { score: b }: { readonly score: Score }): number {
  const at = a.findIndex((figure, n) => figure !== b[n]);
  return at < 0 ? 0 : (b[at] as number) - (a[at] as number);
}

const count = (words: readonly Word[], text: Searchable): number => words.filter((word) => contains(text, word)).length;

const countAtWordStart = (words: readonly Word[], text: Searchable): number =>
  words.filter((word) => word.some((spelling) => text.includes(` ${spelling}`))).length;

const SEASONS = ['winter', 'spring', 'summer', 'autumn'] as const;

/** The words that a date is asked for by. The seasons are the northern ones. */
function describeDate({ say, words }: Visit, at: Instant): string {
  const season = SEASONS[Math.floor((new Date(at).getUTCMonth() + 1) / 3)] ?? 'winter';
  return `${say.full(at)}, ${words.search.vocabulary.seasons[season]}`;
}

function scoreOf(visit: Visit, { words, hints, phrase }: Query, candidate: Candidate) {
  const { title, texts = [], keywords, at } = candidate;
  const inTitle = toSearchable(title);
  const anywhere = (inTitle + toSearchable([keywords, ...texts].join(', '))) as Searchable;
  const date = hints.length > 0 && at !== undefined ? describeDate(visit, at) : '';
  return [
    count(words, anywhere),
    Number(toPhrase(title) === phrase),
    countAtWordStart(words, anywhere),
    countAtWordStart(hints, toSearchable(date)),
    count(words, inTitle),
    countAtWordStart(hints, inTitle),
    at === undefined ? 0 : Date.parse(at),
  ] as const;
}

/** Keeps the candidates that contain the most words. Returns nothing if none contains any. */
function rankGroup(visit: Visit, query: Query, group: Group, candidates: readonly Candidate[]) {
  const ranked = candidates.map((hit) => ({ hit, score: scoreOf(visit, query, hit) })).toSorted(bestFirst);
  if (!ranked[0]?.score[0]) return [];
  const [matched, isWholeTitle, atWordStart, , inTitle] = ranked[0].score;
  const shareOfTitle = inTitle / (wordsOf(ranked[0].hit.title).length || 1);
  const best = ranked.flatMap(({ hit, score }) => (score[0] === matched ? [hit] : []));
  const hits = [...Map.groupBy(best, ({ id, href }) => id ?? href).values()].flatMap((same) => same.slice(0, 1));
  const isAskedFor = countAtWordStart(query.hints, toSearchable(visit.words.search.vocabulary.kinds[group])) > 0;
  const score: Score = [matched, isWholeTitle, Number(isAskedFor), atWordStart, shareOfTitle];
  return [{ group, hits, isFullMatch: matched === query.words.length, score }];
}

/**
 * Searches these groups, and returns those with results, the best first.
 * @param depth how many of the latest matches to consider for each word and each kind of thing
 */
export async function searchGroups(
  visit: Visit,
  query: Query,
  groups: readonly Group[],
  depth: number,
): Promise<Results[]> {
  const wanted = { anyOf: query.words, limit: depth };
  const found = await Promise.all(
    groups.map(async (group) => rankGroup(visit, query, group, await findCandidates(visit, group, wanted))),
  );
  return found.flat().toSorted(bestFirst);
}
