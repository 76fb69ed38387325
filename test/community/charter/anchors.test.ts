// Compares our decision rules with other systems'. Each row gives the result there and here, and the reason for any
// difference.
import { describe, expect, test } from '@jest/globals';
import { findDecisionRuleFault, decideVoteOutcome, type DecisionRule, type Outcome } from '#community';
import type { ChooseOne } from '#governance/proposal-state/measure.ts';
import { countElection, decideElection } from '#governance/voting/election.ts';

/** A simple majority with no other condition, apart from the overrides. */
function under(parts: Partial<DecisionRule> = {}): DecisionRule {
  const rule: DecisionRule = {
    quorum: { n: 0, d: 1 },
    threshold: { n: 1, d: 2, strict: true },
    floor: { n: 0, d: 1 },
    ...parts,
  };
  expect(findDecisionRuleFault(rule)).toBeUndefined();
  return rule;
}

type Votes = readonly [yes: number, no: number, abstain: number, roll: number];
type Vote = readonly [
  what: string,
  rule: Partial<DecisionRule>,
  votes: Votes,
  there: 'passes' | 'fails',
  here: Outcome,
  because?: string,
];

function decided(...[, rule, [yes, no, abstain, roll], there, here, because]: Vote): void {
  expect(decideVoteOutcome(under(rule), { yes, no, abstain, roll })).toBe(here);
  expect((here === 'passed') === (there === 'passes')).toBe(because === undefined);
}

describe('OpenZeppelin Contracts 5: GovernorCountingSimple, _quorumReached and _voteSucceeded; GovernorVotesQuorumFraction, quorum', () => {
  const fifth = { turnout: { n: 20, d: 100 } };
  test.each<Vote>([
    ['exactly at the quorum', fifth, [20, 0, 0, 100], 'passes', 'passed'],
    ['one below it', fifth, [19, 0, 0, 100], 'fails', 'NoQuorum'],
    ['at the quorum by abstentions', fifth, [1, 0, 19, 100], 'passes', 'passed'],
    [
      'the same, where the quorum is one of decisive ballots',
      { quorum: fifth.turnout },
      [1, 0, 19, 100],
      'passes',
      'NoQuorum',
      'here abstentions count to a turnout, and never to a quorum',
    ],
    [
      'at the quorum only with those against',
      fifth,
      [15, 5, 0, 100],
      'fails',
      'passed',
      'there who votes against is no part of the quorum; here everybody with a ballot has taken part',
    ],
    [
      'a quorum of 19.8',
      fifth,
      [19, 0, 0, 99],
      'passes',
      'NoQuorum',
      'there it is rounded down; here nothing is rounded',
    ],
    ['a tie', fifth, [10, 10, 10, 100], 'fails', 'NotApproved'],
    ['one more for than against', fifth, [11, 10, 9, 100], 'passes', 'passed'],
    ['nothing but abstentions', fifth, [0, 0, 20, 100], 'fails', 'NotApproved'],
    ['no votes', fifth, [0, 0, 0, 100], 'fails', 'NoQuorum'],
  ])('%s', decided);
});

describe('Aragon OSx, Token Voting 1.3: MajorityVotingBase, isSupportThresholdReached, isMinParticipationReached and isMinApprovalReached', () => {
  const half = { turnout: { n: 40, d: 100 }, floor: { n: 20, d: 100 } };
  const threeQuarters = { ...half, threshold: { n: 75, d: 100, strict: true } };
  test.each<Vote>([
    ['exactly at the least participation', half, [3, 1, 0, 10], 'passes', 'passed'],
    ['one below it', half, [3, 0, 0, 10], 'fails', 'NoQuorum'],
    [
      'at the least participation by abstentions, and exactly at the least approval',
      half,
      [2, 0, 2, 10],
      'passes',
      'passed',
    ],
    ['one below the least approval', half, [1, 0, 3, 10], 'fails', 'NotApproved'],
    ['a least participation of 4.4: four', half, [4, 0, 0, 11], 'fails', 'NoQuorum'],
    ['a least participation of 4.4: five', half, [5, 0, 0, 11], 'passes', 'passed'],
    ['exactly at a support threshold of a half: a tie', half, [3, 3, 0, 10], 'fails', 'NotApproved'],
    ['one more yes than no', half, [3, 2, 0, 10], 'passes', 'passed'],
    ['exactly at a support threshold of three quarters', threeQuarters, [6, 2, 0, 10], 'fails', 'NotApproved'],
    ['one above it', threeQuarters, [7, 2, 0, 10], 'passes', 'passed'],
    ['no votes', half, [0, 0, 0, 10], 'fails', 'NoQuorum'],
  ])('%s', decided);
});

