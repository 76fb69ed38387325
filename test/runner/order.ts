// Starts the slowest suites first, so that no core stands idle at the end, and divides them into shards of equal time.
import { secondsOf } from './times.ts';

interface Suite {
  readonly path: string;
}

/** These wait until `browser/every-page` has made the example town, so they must not take the first places beside it. */
const WAITS_FOR_EXAMPLE = /\/example\.test/;
const WAITING_RANK_SECONDS = 60;

function rankOf(path: string): number {
  const seconds = secondsOf(path);
  return WAITS_FOR_EXAMPLE.test(path) ? Math.min(seconds, WAITING_RANK_SECONDS) : seconds;
}

/** Ties go by path, because Jest finds the files in another order on every machine. */
const highestFirst = <S extends Suite>(suites: readonly S[], valueOf: (path: string) => number): S[] =>
  suites.toSorted((a, b) => valueOf(b.path) - valueOf(a.path) || (a.path < b.path ? -1 : 1));

export const slowestFirst = <S extends Suite>(suites: readonly S[]): S[] => highestFirst(suites, rankOf);

/** Gives each suite in turn to the shard that has the least to do. */
export function divideIntoShards<S extends Suite>(suites: readonly S[], count: number): S[][] {
  const shards = Array.from({ length: count }, () => ({ seconds: 0, suites: [] as S[] }));
  for (const suite of highestFirst(suites, secondsOf)) {
    const lightest = shards.reduce((best, shard) => (shard.seconds < best.seconds ? shard : best));
    lightest.seconds += secondsOf(suite.path);
    lightest.suites.push(suite);
  }
  return shards.map((shard) => shard.suites);
}
