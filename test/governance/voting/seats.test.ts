// Elections for several seats: who fills them, and whether the result is close.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { DecisionRule } from '#community';
import { couldChangeOutcome, fewestBallotsToChangeOutcome } from '#governance/proposal-state/margin.ts';
import { canonicalChoice, STATUS_QUO } from '#governance/proposal-state/choice.ts';
import { ELECTION_METHODS, ELECTION_TIES, type ChooseOne } from '#governance/proposal-state/measure.ts';
import { winnersOf } from '#governance/proposal-state/seats.ts';
import { countElection, decideElection, effectOfResult } from '#governance/voting/election.ts';
import { beats, rankBySchulze } from '#governance/voting/schulze.ts';

const rule: DecisionRule = { quorum: { n: 1, d: 4 }, threshold: { n: 1, d: 2, strict: true }, floor: { n: 0, d: 1 } };
const CODES = ['a', 'b', 'c', 'd', 'e'];

type Terms = Partial<Pick<ChooseOne, 'method' | 'tie' | 'seats'>>;

function result(terms: Terms, ballots: readonly string[], codes: readonly string[] = CODES) {
  const measure: ChooseOne = {
    kind: 'choose-one',
    method: 'approval',
    tie: 'status-quo',
    ...terms,
    options: codes.map((option) => ({
      option,
      title: option,
      prose: option,
      measure: { kind: 'grant-role', person: option, role: 'steward' },
    })),
  };
  const count = countElection(
    measure,
    ballots.map((choice) => [canonicalChoice(measure, choice) ?? '', 1] as const),
  );
  const judged = { rule, roll: 20 };
  const decided = decideElection(measure, count, { ...judged, rollRoot: 'root', equalLinks: 'less-opposed' });
  return { ...judged, ...decided, ballots: count.ballots, abstain: count.abstain };
}

const times = (count: number, choice: string): string[] => Array.from({ length: count }, () => choice);

describe('three seats', () => {
  test('go to the three with the most approvals, and `elected` is the first', () => {
    expect(result({ seats: 3 }, [...times(5, 'a,b,c,d'), 'b,c,d', 'c,d', 'd'])).toMatchObject({
      outcome: 'passed',
      election: { eligible: ['a', 'b', 'c', 'd'], seats: 3, winners: ['d', 'c', 'b'], elected: 'd' },
    });
  });

  test('go to the first three in the Schulze order, so a majority fills them all', () => {
    const ballots = [...times(5, 'c>b>a>d>e'), ...times(4, 'e>d>a>b>c')];
    expect(result({ seats: 3, method: 'ranked' }, ballots).election.winners).toEqual(['c', 'b', 'a']);
  });

  test('stay empty rather than go to somebody who does not beat "no change"', () => {
    expect(result({ seats: 3 }, [...times(3, 'a,b'), ...times(3, 'a,c')]).election.winners).toEqual(['a']);
    expect(result({ seats: 3, method: 'ranked' }, times(6, 'b>a>status-quo>c')).election.winners).toEqual(['b', 'a']);
  });

  test('are all filled by three equals, without a tie', () => {
    const { election } = result({ seats: 3 }, times(6, 'c,a,e'));
    expect([election.winners, election.tied]).toEqual([['a', 'c', 'e'], undefined]);
  });

  const tiedForLast = [...times(6, 'a,b,c,d,e'), 'a,b,c,d', 'a,b'];

  test('leave the last empty after a tie for it, and nobody behind the tie moves up', () => {
    expect(result({ seats: 3 }, tiedForLast)).toMatchObject({
      outcome: 'passed',
      election: { winners: ['a', 'b'], tied: ['c', 'd'] },
    });
  });

  test('give the last to one of those tied, if the proposal asked for a draw', () => {
    const drawn = result({ tie: 'lot' }, times(6, 'c,d')).election.elected;
    expect(result({ seats: 3, tie: 'lot' }, tiedForLast).election.winners).toEqual(['a', 'b', drawn]);
  });

  test('elect nobody if four are tied for them, or if too few vote', () => {
    expect(result({ seats: 3 }, times(6, 'a,b,c,d'))).toMatchObject({ outcome: 'Tied', election: { winners: [] } });
    expect(result({ seats: 3 }, times(4, 'a,b,c'))).toMatchObject({ outcome: 'NoQuorum', election: { winners: [] } });
  });
});

