// A trial starts today, and keeps its time across restarts. It is never mixed up with a real community.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { openSqliteLog } from '#event-log';
import { msOf, SimulatedClock, systemClock, type Clock } from '#kernel';
import { Person } from '../support/person.ts';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { begin, biolithic, withTrial } from './biolithic.ts';

let data: TemporaryDirectory;
beforeEach(() => void (data = temporaryDirectory()));
afterEach(() => data.remove());

async function createLog(clock: Clock): Promise<void> {
  const log = await openSqliteLog({ directory: data.path, namespace: 'biolithic', clock });
  await log.shutdown();
}

const readTrialClock = (): Promise<number> =>
  withTrial(data.path, async (url) => msOf((await new Person(url).reads('/clock')).body.now));

test('a new trial starts at the present time', async () => {
  const before = Date.now();
  const now = await readTrialClock();
  expect(now).toBeGreaterThanOrEqual(before);
  expect(now).toBeLessThanOrEqual(Date.now());
});

test('a trial that has skipped ahead resumes at its last event', async () => {
  const clock = new SimulatedClock('2027-01-01T00:00:00Z');
  const service = await startTestService({ data: data.path, clock });
  clock.advanceTo('2147-03-01T12:00:00Z');
  await TestTown.found(service);
  await service.close();
  const started = Date.now();
  const sinceLastEvent = (await readTrialClock()) - clock.now();
  expect(sinceLastEvent).toBeGreaterThan(0);
  expect(sinceLastEvent).toBeLessThanOrEqual(Date.now() - started);
});

test('a real community cannot be started as a trial', async () => {
  await createLog(systemClock);
  const { code, stderr } = await biolithic('start', '--trial', '--data', data.path, '--port', '0');
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining('holds a real community') });
});

test('a trial’s directory cannot be started as a real community', async () => {
  await createLog(new SimulatedClock(0));
  const { code, stderr } = await biolithic('start', '--data', data.path, '--port', '0');
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining('go on with --trial') });
});

test('somebody who leaves out the flag, and so gets a new community, is told where the trial is', async () => {
  mkdirSync(join(data.path, 'data-trial'));
  const service = begin(['start', '--port', '0'], { cwd: data.path });
  await service.seen(/no community here yet/);
  service.interrupt();
  expect((await service.ended).stdout).toContain('add --trial');
});
