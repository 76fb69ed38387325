// What an outage is over two replicas: that one of them is away is none, that both are is one, found once by whichever comes first.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { msOf, type Recorded } from '#kernel';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { BOTH, Replicas } from '../support/replicas.ts';
import type { ServiceHere } from '../support/service.ts';
import { done } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';

let replicas: Replicas;
let town: TestTown;

beforeAll(async () => {
  replicas = await Replicas.start(1_500);
  town = await TestTown.found(replicas.services[0] as ServiceHere, {
    reading: {},
    voting: { hours: 1 },
    lateSwing: { n: 0, d: 1 },
    outage: { minutes: 20 },
  });
});
afterAll(() => replicas?.close());

type Extended = Recorded<Extract<ProposalEvent, { type: 'VotingExtended' }>>;
const extensions = (proposal: string): readonly Extended[] =>
  replicas
    .history()
    .filter(
      (event): event is Extended =>
        event.type === 'VotingExtended' && (event.data as { proposal: string }).proposal === proposal,
    );
const isCertified = (proposal: string): boolean =>
  replicas
    .history()
    .some(({ type, data }) => type === 'ProposalCertified' && (data as { proposal: string }).proposal === proposal);

describe('a vote that an outage of twenty minutes would extend', () => {
  test('closes on time if one replica was cut off throughout, because the other recorded the signs of life', async () => {
    const proposal = await town.proposal('one-away', []);
    await replicas.settle();
    await replicas.whileDeaf(1, async () => {
      for (let step = 0; step < 5; step += 1) {
        replicas.leap({ minutes: 10 });
        await (replicas.services[0] as ServiceHere).service.obligations.clockMoved();
      }
    });
    await replicas.passes({ minutes: 11 });
    expect([extensions(proposal), isCertified(proposal)]).toEqual([[], true]);
  });

  test('is extended once, by the time that both replicas were down', async () => {
    const proposal = await town.proposal('both-away', []);
    await replicas.settle();
    await replicas.passes({ minutes: 10 });
    await replicas.areDown({ minutes: 30 });
    for (let step = 0; step < 3; step += 1) await replicas.passes({ minutes: 10 });
    const found = extensions(proposal);
    expect(found).toMatchObject([{ data: { reason: 'Outage', missed: [{}] } }]);
    const [{ from, to } = { from: '', to: '' }] = found[0]?.data.missed ?? [];
    // What the clocks differ by, and no more.
    expect(Math.abs(msOf(to) - msOf(from) - 1_800_000)).toBeLessThan(10_000);
    expect(isCertified(proposal)).toBe(false);
    for (let step = 0; step < 4; step += 1) await replicas.passes({ minutes: 10 });
    expect([extensions(proposal).length, isCertified(proposal)]).toEqual([1, true]);
  });
});

describe('a task whose taker does not report', () => {
  const reopenings = (task: string) =>
    BOTH.map(
      (replica) =>
        replicas
          .history(replica)
          .filter(({ type, data }) => type === 'IncidentTaskOverdue' && (data as { task: string }).task === task)
          .length,
    );

  async function taken(): Promise<string> {
    const post = async (path: string, body: object) =>
      (await done(replicas.urls[0] as string, 'POST', path, { token: town.zara.token, body })).body;
    await post('/incidents', { kind: 'leak' });
    const { incident } = replicas.history().findLast(({ type }) => type === 'IncidentOpened')!.data as {
      incident: string;
    };
    const task = (await post(`/incidents/${incident}/tasks`, { title: 'Shut the valve' }))['id'] as string;
    await post(`/incidents/${incident}/tasks/${task}/taking`, { minutes: 10 });
    await replicas.settle();
    return task;
  }

  test('opens again once, although both replicas find it overdue', async () => {
    const task = await taken();
    await replicas.passes({ minutes: 9 });
    expect(reopenings(task)).toEqual([0, 0]);
    await replicas.passes({ minutes: 2 });
    expect(reopenings(task)).toEqual([1, 1]);
  });

  test('opens again once if it falls due while both are down, and not at the next restart', async () => {
    const task = await taken();
    for (let restart = 0; restart < 2; restart += 1) {
      await replicas.areDown({ minutes: 11 });
      await replicas.settle();
      expect(reopenings(task)).toEqual([1, 1]);
    }
  });
});
