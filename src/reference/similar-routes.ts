// Finds the routes that a wrong address probably meant.
import type { RefusedCall } from '#http';
import { findSimilarName } from '#kernel';

type Route = RefusedCall['routes'][number];

/** What the API calls the things that pages, the manual and programmers have other words for. */
const API_WORDS = new Map([
  ['admit', 'admission'],
  ['alarms', 'incidents'],
  ['annual-reports', 'documentaries'],
  ['attempts', 'siphon-attempts'],
  ['blocked-offers', 'denied-offers'],
  ['books', 'ledger'],
  ['calls', 'calls-for-help'],
  ['charter', 'community'],
  ['custody', 'lots'],
  ['decisions', 'proposals'],
  ['disputes', 'cases'],
  ['emails', 'notices'],
  ['handovers', 'transfers'],
  ['log', 'record'],
  ['material-custody', 'lots'],
  ['meetings', 'sessions'],
  ['openapi', 'openapi.json'],
  ['people', 'members'],
  ['projections', 'views'],
  ['protocol-status', 'protocols'],
  ['replay', 'rebuild'],
  ['rules', 'protocols'],
  ['sabotage-reports', 'sabotage'],
  ['stock', 'lots'],
  ['submit', 'submission'],
  ['votes', 'ballot'],
]);

/** A vote is a stage of its proposal. Only under a proposal does the word mean one person's ballot. */
const toApiWord = (word: string, index: number): string =>
  word === 'votes' && index === 0 ? 'proposals' : (API_WORDS.get(word) ?? word);

/** Anybody can send a long address, and each of its parts is compared with every known word. */
const MAX_PARTS = 8;
const MAX_SUGGESTIONS = 3;

const partsOf = (path: string): string[] => path.split('/').filter(Boolean);
const wordsOf = ({ path }: Route): string[] => partsOf(path).filter((part) => !part.startsWith('{'));
const toPlural = (word: string): string => `${word.replace(/y$/, 'ie')}s`;

/** The known word that a part of an address stands for, in spite of its case, its number or a typo. */
function recognise(part: string, known: readonly string[]): string | undefined {
  const typed = part.toLowerCase();
  const exact = [typed, toPlural(typed)].find((word) => known.includes(word));
  return exact ?? findSimilarName(typed, known, typed.length > 8 ? 2 : 1);
}

function keepLowest<T>(all: readonly T[], cost: (one: T) => number): T[] {
  const costs = all.map(cost);
  const least = Math.min(...costs);
  return all.filter((_, at) => costs[at] === least);
}

const countShared = (route: Route, words: readonly string[]): number =>
  wordsOf(route).filter((word) => words.includes(word)).length;

/** Prefers the routes with most of the words, then with fewest other words, then with as many ids, then the method. */
function findNearest(routes: readonly Route[], words: readonly string[], ids: number, method: string): Route[] {
  const costs: readonly ((route: Route) => number)[] = [
    (route) => -countShared(route, words),
    (route) => wordsOf(route).length,
    (route) => Math.abs(partsOf(route.path).length - wordsOf(route).length - ids),
    (route) => Number(route.method !== method),
  ];
  return costs.reduce(
    keepLowest,
    routes.filter((route) => countShared(route, words) > 0),
  );
}

/** Reads the address both in the API's words and as it stands, because a word such as "disputes" has both meanings. */
export function findSimilarRoutes({ path, method, routes }: RefusedCall): Route[] {
  const known = [...new Set([...API_WORDS.keys(), ...routes.flatMap(wordsOf)])];
  const parts = partsOf(path)
    .slice(0, MAX_PARTS)
    .map((part) => recognise(part, known));
  const typed = parts.filter((word) => word !== undefined);
  // What comes before the first known word is a prefix, such as /api/v1. Any other unknown part is an id.
  const ids = parts.length - parts.findIndex(Boolean) - typed.length;
  const found = [typed.map(toApiWord), typed].flatMap((words) =>
    findNearest(routes, words, ids, method).map((route) => ({ route, shared: countShared(route, words) })),
  );
  const best = keepLowest(found, ({ shared }) => -shared).map(({ route }) => route);
  return [...new Set(best)].slice(0, MAX_SUGGESTIONS);
}
