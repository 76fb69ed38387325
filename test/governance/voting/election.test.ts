// Elections: one option out of several, against the status quo.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { DecisionRule } from '#community';
import { canonicalChoice } from '#governance/proposal-state/choice.ts';
import type { ChooseOne, ElectionMethod, ElectionTie } from '#governance/proposal-state/measure.ts';
import { countElection, decideElection } from '#governance/voting/election.ts';

const rule: DecisionRule = { quorum: { n: 0, d: 1 }, threshold: { n: 1, d: 2, strict: true }, floor: { n: 0, d: 1 } };

const between = (method: ElectionMethod, codes: readonly string[], tie: ElectionTie = 'status-quo'): ChooseOne => ({
  kind: 'choose-one',
  method,
  tie,
  options: codes.map((option) => ({ option, title: option, prose: option, measure: { kind: 'resolution' } })),
});

type Cast = readonly (readonly [times: number, choice: string])[];

function result(
  measure: ChooseOne,
  cast: Cast,
  {
    under = {},
    roll = 100,
    rollRoot = 'root',
  }: { under?: Partial<DecisionRule>; roll?: number; rollRoot?: string } = {},
) {
  const choices = cast.map(([times, choice]) => [canonicalChoice(measure, choice) as string, times] as const);
  return decideElection(measure, countElection(measure, choices), { rule: { ...rule, ...under }, roll, rollRoot });
}

describe('by ranking', () => {
  const ab = between('ranked', ['a', 'b']);

  test('an option that most voters rank below the status quo is not elected, even if plain Schulze puts it first', () => {
    const { outcome, election } = result(ab, [
      [49, 'b>a>status-quo'],
      [21, 'status-quo>b>a'],
      [19, 'status-quo>a>b'],
      [11, 'a>status-quo>b'],
    ]);
    expect(election).toMatchObject({
      order: [['b'], ['a'], ['status-quo']],
      options: ['a', 'b', 'status-quo'],
      pairwise: [
        [0, 30, 60],
        [70, 0, 49],
        [40, 51, 0],
      ],
    });
    expect(election).toMatchObject({ eligible: ['a'], elected: 'a' });
    expect(outcome).toBe('passed');
  });

  test('unranked options tie for last place, including the status quo', () => {
    expect(result(ab, [[3, 'a']]).election).toMatchObject({
      pairwise: [
        [0, 3, 3],
        [0, 0, 0],
        [0, 0, 0],
      ],
      elected: 'a',
    });
  });

  test('options ranked equally add nothing to their pairwise count', () => {
    expect(result(ab, [[3, 'a=b>status-quo']]).election).toMatchObject({
      pairwise: [
        [0, 0, 3],
        [0, 0, 3],
        [0, 0, 0],
      ],
    });
  });

  test('of two links with equal support, the less opposed is stronger, if the freeze says so', () => {
    const abc = between('ranked', ['a', 'b', 'c']);
    const count = countElection(abc, [
      ['a=b>c', 1],
      ['a=c>b', 1],
      ['a>b>c', 1],
      ['c>a>b', 2],
      ['b>c>a', 2],
    ]);
    const judged = { rule, roll: 10, rollRoot: 'root' };
    expect(decideElection(abc, count, { ...judged, equalLinks: 'less-opposed' })).toMatchObject({
      outcome: 'passed',
      election: { elected: 'c' },
    });
    expect(decideElection(abc, count, judged)).toMatchObject({ outcome: 'Tied', election: { tied: ['a', 'b', 'c'] } });
  });

  test('equally good options are reported as a tie, and nothing changes', () => {
    expect(result(ab, [[3, 'a=b']])).toMatchObject({ outcome: 'Tied', election: { tied: ['a', 'b'] } });
    expect(result(ab, [[3, 'a=b']]).election.elected).toBeUndefined();
  });

  test('a tie is drawn at random if the freeze says so, and the draw depends on the roll but not on the order of options', () => {
    const drawn = (codes: readonly string[], rollRoot: string) =>
      result(between('ranked', codes, 'lot'), [[3, codes.join('=')]], { rollRoot }).election.elected;
    expect(drawn(['a', 'b'], 'root')).toBe(drawn(['b', 'a'], 'root'));
    expect(new Set(['1', '2', '3', '4', '5', '6', '7', '8'].map((root) => drawn(['a', 'b'], root)))).toEqual(
      new Set(['a', 'b']),
    );
  });

  test.each([
    ['quorum', { quorum: { n: 1, d: 2 } }, 'NoQuorum'],
    ['turnout, which abstentions add to', { turnout: { n: 8, d: 10 } }, 'NoQuorum'],
    ['threshold', { threshold: { n: 3, d: 4, strict: false } }, 'NotApproved'],
    ['floor', { floor: { n: 1, d: 3 } }, 'NotApproved'],
  ] as const)('nothing changes if the %s is not met', (_, under, outcome) => {
    const cast: Cast = [
      [28, 'a>status-quo'],
      [12, 'status-quo>a'],
      [30, 'abstain'],
    ];
    expect(result(ab, cast).outcome).toBe('passed');
    expect(result(ab, cast, { under }).outcome).toBe(outcome);
  });

  test('an option must also beat the status quo by strongest paths', () => {
    // a beats the status quo 5 to 4, but the status quo beats b with 7 votes, and b beats a with 6.
    const { outcome, election } = result(ab, [
      [3, 'a>status-quo>b'],
      [4, 'status-quo>b>a'],
      [2, 'b>a>status-quo'],
    ]);
    expect(election).toMatchObject({
      pairwise: [
        [0, 3, 5],
        [6, 0, 2],
        [4, 7, 0],
      ],
      eligible: [],
    });
    expect(outcome).toBe('NotApproved');
  });
});

