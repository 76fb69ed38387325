// Starts the slowest suites first, so that no core stands idle at the end, and divides them into shards of equal time.
import Sequencer, { type ShardOptions } from '@jest/test-sequencer';
import { secondsOf } from './times.ts';

type Suite = Parameters<Sequencer['cacheResults']>[0][number];

/** These wait until `browser/every-page` has made the example town, so they must not take the first places beside it. */
const WAITS_FOR_EXAMPLE = /\/(example|crawl-plan)\.test/;
const WAITING_RANK_SECONDS = 60;

function rankOf({ path }: Suite): number {
  const seconds = secondsOf(path);
  return WAITS_FOR_EXAMPLE.test(path) ? Math.min(seconds, WAITING_RANK_SECONDS) : seconds;
}

/** Ties go by path, because Jest finds the files in another order on every machine. */
const highestFirst = (tests: Suite[], valueOf: (suite: Suite) => number): Suite[] =>
  tests.toSorted((a, b) => valueOf(b) - valueOf(a) || (a.path < b.path ? -1 : 1));

export default class SlowestFirst extends Sequencer {
  override async sort(tests: Suite[]): Promise<Suite[]> {
    // Jest's own sort notes each suite's last duration, which its progress bar needs.
    return highestFirst(await super.sort(tests), rankOf);
  }

  /** Gives each suite in turn to the shard that has the least to do. */
  override shard(tests: Suite[], { shardIndex, shardCount }: ShardOptions): Suite[] {
    const shards = Array.from({ length: shardCount }, () => ({ seconds: 0, tests: [] as Suite[] }));
    for (const test of highestFirst(tests, ({ path }) => secondsOf(path))) {
      const lightest = shards.reduce((best, shard) => (shard.seconds < best.seconds ? shard : best));
      lightest.seconds += secondsOf(test.path);
      lightest.tests.push(test);
    }
    return shards[shardIndex - 1]?.tests ?? [];
  }
}