describe('Robert’s Rules of Order Revised (1915): § 46, ties; § 48, majority and two-thirds vote; § 64, quorum', () => {
  const twoThirds = { threshold: { n: 2, d: 3, strict: false } };
  const ofMembers = { floor: { n: 2, d: 3 } };
  test.each<Vote>([
    ['95 in the affirmative, 99 in the negative', {}, [95, 99, 0, 200], 'fails', 'NotApproved'],
    ['a tie', {}, [97, 97, 0, 200], 'fails', 'NotApproved'],
    ['one more than half of the votes', {}, [98, 97, 0, 200], 'passes', 'passed'],
    ['more than half of the votes, and not of those present', {}, [8, 6, 6, 70], 'passes', 'passed'],
    ['two thirds of 14 votes, with 20 present of 70 members: ten', twoThirds, [10, 4, 6, 70], 'passes', 'passed'],
    ['two thirds of 14 votes: nine', twoThirds, [9, 5, 6, 70], 'fails', 'NotApproved'],
    ['exactly two thirds', twoThirds, [8, 4, 8, 70], 'passes', 'passed'],
    ['two thirds of the 70 members: 47', ofMembers, [47, 0, 0, 70], 'passes', 'passed'],
    ['two thirds of the 70 members: 46', ofMembers, [46, 0, 0, 70], 'fails', 'NotApproved'],
    ['no votes', {}, [0, 0, 20, 70], 'fails', 'NotApproved'],
    [
      'most members present, of whom 14 vote',
      { turnout: { n: 1, d: 2 } },
      [10, 4, 0, 70],
      'passes',
      'NoQuorum',
      'there the quorum is of those present; here of those with a ballot, if only to abstain',
    ],
  ])('%s', decided);
});

describe('European Parliament: Rules of Procedure (9th term), 178 quorum and 189 tied votes; TFEU, articles 231 and 354; Court of Justice, C-650/18', () => {
  const third = { turnout: { n: 1, d: 3 } };
  const inParts = { ...third, threshold: { n: 1, d: 2, strict: false, tie: 'passes' } } as const;
  const twoThirds = { ...third, threshold: { n: 2, d: 3, strict: false }, floor: { n: 1, d: 2 } };
  test.each<Vote>([
    ['exactly a third of the members', third, [118, 117, 0, 705], 'passes', 'passed'],
    ['one below it, and enough members ask for the quorum', third, [118, 116, 0, 705], 'fails', 'NoQuorum'],
    [
      'one below it, and nobody asks',
      third,
      [118, 116, 0, 705],
      'passes',
      'NoQuorum',
      'there a quorum is looked for when members ask; here always',
    ],
    ['more for than against, and more abstentions than either', third, [100, 99, 200, 705], 'passes', 'passed'],
    ['a tie', third, [300, 300, 0, 705], 'fails', 'NotApproved'],
    ['a tie on a text that was voted on in parts', inParts, [300, 300, 0, 705], 'passes', 'passed'],
    ['two thirds of the votes cast, on 12 September 2018', twoThirds, [448, 197, 48, 751], 'passes', 'passed'],
    ['exactly two thirds of them', twoThirds, [394, 197, 102, 751], 'passes', 'passed'],
    ['one below', twoThirds, [393, 197, 103, 751], 'fails', 'NotApproved'],
    ['two thirds of them, and one below most of the members', twoThirds, [375, 100, 0, 751], 'fails', 'NotApproved'],
    ['no votes', third, [0, 0, 0, 705], 'fails', 'NoQuorum'],
  ])('%s', decided);
});

type Ballots = readonly (readonly [choice: string, times: number])[];
/** `there` and `here`: the option that is elected, or why none is. */
type Ranking = readonly [
  what: string,
  rule: Partial<DecisionRule>,
  ballots: Ballots,
  there: string,
  here: string,
  because?: string,
];

const options = ['a', 'b'].map(
  (option) => ({ option, title: option, prose: option, measure: { kind: 'resolution' } }) as const,
);
const between: ChooseOne = { kind: 'choose-one', method: 'ranked', tie: 'status-quo', options };