test('a ballot that ranks everything equally expresses no preference, and does not count towards the quorum', () => {
  const ab = between('ranked', ['a', 'b']);
  expect(canonicalChoice(ab, 'status-quo=b=a')).toBe('abstain');
  // Whatever a ballot omits is ranked last: the status quo in the first ballot, and b in the second.
  expect([canonicalChoice(ab, 'b=a'), canonicalChoice(ab, 'status-quo=a')]).toEqual(['a=b', 'a=status-quo']);
  const under = { quorum: { n: 3, d: 10 } };
  expect(
    result(
      ab,
      [
        [29, 'a=b=status-quo'],
        [1, 'a'],
      ],
      { under },
    ),
  ).toMatchObject({ outcome: 'NoQuorum' });
  expect(
    result(
      ab,
      [
        [29, 'a=b'],
        [1, 'a'],
      ],
      { under },
    ),
  ).toMatchObject({ outcome: 'passed', election: { elected: 'a' } });
});

describe('by approval', () => {
  const abc = between('approval', ['a', 'b', 'c']);

  test('the most approved option wins, among those with enough approvals', () => {
    const cast: Cast = [
      [30, 'a,b'],
      [20, 'a'],
      [25, 'b'],
      [5, 'c'],
      [10, 'none'],
      [10, 'abstain'],
    ];
    expect(result(abc, cast)).toEqual({
      outcome: 'passed',
      election: {
        method: 'approval',
        options: ['a', 'b', 'c'],
        approvals: [50, 55, 5],
        eligible: ['a', 'b'],
        elected: 'b',
      },
    });
  });

  test('approving nothing counts against every option, but abstaining does not', () => {
    expect(
      result(abc, [
        [5, 'a'],
        [5, 'abstain'],
      ]).outcome,
    ).toBe('passed');
    expect(
      result(abc, [
        [5, 'a'],
        [5, 'none'],
      ]).outcome,
    ).toBe('NotApproved');
  });

  test('if nobody approves anything, nothing is elected, whatever the threshold', () => {
    const under = { threshold: { n: 1, d: 2, strict: false, tie: 'passes' as const } };
    expect(result(abc, [[5, 'none']], { under }).outcome).toBe('NotApproved');
    expect(result(abc, [], { under }).outcome).toBe('NotApproved');
  });

  test('two options with equal approvals tie', () => {
    expect(
      result(abc, [
        [5, 'a,b'],
        [1, 'a'],
        [1, 'b'],
      ]),
    ).toMatchObject({ outcome: 'Tied', election: { tied: ['a', 'b'] } });
  });
});

