// The service is stopped and started at random while votes and waits run. Each gets its full time, and each ends.
import { afterEach, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { newPrivateKey, publicKeyOf, sealBallot, type Sealing } from '#governance/voting/sealing.ts';
import { instantOf, msOf, SimulatedClock, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { findFreePort } from '../support/free-port.ts';
import { expectLawful } from '../support/laws.ts';
import { SEED } from '../support/seed.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { openTown } from '../support/town-builders.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const LIMIT = 2 * HOUR;
const EACH = { hours: 12 };
const LENGTH = 12 * HOUR;
const RULES = {
  outage: { hours: 2 },
  reading: { seconds: 0 },
  voting: EACH,
  canvass: EACH,
  contest: { ordinary: EACH, close: EACH },
  disputes: { arbiters: 1, ruling: EACH },
  privacy: { usual: 'open', persons: 'open', allowed: ['sealed'], trustees: 0, release: EACH },
  veto: {
    guardians: 1,
    grounds: ['unlawful'],
    window: EACH,
    override: { quorum: { n: 1, d: 3 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  },
};

/** For each event that sets a deadline: which period that is of, and the property that holds it. */
const DEADLINES: Record<string, readonly [period: string, property: string]> = {
  VotingOpened: ['vote', 'closesAt'],
  OverrideVotingOpened: ['vote', 'closesAt'],
  VotingExtended: ['vote', 'closesAt'],
  VotingClosed: ['canvass', 'canvassUntil'],
  CanvassExtended: ['canvass', 'canvassUntil'],
  UnsealingBegan: ['keys', 'until'],
  ProposalContestable: ['contest', 'until'],
  ProposalTimelocked: ['veto', 'vetoUntil'],
  DisputeOpened: ['ruling', 'until'],
  RulingExtended: ['ruling', 'until'],
};

type Span = { from: number; to: number };

/** Each period in the log, from its start to its latest deadline. A veto ends its period early, so that one is left out. */
function periodsIn(events: readonly Recorded[]): Map<string, Span & { kind: string }> {
  const periods = new Map<string, Span & { kind: string }>();
  const vetoed = new Set<string>();
  for (const event of events) {
    const data = event.data as Record<string, string>;
    const { proposal = '' } = data;
    if (event.type === 'ProposalVetoed') {
      periods.delete(`${proposal} veto`);
      vetoed.add(proposal);
    }
    const [period, property = ''] = DEADLINES[event.type] ?? [];
    const until = data[property];
    if (!period || !until) continue;
    const kind = vetoed.has(proposal) && period !== 'ruling' ? `override ${period}` : period;
    const key = `${proposal} ${kind}`;
    periods.set(key, { kind, from: periods.get(key)?.from ?? event.time, to: msOf(until) });
  }
  return periods;
}

const timeUp = ({ from, to }: Span, outages: readonly Span[]) =>
  outages.reduce((up, one) => up - Math.max(0, Math.min(to, one.to) - Math.max(from, one.from)), to - from);

let cleanUp = async () => {};
afterEach(() => cleanUp());

/** Runs three proposals to their ends, on a service that is up and down for each pair of minutes in turn, and then stays up. */
async function holdVotes(schedule: readonly (readonly [up: number, down: number])[]) {
  const files = temporaryDirectory();
  const argv = ['--port', String(await findFreePort())];
  const town = await openTown({ data: files.path, argv, rules: RULES });
  let here: ServiceHere = town.service;
  cleanUp = async () => {
    cleanUp = async () => {};
    await here.close();
    files.remove();
  };
  const { zara, oren, iva, does } = town;
  const now = () => here.service.stores.clock.now();
  const passes = (ms: number) => here.passTime(instantOf(now() + ms));
  const read = async (path: string) => (await does(zara, `GET ${path}?waitFor=${await town.head()}`)).body;

  const goro = await town.member('Goro');
  await town.elects({ guardian: [goro.id] }, town, { hours: 6 });
  const [asta, bela] = [await town.member('Asta'), await town.member('Bela')];
  await town.passes({ days: 1 });
  const first = await town.head();

  // Its papers are never counted, and nobody disputes or vetoes it.
  const onPaper = await town.callsVote({ title: 'Ferry', measure: { kind: 'resolution' } });
  // It is disputed without a ruling, and then vetoed.
  const opposed = await town.callsVote({ title: 'Bridge', measure: { kind: 'resolution' } });
  // Its trustees never release their keys.
  const draft = { title: 'Tunnel', prose: 'So.', measure: { kind: 'resolution' }, privacy: 'sealed' };
  const sealed = await town.makes(asta, 'POST /proposals', draft);
  await does(asta, `POST /proposals/${sealed}/submission`);
  await does(zara, `POST /proposals/${sealed}/admission`);
  const trusteeKeys = town.founders.map(() => publicKeyOf(newPrivateKey()));
  for (const [n, trustee] of town.founders.entries())
    await does(trustee, `POST /proposals/${sealed}/trustee-keys`, { key: trusteeKeys[n] });
  await does(zara, `POST /proposals/${sealed}/freeze`, { trusteeKeys });
  await passes(0);

  await town.opensHall(onPaper, asta, bela);
  for (const officer of [asta, bela])
    await does(officer, `PUT /proposals/${onPaper}/stations/hall/voters/${goro.id}`, {});
  for (const voter of [zara, oren, iva, asta, bela])
    for (const id of [onPaper, opposed]) await does(voter, `PUT /proposals/${id}/ballot`, { choice: 'yes' });
  const { vote, sealing } = (await read(`/proposals/${sealed}/sealing`)) as { vote: string; sealing: Sealing };
  const choice = await sealBallot(sealing, { vote, voter: iva.id }, 'yes');
  await does(iva, `PUT /proposals/${sealed}/ballot`, { choice });

  let isDisputed = false;
  async function staysUp(ms: number) {
    for (const end = now() + ms; now() < end;) {
      await passes(Math.min(4 * HOUR, end - now()));
      const { state, contestableUntil } = await read(`/proposals/${opposed}`);
      if (state === 'timelocked')
        await does(goro, `POST /proposals/${opposed}/veto`, { ground: 'unlawful', reasons: 'It is not ours.' });
      if (state !== 'contestable' || isDisputed || msOf(String(contestableUntil)) <= now()) continue;
      const claim = { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'It was dark.' };
      await does(bela, `POST /proposals/${opposed}/disputes`, claim);
      isDisputed = true;
    }
    await passes(0);
  }
  function history() {
    const { log } = here.service.stores;
    const events: Recorded[] = [];
    for (let at = 0; at < log.head().position; at += 500)
      events.push(...log.readAll(at, 500).flatMap((one) => toRecordedEvent(catalogue, one) ?? []));
    return events;
  }
  const periods = () => periodsIn(history().filter(({ position }) => position > first));
  const isOver = () => [...periods().values()].every(({ to }) => to <= now());

  const outages: Span[] = [];
  const expectFullTime = () => {
    const long = outages.filter(({ from, to }) => to - from > LIMIT);
    const short = [...periods().values()].filter((period) => timeUp(period, long) < LENGTH);
    expect(short).toEqual([]);
  };
  for (const [up, down] of schedule) {
    await staysUp(up * MINUTE);
    if (isOver()) break;
    const outage = { from: now(), to: now() + down * MINUTE };
    outages.push(outage);
    await here.close();
    here = await startTestService({ data: files.path, argv, clock: new SimulatedClock(outage.to) });
    // The deadlines have moved by the time that the service is ready.
    expectFullTime();
  }
  const endedOnSchedule = isOver();
  while (!isOver()) await staysUp(LENGTH);

  expectFullTime();
  const states = await Promise.all(
    [onPaper, opposed, sealed].map(async (id) => (await read(`/proposals/${id}`))['state']),
  );
  expect(states).toEqual(['enacted', 'veto-upheld', 'failed']);
  expect(new Set([...periods().values()].map(({ kind }) => kind))).toEqual(
    new Set(['vote', 'canvass', 'keys', 'contest', 'ruling', 'veto', 'override vote', 'override contest']),
  );
  expect(here.service.obligations.status()).toMatchObject({ aside: [] });
  expectLawful(history());
  const longest = Math.max(...[...periods().values()].map((period) => timeUp(period, outages)));
  await cleanUp();
  return { endedOnSchedule, longest };
}

const schedules = fc.array(fc.tuple(fc.integer({ min: 1, max: 900 }), fc.integer({ min: 1, max: 1_500 })), {
  minLength: 12,
  maxLength: 12,
});

test('no vote or wait loses time to an outage that is longer than the charter’s', async () => {
  const property = fc.property(schedules, async (schedule) => void (await holdVotes(schedule)));
  // Each run starts the service a dozen times, which is too slow for shrinking.
  await fc.assert(property, { seed: SEED, numRuns: 3, endOnFailure: true });
}, 900_000);

test('a computer that is off every night still ends each vote and wait, and gives none much more than its time', async () => {
  const { endedOnSchedule, longest } = await holdVotes(Array.from({ length: 20 }, () => [5 * 60, 19 * 60] as const));
  expect(endedOnSchedule).toBe(true);
  expect(longest).toBeLessThan(1.5 * LENGTH);
}, 300_000);
