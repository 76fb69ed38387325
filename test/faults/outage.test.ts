// What the operator is told about an outage of the log. disk.test.ts and cli/dashboard.test.ts cause real ones.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { LogUnavailable, type LogStatus, type OutcomeListener } from '#event-log';
import { createLogger } from '#engine/http/opening';
import { OutageWatch } from '#app/outage-watch.ts';

const BEGAN = { msg: 'the event log is unavailable' };
const ENDED = { msg: 'the event log is available again' };
const FULL = new LogUnavailable('the disk is full', 'none');

let status: LogStatus;
let outcome: OutcomeListener;
let now = 0;
let lines: object[];
let watch: OutageWatch;

beforeEach(() => {
  lines = [];
  status = { state: 'ok', lag: 0 };
  const log = { status: () => status, onOutcome: (told: OutcomeListener) => void (outcome = told) };
  const logger = createLogger('warn', { write: (line) => void lines.push(JSON.parse(line)) });
  watch = new OutageWatch(log, logger, () => now, { monotonic: () => now });
  watch.start();
});
afterEach(() => watch.stop());

function stays(state: LogStatus['state'], seconds: number, reason = 'no leader'): void {
  status = { state, lag: 0, ...(state === 'ok' ? {} : { reason }) };
  for (const end = now + seconds * 1000; now < end; now += 500) watch.checkLogStatus();
}

test('an outage is logged although nobody sends a command, and so is its length', () => {
  stays('unavailable', 60);
  expect(lines).toMatchObject([{ ...BEGAN, reason: 'no leader' }]);
  stays('catching-up', 30);
  stays('ok', 60);
  expect(lines).toMatchObject([BEGAN, { ...ENDED, seconds: 90 }]);
});

test('a log that comes and goes is one outage, and a later one is logged again', () => {
  for (let round = 0; round < 100; round += 1) {
    outcome(FULL);
    stays('unavailable', 1);
    outcome();
    stays('ok', 5);
  }
  stays('ok', 10);
  stays('diverged', 1, 'another history');
  expect(lines).toMatchObject([{ ...BEGAN, reason: 'the disk is full' }, ENDED, { reason: 'another history' }]);
});

test('when appends fail although the status is fine, the outage lasts until one succeeds', () => {
  for (let minute = 0; minute < 5; minute += 1) {
    outcome(FULL);
    stays('ok', 60);
  }
  expect(lines).toMatchObject([BEGAN]);
  outcome();
  stays('ok', 11);
  expect(lines).toMatchObject([BEGAN, ENDED]);
});

test('catching up is no outage at startup, but falling behind later is one', () => {
  stays('catching-up', 60);
  stays('ok', 60);
  expect(lines).toEqual([]);
  stays('catching-up', 1);
  expect(lines).toMatchObject([BEGAN]);
});

test('a service that stops during an outage does not say that it is over', () => {
  stays('unavailable', 1);
  watch.stop();
  expect(lines).toMatchObject([BEGAN]);
});

test('a cluster that comes back with an older history is named, once, although the outage was logged already', () => {
  stays('unavailable', 5);
  stays('diverged', 60, 'another history');
  expect(lines).toMatchObject([BEGAN, { msg: 'the event log is diverged', reason: 'another history' }]);
});
