// A replica compares its clock with the cluster's.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { ClusterClock } from '#engine/event-log/eventstoredb/cluster-clock.ts';
import { Store } from '../../support/eventstoredb-server/index.ts';
import { until } from '../../support/until.ts';
import { SteeredClock } from '../runtime/service.ts';
import { NAMESPACE, Place } from './eventstoredb-place.ts';

const MINUTE = 60_000;
const AHEAD = "this machine's clock is 300 s ahead of the cluster's";

let place: Place;
let here: SteeredClock;
let comparison: ClusterClock;
/** How long the way to the cluster takes. */
let delay: number;
let onSeen = () => {};

const nextCheck = () => new Promise<void>((resolve) => (onSeen = resolve));

beforeEach(async () => {
  const cluster = new SteeredClock('2147-03-02T10:00:00.000Z');
  here = new SteeredClock('2147-03-02T10:05:00.000Z');
  delay = 0;
  const stamp = () => {
    for (const clock of [cluster, here]) clock.pass(delay);
    return cluster.now();
  };
  place = await Place.make({ store: new Store(undefined, stamp) });
  comparison = new ClusterClock(place.other(), NAMESPACE, here, () => onSeen());
  comparison.start();
  while (!comparison.hasCompared) await nextCheck();
});
afterEach(async () => {
  await comparison.stop();
  await place.dispose();
});

test('a clock that is ahead is accepted again once it is corrected', async () => {
  expect(comparison.parted).toBe(AHEAD);
  here.jump(-5 * MINUTE);
  await until(() => comparison.parted === undefined, 'the clocks to agree');
});

test('a check during which the machine was paused does not clear a clock that is ahead', async () => {
  delay = 6 * MINUTE;
  await nextCheck();
  expect(comparison.parted).toBe(AHEAD);
});
