// Gives Jest the order and the shards of order.ts. On a fresh checkout Jest has no timings of its own to go by.
import Sequencer from '@jest/test-sequencer';
import { divideIntoShards, slowestFirst } from './order.ts';

export default class SlowestFirst extends Sequencer {
  sort(tests) {
    // Jest's own sort notes each suite's last duration, which its progress bar needs.
    return slowestFirst(super.sort(tests));
  }

  shard(tests, { shardIndex, shardCount }) {
    return divideIntoShards(tests, shardCount)[shardIndex - 1];
  }
}