describe('a result is close', () => {
  test('if the last seat is, however clear the first', () => {
    const ballots = [...times(15, 'a,b,c'), 'a,b', ...times(4, 'a')];
    expect(fewestBallotsToChangeOutcome(result({}, ballots))).toBe(2);
    expect(fewestBallotsToChangeOutcome(result({ seats: 2 }, ballots))).toBe(1);
    expect(fewestBallotsToChangeOutcome(result({ seats: 3 }, ballots))).toBe(5);
  });

  test('if somebody nearly won an empty seat', () => {
    expect(fewestBallotsToChangeOutcome(result({ seats: 2 }, [...times(10, 'a,b'), ...times(10, 'a')]))).toBe(1);
  });
});

describe('in any election', () => {
  const ballotFor = (method: ChooseOne['method']) =>
    method === 'approval'
      ? fc.subarray(CODES).map((codes) => codes.join() || 'none')
      : fc.shuffledSubarray([...CODES, STATUS_QUO], { minLength: 1 }).map((codes) => codes.join('>'));
  // Voters come in blocs, or hardly any result would be clear.
  const elections = fc.constantFrom(...ELECTION_METHODS).chain((method) =>
    fc.record({
      terms: fc.record({
        method: fc.constant(method),
        tie: fc.constantFrom(...ELECTION_TIES),
        seats: fc.integer({ min: 1, max: 5 }),
      }),
      ballots: fc
        .array(fc.tuple(fc.integer({ min: 1, max: 5 }), ballotFor(method)), { minLength: 1, maxLength: 4 })
        .map((blocs) => blocs.flatMap(([size, choice]) => times(size, choice))),
      others: fc.array(ballotFor(method), { minLength: 1, maxLength: 2 }),
    }),
  );
  const RUNS = { numRuns: 500 };

  test('one seat goes to the only unbeaten eligible option, and its result has no new properties', async () => {
    await fc.assert(
      fc.property(elections, ({ terms, ballots }) => {
        const { outcome, election } = result({ ...terms, seats: 1, tie: 'status-quo' }, ballots);
        const at = (code: string): number => election.options.indexOf(code);
        const isAhead = (a: string, b: string): boolean =>
          election.method === 'approval'
            ? (election.approvals[at(a)] ?? 0) > (election.approvals[at(b)] ?? 0)
            : beats(rankBySchulze(election.pairwise, 'less-opposed').strengths, at(a), at(b));
        const best = election.eligible.filter((one) => !election.eligible.some((other) => isAhead(other, one)));
        expect(election.elected).toBe(outcome !== 'NoQuorum' && best.length === 1 ? best[0] : undefined);
        expect(Object.keys(election).filter((key) => ['seats', 'winners'].includes(key))).toEqual([]);
      }),
      RUNS,
    );
  });

  test('the winners do not depend on the order of the ballots or of the candidates', async () => {
    await fc.assert(
      fc.property(elections, fc.shuffledSubarray(CODES, { minLength: 5 }), ({ terms, ballots }, codes) => {
        const one = result(terms, ballots);
        const other = result(terms, ballots.toReversed(), codes);
        expect([other.outcome, winnersOf(other.election)]).toEqual([one.outcome, winnersOf(one.election)]);
      }),
      RUNS,
    );
  });

  test('winners are eligible and fit the seats, and a draw leaves no seat empty that could be filled', async () => {
    await fc.assert(
      fc.property(elections, ({ terms, ballots }) => {
        const { outcome, election } = result(terms, ballots);
        const winners = winnersOf(election);
        const most = outcome === 'NoQuorum' ? 0 : Math.min(terms.seats, election.eligible.length);
        expect(election.eligible).toEqual(expect.arrayContaining([...winners]));
        expect(new Set(winners).size).toBe(winners.length);
        expect(Math.sign(most - winners.length)).toBe(election.tied && terms.tie !== 'lot' ? 1 : 0);
      }),
      RUNS,
    );
  });

  test('one more seat costs no winner theirs', async () => {
    await fc.assert(
      fc.property(elections, ({ terms, ballots }) => {
        const more = winnersOf(result({ ...terms, seats: terms.seats + 1 }, ballots).election);
        expect(more).toEqual(expect.arrayContaining([...winnersOf(result(terms, ballots).election)]));
      }),
      RUNS,
    );
  });

  test('a result that is not close has the same winners whichever ballots are changed, added or removed', async () => {
    let clear = 0;
    await fc.assert(
      fc.property(elections, ({ terms, ballots, others }) => {
        const before = result(terms, ballots);
        if (couldChangeOutcome(before, others.length)) return;
        clear += 1;
        for (const from of ballots.keys())
          for (const [removed, added] of [
            [others.length, others],
            [others.length, []],
            [0, others],
          ] as const)
            expect(effectOfResult(result(terms, ballots.toSpliced(from, removed, ...added)))).toBe(
              effectOfResult(before),
            );
      }),
      { numRuns: 1_000 },
    );
    expect(clear).toBeGreaterThan(20);
  });
});
