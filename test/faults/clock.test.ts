// A wall clock that jumps an hour either way: commands are refused by name and no deadline fires until it can be trusted again.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import { instantOf, SimulatedClock } from '#kernel';
import { ClockWatch } from '#runtime';
import { SteeredClock } from '../engine/runtime/service.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { call, done, positionOf } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';

const HOUR = 3_600_000;

describe('a wall clock that jumps', () => {
  let wall = Date.parse('2026-06-21T12:00:00.000Z');
  let steady = 0;
  const clock = { kind: 'system' as const, now: () => wall, monotonic: () => steady };
  const pass = (ms: number, jump = 0): void => {
    wall += ms + jump;
    steady += ms;
  };
  afterEach(() => {
    wall = Date.parse('2026-06-21T12:00:00.000Z');
    steady = 0;
  });

  test.each([
    ['forward', HOUR],
    ['back', -HOUR],
  ])('an hour %s is not trusted', (_, jump) => {
    const watch = new ClockWatch(clock);
    watch.assertTrusted();
    pass(1_000, jump);
    expect(() => watch.assertTrusted()).toThrow(expect.objectContaining({ name: 'ClockUntrusted', status: 503 }));
  });

  test('is trusted again once it agrees with the monotonic clock', () => {
    const watch = new ClockWatch(clock);
    pass(1_000, HOUR);
    expect(() => watch.assertTrusted()).toThrow(expect.objectContaining({ name: 'ClockUntrusted' }));
    pass(1_000, -HOUR);
    watch.assertTrusted();
  });

  test.each([
    ['forward', HOUR],
    ['back', -HOUR],
  ])('an hour %s is accepted after a steady minute, which each further jump restarts', (_, jump) => {
    const watch = new ClockWatch(clock);
    const trustedAfter = (ms: number, by = 0): boolean => {
      pass(ms, by);
      return watch.trusted();
    };
    expect([trustedAfter(0, jump), trustedAfter(59_000, jump), trustedAfter(59_999), trustedAfter(1)]).toEqual([
      false,
      false,
      false,
      true,
    ]);
    expect(watch.drift()).toBe(0);
    expect(trustedAfter(0, 2 * jump)).toBe(false);
  });

  test('moving a simulated clock does not count as a jump', () => {
    const simulated = new SimulatedClock('2147-01-01T00:00:00.000Z');
    const watch = new ClockWatch(simulated);
    simulated.advanceTo('2147-12-31T00:00:00.000Z');
    watch.assertTrusted();
  });
});

describe('a service whose clock jumps', () => {
  let clock: SteeredClock;
  let service: ServiceHere;
  let town: TestTown;

  beforeAll(async () => {
    clock = new SteeredClock(instantOf(Date.now()));
    service = await startTestService({ clock });
    town = await TestTown.found(service);
  });
  afterAll(() => service?.close());

  const party = (name: string) =>
    call(service.url, 'POST', '/parties', {
      token: town.zara.token,
      key: `party-${name}`,
      body: { kind: 'carrier', name },
    });
  const ready = () => call(service.url, 'GET', '/health/ready');
  const typesSince = async (position: number): Promise<string[]> => {
    const response = await fetch(`${service.url}/events?after=${position}`, {
      headers: { authorization: `Bearer ${town.zara.token}` },
    });
    return (await response.text())
      .split('\n')
      .filter(Boolean)
      .map((line) => (JSON.parse(line) as { type: string }).type);
  };

  test.each([
    ['forward', HOUR],
    ['back', -HOUR],
  ])('an hour %s accepts no commands and fires no deadlines until the clock is back', async (way, jump) => {
    const proposal = await town.proposal(`keep-${way}`, [], instantOf(clock.now() + 2_000));
    await town.until(`/proposals/${proposal}`, town.zara.token, ({ state }) => state === 'voting');
    const before = positionOf(
      await done(service.url, 'PUT', `/proposals/${proposal}/ballot`, {
        token: town.zara.token,
        body: { choice: 'yes' },
      }),
    );

    clock.jump(jump);
    const refused = await party(way);
    expect(refused).toMatchObject({ status: 503, body: { name: 'ClockUntrusted', details: { driftMs: jump } } });
    expect(refused.headers.get('retry-after')).toBe('10');
    const report = await ready();
    expect(report).toMatchObject({
      status: 503,
      body: { ready: false, checks: { clock: { ok: false, driftMs: jump }, log: { ok: true }, views: { ok: true } } },
    });
    expect(report.headers.get('retry-after')).toBe('1');
    expect((await call(service.url, 'GET', `/proposals/${proposal}?waitFor=${before}`)).body).toMatchObject({
      state: 'voting',
    });
    // The alarm for the closing rings, by a clock that says that it is over, or far from it.
    clock.pass(1_000);
    await sleep(2_500);
    expect(await typesSince(before)).toEqual([]);

    clock.jump(-jump);
    expect((await ready()).status).toBe(200);
    expect((await party(way)).status).toBe(200);
    expect(await typesSince(before)).toEqual(['community.party-registered.v1']);
    clock.pass(1_500);
    await town.until(`/proposals/${proposal}`, town.zara.token, ({ state }) => state === 'enacted');
    expect((await typesSince(before)).filter((type) => type === 'governance.polls-closed.v1')).toHaveLength(1);
  });

  test('after a sleep, says when it will resume, then closes the vote that fell due and takes commands', async () => {
    const proposal = await town.proposal('keep-asleep', [], instantOf(clock.now() + 2_000));
    await town.until(`/proposals/${proposal}`, town.zara.token, ({ state }) => state === 'voting');
    await done(service.url, 'PUT', `/proposals/${proposal}/ballot`, {
      token: town.zara.token,
      body: { choice: 'yes' },
    });
    clock.jump(8 * HOUR);
    expect(await ready()).toMatchObject({
      status: 503,
      body: { checks: { clock: { reason: expect.stringContaining('resumes in 60 s') } } },
    });
    clock.pass(60_000);
    await town.until(`/proposals/${proposal}`, town.zara.token, ({ state }) => state === 'enacted');
    expect([(await ready()).status, (await party('awake')).status]).toEqual([200, 200]);
  });
});
