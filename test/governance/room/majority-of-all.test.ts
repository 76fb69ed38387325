// Laws of a motion that was not announced: the absent could never have defeated it, and it recounts equal.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { decideVoteOutcome, votesNeededAgainstAllOthers, type DecisionRule } from '#community';
import type { Recount } from '#governance/counting/recount.ts';
import { SEED } from '../../support/seed.ts';
import { openAssembly, type Assembly } from './assembly.ts';

let a: Assembly;

beforeAll(async () => {
  a = await openAssembly({ delegation: { allowed: true, topics: [] } });
});
afterAll(() => a.town.close());

const share = fc.integer({ min: 0, max: 6 }).map((n) => ({ n, d: 6 }));

const rules: fc.Arbitrary<DecisionRule> = fc.record({
  quorum: share,
  turnout: share,
  floor: share,
  threshold: fc.constantFrom(
    { n: 1, d: 2, strict: true },
    { n: 1, d: 2, strict: false, tie: 'passes' as const },
    { n: 1, d: 2, strict: false, tie: 'status-quo' as const },
    { n: 2, d: 3, strict: false },
    { n: 3, d: 5, strict: true },
    { n: 1, d: 1, strict: false },
  ),
});

const count = fc.integer({ min: 0, max: 12 });

test('under any rule, a motion passes exactly if it has a quorum and the number of votes that the page names', async () => {
  await fc.assert(
    fc.property(rules, fc.integer({ min: 1, max: 40 }), count, count, count, (rule, yes, no, abstain, absent) => {
      const counts = { yes, no, abstain, roll: yes + no + abstain + absent };
      const passes = decideVoteOutcome({ ...rule, ofAllMembers: true }, counts) === 'passed';
      const hasQuorum = decideVoteOutcome(rule, counts) !== 'NoQuorum';
      expect(passes).toBe(hasQuorum && yes >= votesNeededAgainstAllOthers(rule, counts.roll));
      for (let more = 0; passes && more <= absent; more += 1)
        expect(decideVoteOutcome(rule, { ...counts, no: no + more })).toBe('passed');
    }),
    { seed: SEED, numRuns: 2_000 },
  );
});

test('no motion from the floor passes that the absent could have defeated, and every one recounts equal', async () => {
  const session = await a.opens(await a.calls(), a.members.slice(0, 5));
  // A delegation must not stand in for those who stayed away.
  for (const away of [a.caio, a.dina]) await a.town.does(away, 'PUT /delegations/all', { to: a.zara.id });
  const choice = fc.constantFrom('yes', 'yes', 'yes', 'no', 'abstain', '', '');
  const votes = await fc.sample(fc.tuple(fc.array(choice, { minLength: 8, maxLength: 8 }), fc.boolean()), {
    seed: SEED,
    numRuns: 30,
  });
  const edges = [4, 5].map((yes) => [Array<string>(yes).fill('yes'), false] as const);
  for (const [n, [choices, isSecret]] of [...edges, ...votes].entries()) {
    const motion = await a.moves(session, `Motion ${n}`, undefined, a.rosa, { privacy: isSecret ? 'secret' : 'open' });
    await a.triesVote(session, motion, { minutes: 2 });
    await a.cast(motion, choices);
    await a.town.passes({ minutes: 2 });
    const yes = choices.filter((one) => one === 'yes').length;
    const recount = await a.town.reads<Recount>(a.zara, `/proposals/${motion}/recount`);
    expect(recount).toMatchObject({ agrees: true, recounted: { yes, roll: 8 } });
    expect(recount.certificate.outcome === 'passed').toBe(yes > 8 - yes);
  }
});
