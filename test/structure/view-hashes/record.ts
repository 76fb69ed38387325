// `npm run view-hashes`: records the hashes of new views, of new versions, and for new sets of frozen logs.
import { errorMessageOf } from '#kernel';
import * as registry from '#registry.ts';
import { readFrozenLogs } from './frozen-logs.ts';
import { PINS_FILE, projectLogs, recordPins } from './pins.ts';

const { pins } = projectLogs(registry, readFrozenLogs());
try {
  recordPins(PINS_FILE, pins);
  console.error('Wrote test/structure/view-hashes/pins.json.');
} catch (error) {
  console.error(`Nothing was recorded.\n${errorMessageOf(error)}`);
  process.exitCode = 1;
}