function ranked(...[, rule, ballots, there, here, because]: Ranking): void {
  const { outcome, election } = decideElection(between, countElection(between, ballots), {
    rule: under(rule),
    roll: 100,
    rollRoot: 'root',
  });
  expect(election.elected ?? outcome).toBe(here);
  expect((election.elected ?? 'none') === there).toBe(because === undefined);
}

/** Plain Schulze elects b, although most voters rank it below the status quo. */
const notWanted: Ballots = [
  ['b>a>status-quo', 49],
  ['status-quo>b>a', 21],
  ['status-quo>a>b', 19],
  ['a>status-quo>b', 11],
];
/** A cycle: a beats the status quo, which beats b, which beats a. The first link is the weakest. */
const circle: Ballots = [
  ['a>status-quo>b', 3],
  ['status-quo>b>a', 4],
  ['b>a>status-quo', 2],
];

describe('Constitution for the Debian Project 1.7, A.6: the default option is our status quo, the quorum of an option our floor', () => {
  const quorum = { floor: { n: 15, d: 100 } };
  const threeToOne = { threshold: { n: 3, d: 4, strict: false } };
  test.each<Ranking>([
    ['exactly at the quorum', quorum, [['a', 15]], 'a', 'a'],
    ['one below it', quorum, [['a', 14]], 'none', 'NotApproved'],
    [
      'at the quorum only with those who prefer the default option',
      quorum,
      [
        ['a', 14],
        ['status-quo>a', 1],
      ],
      'none',
      'NotApproved',
    ],
    [
      'as many above the default option as below',
      {},
      [
        ['a', 20],
        ['status-quo>a', 20],
      ],
      'none',
      'NotApproved',
    ],
    [
      'one more above than below',
      {},
      [
        ['a', 21],
        ['status-quo>a', 20],
      ],
      'a',
      'a',
    ],
    [
      'exactly three to one',
      threeToOne,
      [
        ['a', 30],
        ['status-quo>a', 10],
      ],
      'a',
      'a',
    ],
    [
      'one below it',
      threeToOne,
      [
        ['a', 29],
        ['status-quo>a', 10],
      ],
      'none',
      'NotApproved',
    ],
    ['first of all, and below the default option for most', {}, notWanted, 'a', 'a'],
    [
      'a circle with the default option',
      {},
      circle,
      'a',
      'NotApproved',
      'there what the default option defeats is dropped before the others are compared; here paths go over all options',
    ],
    ['two equally good', {}, [['a=b', 20]], 'a or b, by the casting vote', 'Tied', 'here nobody has a casting vote'],
    ['no ballots', {}, [], 'none', 'NotApproved'],
  ])('%s', ranked);
});

describe('LiquidFeedback Core 3.0.1, calculate_ranks: direct majority, better than the status quo, best rank by Schulze', () => {
  const twoThirds = { threshold: { n: 2, d: 3, strict: false } };
  const tenPositive = { floor: { n: 10, d: 100 } };
  test.each<Ranking>([
    [
      'as many for an initiative as against it',
      {},
      [
        ['a', 20],
        ['status-quo>a', 20],
      ],
      'none',
      'NotApproved',
    ],
    [
      'one more for than against',
      {},
      [
        ['a', 21],
        ['status-quo>a', 20],
      ],
      'a',
      'a',
    ],
    [
      'exactly at a majority of two thirds',
      twoThirds,
      [
        ['a', 20],
        ['status-quo>a', 10],
      ],
      'a',
      'a',
    ],
    [
      'one below it',
      twoThirds,
      [
        ['a', 19],
        ['status-quo>a', 10],
      ],
      'none',
      'NotApproved',
    ],
    ['exactly at the least number of positive votes', tenPositive, [['a', 10]], 'a', 'a'],
    ['one below it', tenPositive, [['a', 9]], 'none', 'NotApproved'],
    ['first of all, and worse than the status quo for most', {}, notWanted, 'a', 'a'],
    ['a circle with the status quo', {}, circle, 'none', 'NotApproved'],
    [
      'two equally good',
      {},
      [['a=b', 20]],
      'a',
      'Tied',
      'there the older initiative wins; here no order of a list decides anything',
    ],
    ['no votes', {}, [], 'none', 'NotApproved'],
  ])('%s', ranked);
});
