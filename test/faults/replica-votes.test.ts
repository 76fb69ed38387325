// Votes over two replicas: whichever is asked, however they interleave, lag, or are down for hours, every vote closes once, is certified once and done
// once, every guardian's veto counts once, and every acknowledged ballot counts.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Recorded } from '#kernel';
import { journey } from '../support/journey.ts';
import { expectLawful } from '../support/laws.ts';
import { differingViews } from '../support/rebuilt.ts';
import { BOTH, Replicas } from '../support/replicas.ts';
import type { ServiceHere } from '../support/service.ts';
import type { Townsperson } from '../support/person.ts';
import { call, charterNow, dataOf, done, positionOf, type Reply } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

journey();

const RULES = {
  reading: { seconds: 0 },
  voting: { minutes: 10 },
  outage: {},
  // Every vote is held against its ballots.
  privacy: { usual: 'open', persons: 'open', allowed: ['open'], trustees: 0, release: { days: 7 } },
  contest: { ordinary: { minutes: 10 } },
  disputes: { arbiters: 1, ruling: { minutes: 10 } },
  timelock: { ordinary: { minutes: 10 } },
  veto: {
    guardians: 2,
    grounds: ['unlawful'],
    window: { minutes: 10 },
    override: { quorum: { n: 1, d: 3 }, threshold: { n: 1, d: 2, strict: true }, floor: { n: 0, d: 1 } },
  },
};

let replicas: Replicas;
let town: TestTown;
let voters: Townsperson[];
let [gerda, gustav, aino]: Townsperson[] = [];

beforeAll(async () => {
  // Its clock is as wrong as a clock may be that is not known to be wrong.
  replicas = await Replicas.start(1_500);
  town = await TestTown.found(replicas.services[0] as ServiceHere, RULES);
  [gerda, gustav, aino] = [await town.member('Gerda'), await town.member('Gustav'), await town.member('Aino')];
  await town.elects({ guardian: [gerda.id, gustav.id], arbiter: [aino.id] }, replicas, { minutes: 5 });
  voters = [town.zara, town.oren, town.iva, gerda, gustav, aino, await town.member('Mara')];
});
afterAll(() => replicas?.close());

const stateOf = async (proposal: string): Promise<string> =>
  (
    await done(replicas.urls[0] as string, 'GET', `/proposals/${proposal}?waitFor=${replicas.head}`, {
      token: town.zara.token,
    })
  ).body['state'] as string;

const send = (to: number, by: Townsperson | undefined, method: string, path: string, body?: object): Promise<Reply> =>
  call(replicas.urls[to] as string, method, path, { token: by?.token, ...(body ? { body } : {}) });
/** The same act, sent to both replicas at once, under a key of its own each. */
const sendToBoth = (by: Townsperson | undefined, path: string, body: object): Promise<Reply[]> =>
  Promise.all(BOTH.map((to) => send(to, by, 'POST', path, body)));
const accepted = (replies: readonly Reply[]): Reply[] => replies.filter(({ status }) => status === 200);
const named = (replies: readonly Reply[]): unknown[] =>
  replies.map(({ status, body }) => (status === 200 ? 'done' : body['name'])).toSorted();

const vote = (proposal: string, to: number, by: Townsperson | undefined, choice: string): Promise<Reply> =>
  send(to, by, 'PUT', `/proposals/${proposal}/ballot`, { choice });
const ofType = (type: string): Recorded[] => replicas.history().filter((event) => event.type === type);
const times = (type: string, proposal: string): number =>
  ofType(type).filter(({ data }) => (data as { proposal?: string }).proposal === proposal).length;

/** Everybody votes yes, here or there, and the polls close. */
async function carried(...proposals: readonly string[]): Promise<void> {
  await replicas.settle();
  const replies = await Promise.all(
    proposals.flatMap((proposal) => voters.map((voter, n) => vote(proposal, n % 2, voter, 'yes'))),
  );
  expect(named(replies)).toEqual(replies.map(() => 'done'));
  await replicas.passes({ minutes: 10 });
}