describe('ballots', () => {
  const ranked = between('ranked', ['a', 'b', 'c']);
  const approval = between('approval', ['a', 'b', 'c']);

  test.each([
    [ranked, 'c=a>b', 'a=c>b'],
    [ranked, 'status-quo', 'status-quo'],
    [ranked, 'abstain', 'abstain'],
    [approval, 'c,a', 'a,c'],
    [approval, 'none', 'none'],
    [approval, 'abstain', 'abstain'],
  ] as const)('have one canonical form', (measure, said, canonical) => {
    expect(canonicalChoice(measure, said)).toBe(canonical);
  });

  test.each([
    [ranked, 'yes'],
    [ranked, 'a>a'],
    [ranked, 'a>d'],
    [ranked, 'a,b'],
    [ranked, 'none'],
    [ranked, 'a>'],
    [ranked, ''],
    [approval, 'no'],
    [approval, 'a,a'],
    [approval, 'a>b'],
    [approval, 'status-quo'],
    [approval, 'a,none'],
    [approval, ''],
    [undefined, 'a'],
    [undefined, 'none'],
  ] as const)('in any other form are invalid', (measure, said) => {
    expect(canonicalChoice(measure, said)).toBeUndefined();
  });
});

describe('for any ballots', () => {
  const codes = ['a', 'b', 'c', 'd'];
  const ranking = fc
    .shuffledSubarray([...codes, 'status-quo'], { minLength: 1 })
    .chain((order) =>
      fc
        .array(fc.constantFrom('>', '='), { minLength: order.length, maxLength: order.length })
        .map((joins) => order.map((code, i) => (i === 0 ? code : `${joins[i]}${code}`)).join('')),
    );
  const approving = fc.subarray(codes).map((some) => some.join(',') || 'none');
  const cast = (choice: fc.Arbitrary<string>) =>
    fc.array(
      fc.tuple(
        fc.integer({ min: 1, max: 9 }),
        fc.oneof({ weight: 9, arbitrary: choice }, { weight: 1, arbitrary: fc.constant('abstain') }),
      ),
      { maxLength: 12 },
    );
  const cases = fc.oneof(
    cast(ranking).map((all) => ['ranked', all] as const),
    cast(approving).map((all) => ['approval', all] as const),
  );

  test('neither the order of ballots nor that of options makes a difference', async () => {
    await fc.assert(
      fc.property(
        cases,
        fc.shuffledSubarray(codes, { minLength: 4 }),
        fc.constantFrom('lot' as const, 'status-quo' as const),
        ([method, all], mixed, tie) => {
          const one = result(between(method, codes, tie), all);
          const other = result(between(method, mixed, tie), all.toReversed());
          expect([other.outcome, other.election.elected, [...other.election.eligible].toSorted()]).toEqual([
            one.outcome,
            one.election.elected,
            [...one.election.eligible].toSorted(),
          ]);
        },
      ),
    );
  });

  test('the elected option is preferred to the status quo by more than half of those with a preference between the two', async () => {
    await fc.assert(
      fc.property(cast(ranking), (all) => {
        const { election } = result(between('ranked', codes, 'lot'), all);
        if (election.elected === undefined || election.method !== 'ranked') return;
        const i = election.options.indexOf(election.elected);
        expect(election.pairwise[i]?.[4]).toBeGreaterThan(election.pairwise[4]?.[i] as number);
      }),
    );
  });

  test('with one option, ranking, approval and a yes-or-no vote give the same result', async () => {
    await fc.assert(
      fc.property(fc.nat(20), fc.nat(20), fc.nat(5), (yes, no, abstain) => {
        const ranked = between('ranked', ['a']);
        const approval = between('approval', ['a']);
        const counted = result(ranked, [
          [yes, 'a>status-quo'],
          [no, 'status-quo>a'],
          [abstain, 'abstain'],
        ]).outcome;
        expect(counted).toBe(
          result(approval, [
            [yes, 'a'],
            [no, 'none'],
            [abstain, 'abstain'],
          ]).outcome,
        );
        expect(counted === 'passed').toBe(yes > no);
      }),
    );
  });

  test('ballots convert between methods: ranked above the status quo means approved, and the reverse', () => {
    const ranked = between('ranked', ['a', 'b', 'c']);
    expect(
      countElection(
        ranked,
        [
          ['a>b>status-quo>c', 2],
          ['c=status-quo', 1],
          ['b', 4],
        ],
        'approval',
      ),
    ).toEqual({ method: 'approval', ballots: 7, abstain: 0, approvals: [2, 6, 0] });
    const approval = between('approval', ['a', 'b']);
    expect(
      countElection(
        approval,
        [
          ['a', 2],
          ['none', 1],
        ],
        'ranked',
      ),
    ).toEqual({
      method: 'ranked',
      ballots: 3,
      abstain: 0,
      pairwise: [
        [0, 2, 2],
        [0, 0, 0],
        [1, 3, 0],
      ],
    });
  });
});
