// Recounting a certified vote from the log alone.
import { afterEach, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { decideVoteOutcome, type MembershipEvent, type Outcome } from '#community';
import { recountInquiry } from '#governance/counting/recount.ts';
import type { Choice } from '#governance/proposal-state/choice.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import { ballotStream, type BallotEvent } from '#governance/voting/ballot.events.ts';
import { derivedId, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { readLogAsOf } from '#runtime';
import { append } from '../../support/log-of.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import {
  certified,
  frozen,
  inDeliberation,
  needsRebase,
  opened,
  ORDINARY,
  P,
  pollsClosed,
  rebased,
  sealed,
  votingClosed,
} from '../village.ts';

let log: MemoryLog;
afterEach(() => log.shutdown());

const happens = (stream: string, ...events: readonly Event[]): Promise<number> => append(log, stream, ...events);

const voter = (n: number): string => `voter-${n}`;
const admits = (n: number): MembershipEvent => ({
  type: 'MemberAdmitted',
  data: { person: voter(n), roles: ['member'], as: 'founder' },
});

type Deed = readonly [voter: number, choice: Choice | 'withdraw'];

/**
 * Logs a vote with these ballots, mixed with ballots for another proposal, a late admission, and ballots after the
 * close.
 */
async function voted(
  members: number,
  deeds: readonly Deed[],
  late: readonly Deed[] = [],
): Promise<{ pollsClosedAt: number; counts: Record<Choice, number> }> {
  log = new MemoryLog();
  for (let n = 0; n < members; n += 1) await happens(`member-${voter(n)}`, admits(n));
  await happens(proposalStream(P), ...inDeliberation, frozen());
  await happens(`member-${voter(99)}`, admits(99));
  await happens(proposalStream(P), sealed(members), opened);
  const ballots = new Map<number, Choice>();
  const does = async ([n, choice]: Deed, proposal = P): Promise<void> => {
    const data = { proposal, round: 1, voter: voter(n) };
    const event: BallotEvent =
      choice === 'withdraw'
        ? { type: 'BallotWithdrawn', data: { ...data, choice: 'yes' } }
        : { type: 'BallotCast', data: { ...data, choice } };
    await happens(ballotStream(proposal, voter(n)), event);
  };
  for (const deed of deeds) {
    await does(deed);
    const [n, choice] = deed;
    if (choice === 'withdraw') ballots.delete(n);
    else ballots.set(n, choice);
    await does([n, 'no'], 'another');
  }
  const pollsClosedAt = await happens(proposalStream(P), pollsClosed);
  for (const deed of late) await does(deed);
  const counts = { yes: 0, no: 0, abstain: 0 };
  for (const choice of ballots.values()) counts[choice] += 1;
  return { pollsClosedAt, counts };
}

async function certify(
  pollsClosedAt: number,
  counts: Record<Choice, number>,
  roll: number,
  outcome = decideVoteOutcome(ORDINARY, { ...counts, roll }),
): Promise<void> {
  const certificate = certified(counts.yes, counts.no, outcome, counts.abstain, roll);
  await happens(proposalStream(P), votingClosed(pollsClosedAt), {
    ...certificate,
    data: { ...certificate.data, pollsClosedAt },
  });
}

const recounted = (under = {}) =>
  recountInquiry.answer(readLogAsOf(log, catalogue, log.head().position), { proposal: P, under });

test('agrees with an honest certificate, counting only this proposal’s ballots, up to its close, from people on the roll', async () => {
  const deed = fc.tuple(
    fc.nat(5),
    fc.constantFrom('yes' as const, 'no' as const, 'abstain' as const, 'withdraw' as const),
  );
  await fc.assert(
    fc.property(fc.array(deed, { maxLength: 20 }), fc.array(deed, { maxLength: 3 }), async (deeds, late) => {
      const { pollsClosedAt, counts } = await voted(6, deeds, late);
      await certify(pollsClosedAt, counts, 6);
      expect(await recounted()).toMatchObject({
        agrees: true,
        recounted: { ...counts, roll: 6, outcome: decideVoteOutcome(ORDINARY, { ...counts, roll: 6 }) },
      });
      await log.shutdown();
    }),
    { numRuns: 40 },
  );
});

const TWO_TO_ONE: readonly Deed[] = [
  [0, 'yes'],
  [1, 'yes'],
  [2, 'no'],
];

test.each([
  ['a ballot', { yes: 3, no: 0, abstain: 0 }, 4],
  ['the roll', { yes: 2, no: 1, abstain: 0 }, 5],
])('disagrees with a certificate that misstates %s', async (_, counts, roll) => {
  const { pollsClosedAt } = await voted(4, TWO_TO_ONE);
  await certify(pollsClosedAt, counts, roll);
  expect(await recounted()).toMatchObject({
    agrees: false,
    recounted: { yes: 2, no: 1, abstain: 0, roll: 4, outcome: 'passed' },
  });
});

test.each<{ stated: Outcome; actual: Outcome; deeds: readonly Deed[] }>([
  { stated: 'NotApproved', actual: 'passed', deeds: TWO_TO_ONE },
  {
    stated: 'passed',
    actual: 'NotApproved',
    deeds: [
      [0, 'yes'],
      [1, 'no'],
      [2, 'no'],
    ],
  },
  { stated: 'passed', actual: 'NoQuorum', deeds: [[0, 'yes']] },
])(
  'disagrees with a certificate whose figures are right, but which says $stated instead of $actual',
  async ({ stated, actual, deeds }) => {
    const { pollsClosedAt, counts } = await voted(6, deeds);
    await certify(pollsClosedAt, counts, 6, stated);
    expect(await recounted()).toMatchObject({
      agrees: false,
      certificate: { ...counts, roll: 6, outcome: stated },
      recounted: { ...counts, roll: 6, outcome: actual },
    });
  },
);

test('gives the same hash for the same ballots, and a different hash for different ones', async () => {
  const hashes: string[] = [];
  for (const last of ['no', 'no', 'yes'] as const) {
    const { pollsClosedAt, counts } = await voted(4, [
      [0, 'yes'],
      [2, 'abstain'],
      [1, last],
    ]);
    await certify(pollsClosedAt, counts, 4);
    hashes.push((await recounted()).recounted.ballotsHash);
    await log.shutdown();
  }
  expect(hashes[0]).toBe(hashes[1]);
  expect(hashes[2]).not.toBe(hashes[0]);
});

test('gives the result under another rule, and refuses a rule that could not decide', async () => {
  const { pollsClosedAt, counts } = await voted(6, [
    [0, 'yes'],
    [1, 'yes'],
    [2, 'yes'],
    [3, 'no'],
    [4, 'no'],
  ]);
  await certify(pollsClosedAt, counts, 6);
  expect((await recounted()).otherwise).toBeUndefined();
  expect((await recounted({ threshold: { n: 2, d: 3, strict: false } })).otherwise).toEqual({
    rule: { ...ORDINARY, threshold: { n: 2, d: 3, strict: false } },
    outcome: 'NotApproved',
  });
  await expect(recounted({ threshold: { n: 1, d: 3, strict: false } })).rejects.toThrow(
    expect.objectContaining({ name: 'InvalidRules' }),
  );
});

test('recounts a rebased proposal’s last certified vote, and finds none before it was certified', async () => {
  const { pollsClosedAt, counts } = await voted(4, [
    [0, 'yes'],
    [1, 'yes'],
    [2, 'no'],
  ]);
  await certify(pollsClosedAt, counts, 4);
  await happens(proposalStream(P), needsRebase(2), rebased(2), frozen(2), sealed(4), opened);
  await happens(ballotStream(P, voter(3)), {
    type: 'BallotCast',
    data: { proposal: P, round: 2, voter: voter(3), choice: 'no' },
  });
  expect(await recounted()).toMatchObject({ round: 1, agrees: true, recounted: { yes: 2, no: 1 } });
  await expect(
    recountInquiry.answer(readLogAsOf(log, catalogue, pollsClosedAt), { proposal: P, under: {} }),
  ).rejects.toThrow(expect.objectContaining({ name: 'NotCertified' }));
});

test('is refused for an uncertified vote or an unknown proposal', async () => {
  await voted(4, [[0, 'yes']]);
  await expect(recounted()).rejects.toThrow(
    expect.objectContaining({ name: 'NotCertified', details: { phase: 'polls-closed' } }),
  );
  await expect(
    recountInquiry.answer(readLogAsOf(log, catalogue, log.head().position), { proposal: derivedId(P), under: {} }),
  ).rejects.toThrow(expect.objectContaining({ name: 'NoSuchProposal' }));
});