describe('over two replicas', () => {
  interface Cast {
    readonly voter: number;
    readonly to: number;
    readonly choice: string;
  }
  const casts = fc.array(
    fc.record<Cast>({
      voter: fc.nat(6),
      to: fc.constantFrom(...BOTH),
      choice: fc.constantFrom('yes', 'no', 'abstain'),
    }),
    { minLength: 8, maxLength: 24 },
  );

  test('every acknowledged ballot counts, even when the polls close while one replica is cut off', async () => {
    let votes = 0;
    await fc.assert(
      fc.property(casts, casts, fc.constantFrom(...BOTH, undefined), async (early, under, deaf) => {
        const proposal = await town.proposal(`vote-${(votes += 1)}`, []);
        await replicas.settle();
        const frozen = replicas.head;
        const cast = (all: readonly Cast[]): Promise<Reply[]> =>
          Promise.all(all.map(({ voter, to, choice }) => vote(proposal, to, voters[voter], choice)));
        const before = await cast(early);
        let late: Promise<Reply[]> = Promise.resolve([]);
        await replicas.whileDeaf(deaf, async () => {
          late = cast(under);
          replicas.leap({ minutes: 10 });
          for (const { service } of replicas.services) void service.obligations.clockMoved();
          await until(
            () => replicas.history(deaf === 0 ? 1 : 0, frozen).some(({ type }) => type === 'PollsClosed'),
            'the polls are closed',
          );
        });
        const during = await late;
        await replicas.settle();
        for (const reply of [...before, ...during])
          expect(['done', 'SameChoice', 'VotingNotOpen']).toContain(named([reply])[0]);
        const inEffect = new Map(ofType('BallotCast').map((event) => [event.position, event.data]));
        for (const reply of accepted([...before, ...during]))
          expect(inEffect.get(positionOf(reply))).toEqual(dataOf(reply));
        // It may have turned at the last moment, and go on.
        while ((await stateOf(proposal)) !== 'failed' && times('ProposalEnacted', proposal) === 0)
          await replicas.passes({ minutes: 10 });
        expectLawful(replicas.history());
      }),
      { numRuns: 6, endOnFailure: true },
    );
  });

  test('a dispute, a veto, the override vote and a rebase each happen once when sent to both at the last moment', async () => {
    const one = await town.proposal('tidal-gate', []);
    const other = await town.proposal('tidal-gate', [], undefined, 'Another tidal gate');
    await carried(one, other);
    expect([await stateOf(one), await stateOf(other)]).toEqual(['contestable', 'contestable']);

    const claim = {
      irregularity: 'miscount',
      affected: 1,
      remedy: 'recount',
      reasons: 'The tellers were three of one household.',
    };
    const disputes = await sendToBoth(town.iva, `/proposals/${one}/disputes`, claim);
    expect(named(disputes)).toEqual(['DisputedAlready', 'done']);
    const { dispute } = dataOf(accepted(disputes)[0] as Reply);
    await replicas.settle();
    const opinions = await sendToBoth(aino, `/proposals/${one}/disputes/${dispute}/opinions`, {
      finding: 'upheld',
      reasons: 'Let it be counted.',
    });
    expect(named(opinions)).toContain('done');
    expect(accepted(opinions)).toHaveLength(1);
    await replicas.settle();
    expect([times('DisputeRuled', one), times('VoteRecounted', one)]).toEqual([1, 1]);

    await replicas.passes({ minutes: 10 });
    expect(await stateOf(one)).toBe('timelocked');
    const veto = { ground: 'unlawful', reasons: 'The river is nobody’s to close.' };
    const vetoes = (
      await Promise.all([gerda, gustav].map((guardian) => sendToBoth(guardian, `/proposals/${one}/veto`, veto)))
    ).flat();
    expect(accepted(vetoes)).toHaveLength(2);
    expect([times('VetoCast', one), times('ProposalVetoed', one), times('OverrideVotingOpened', one)]).toEqual([
      2, 1, 1,
    ]);

    // The other one comes into force meanwhile.
    await carried(one);
    expect([await stateOf(one), await stateOf(other)]).toEqual(['contestable', 'enacted']);
    await replicas.passes({ minutes: 10 });
    await replicas.passes({ minutes: 10 });
    expect(await stateOf(one)).toBe('needs-rebase');
    const writtenAgainst = await charterNow(replicas.urls[0] as string);
    const rebases = await Promise.all(
      BOTH.map((to) =>
        send(to, town.oren, 'POST', `/proposals/${one}/rebase`, {
          title: 'Tidal gate',
          prose: `As it is now, told ${to}.`,
          writtenAgainst,
          measure: { kind: 'adopt-protocol', protocol: 'tidal-gate', clauses: [] },
        }),
      ),
    );
    expect(named(rebases)).toEqual(['NoRebaseNeeded', 'done']);
    expect(times('ProposalRebased', one)).toBe(1);
    expectLawful(replicas.history());
  });

  test('after both were down for hours, overdue work is done once, in deadline order', async () => {
    const closings = [50, 20, 40, 30];
    const proposals: string[] = [];
    for (const minutes of closings)
      proposals.push(await town.proposal(`down-${minutes}`, [], replicas.in({ minutes })));
    await replicas.settle();
    await Promise.all(proposals.flatMap((proposal) => voters.map((voter, n) => vote(proposal, n % 2, voter, 'yes'))));
    const before = replicas.head;

    await replicas.areDown({ hours: 7 });
    await replicas.settle();
    const closed = replicas
      .history(0, before)
      .filter(({ type }) => type === 'PollsClosed')
      .map(({ data }) => closings[proposals.indexOf((data as { proposal: string }).proposal)]);
    expect(closed).toEqual([20, 30, 40, 50]);
    for (const proposal of proposals) expect(await stateOf(proposal)).toBe('contestable');
    expectLawful(replicas.history());
  });

  test('both have the same history, and their views match it', async () => {
    expect(replicas.history(1)).toEqual(replicas.history(0));
    for (const replica of BOTH) expect(await differingViews(replicas.data(replica))).toEqual([]);
  });
});

test('a replica whose clock is minutes ahead closes no vote early, and refuses no ballot cast in time', async () => {
  const wrong = await Replicas.start(5 * 60_000);
  try {
    const place = await TestTown.found(wrong.services[0] as ServiceHere, RULES);
    const proposal = await place.proposal('keep-it', []);
    await place.until(`/proposals/${proposal}`, place.zara.token, ({ state }) => state === 'voting');
    wrong.leap({ minutes: 6 });
    await Promise.all(wrong.services.map(({ service }) => service.obligations.clockMoved()));
    const [right, ahead] = await Promise.all(
      wrong.urls.map((url, n) =>
        call(url, 'PUT', `/proposals/${proposal}/ballot`, {
          token: [place.zara, place.oren][n]?.token,
          body: { choice: 'yes' },
        }),
      ),
    );
    expect(right).toMatchObject({ status: 200 });
    expect(ahead).toMatchObject({ status: 503, body: { name: 'LogUnavailable' } });
    const { body } = await call(wrong.urls[1] as string, 'GET', '/health/ready');
    expect(body).toMatchObject({
      ready: false,
      checks: { log: { ok: false, reason: "this machine's clock is 300 s ahead of the cluster's" } },
    });
    expect(wrong.history().some(({ type }) => type === 'PollsClosed')).toBe(false);
  } finally {
    await wrong.close();
  }
});
