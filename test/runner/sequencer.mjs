// Starts the slow suites first, so that no core stands idle at the end. On a fresh checkout Jest has no timings to go by.
import Sequencer from '@jest/test-sequencer';

const SLOWEST_FIRST = [
  // This one makes the example town. The other suites that need it come later, so that no worker only waits for it.
  /browser\/every-page/,
  /tours\/tours|faults\/(replica|damage|kill)/,
  /test\/(faults|contract|visibility|app|engine\/http)\//,
  /test\/(cli|browser|bench|package|engine\/(runtime|event-log))\/|laws/,
  /test\/journeys\//,
  /./,
];

const rank = ({ path }) => SLOWEST_FIRST.findIndex((pattern) => pattern.test(path));

export default class SlowFirst extends Sequencer {
  sort(tests) {
    return super.sort(tests).toSorted((a, b) => rank(a) - rank(b));
  }
}
