// Decision rules, which say when a vote has passed. Fractions are compared by cross-multiplying, so nothing is rounded.

/**
 * The fraction n/d, with 0 ≤ n ≤ d and 1 ≤ d ≤ 1,000,000. The limit on d keeps the result exact when the fraction is
 * multiplied by the number of voters.
 */
export interface Fraction {
  readonly n: number;
  readonly d: number;
}

/** What a tie means when the threshold is "at least half": the proposal passes, or it fails as `Tied`. */
export const TIE_RULES = ['passes', 'status-quo'] as const;
export type TieRule = (typeof TIE_RULES)[number];

/**
 * The fraction of the yes and no ballots that must be yes. `strict` means "more than" instead of "at least". `tie` is
 * set only if the threshold is "at least half".
 */
export interface Threshold extends Fraction {
  readonly strict: boolean;
  readonly tie?: TieRule;
}

export interface DecisionRule {
  /** Share of the roll that must vote yes or no for the vote to count. */
  readonly quorum: Fraction;
  /** Share of the roll that must cast any ballot, including abstentions. If absent, there is no minimum. */
  readonly turnout?: Fraction;
  readonly threshold: Threshold;
  /** Share of the whole roll that must say yes. */
  readonly floor: Fraction;
  /** Set for a meeting's vote on a text that was not announced. It must pass even if all who did not say yes said no. */
  readonly ofAllMembers?: true;
}

/** The minimum number of yes or no ballots for a vote to count. */
export const ballotsNeededForQuorum = ({ quorum: { n, d } }: Pick<DecisionRule, 'quorum'>, roll: number): number =>
  Math.ceil((roll * n) / d);

export interface Counts {
  readonly yes: number;
  readonly no: number;
  readonly abstain: number;
  /** The number of people on the roll. */
  readonly roll: number;
}

export const OUTCOMES = ['passed', 'NoQuorum', 'NotApproved', 'Tied', 'Unopened', 'NoMajorityOfAll'] as const;
export type Outcome = (typeof OUTCOMES)[number];

export const MAX_DENOMINATOR = 1_000_000;

export const isFraction = ({ n, d }: Fraction): boolean =>
  Number.isSafeInteger(n) && Number.isSafeInteger(d) && n >= 0 && d >= 1 && n <= d && d <= MAX_DENOMINATOR;

export function inLowestTerms({ n, d }: Fraction): Fraction {
  let a = n;
  let b = d;
  while (b !== 0) [a, b] = [b, a % b];
  return { n: n / a, d: d / a };
}

const NONE: Fraction = { n: 0, d: 1 };

const isHalf = ({ n, d }: Fraction): boolean => n * 2 === d;

/** Returns a sentence that says what is wrong with the rule, or undefined if it can decide every vote. */
export function findDecisionRuleFault({ quorum, turnout = NONE, threshold, floor }: DecisionRule): string | undefined {
  if (![quorum, turnout, threshold, floor].every(isFraction)) {
    return `quorum, turnout, threshold and floor are fractions n/d of whole numbers with 0 ≤ n ≤ d ≤ ${MAX_DENOMINATOR}`;
  }
  if (threshold.strict && threshold.n === threshold.d) return 'more than all can never be reached';
  if (threshold.n * 2 < threshold.d) return 'a threshold below one half would let a minority decide against a majority';
  const mayTie = isHalf(threshold) && !threshold.strict;
  if (mayTie && threshold.tie === undefined)
    return 'a threshold of at least one half leaves ties open: it needs a tie rule, or must be strict';
  if (!mayTie && threshold.tie !== undefined)
    return 'a tie rule is for a threshold of at least one half: under any other there is nothing to break';
  return undefined;
}

/** Compares a/b with n/d without dividing, and returns -1, 0 or 1. Both b and d must be positive. */
const compareFractions = (a: number, b: number, { n, d }: Fraction): number => {
  const difference = BigInt(a) * BigInt(d) - BigInt(b) * BigInt(n);
  return difference < 0n ? -1 : difference > 0n ? 1 : 0;
};

/** Whether `part` is at least the given share of `whole`. */
export const reachesShare = (part: number, whole: number, share: Fraction): boolean =>
  compareFractions(part, whole, share) >= 0;

const largerFraction = <F extends Fraction>(a: F, b: F): F => (a.n * b.d >= b.n * a.d ? a : b);

/** Combines two rules into one that a proposal passes only if it would pass both. */
export function stricterDecisionRule(a: DecisionRule, b: DecisionRule): DecisionRule {
  const [higher, other] =
    a.threshold.n * b.threshold.d >= b.threshold.n * a.threshold.d
      ? [a.threshold, b.threshold]
      : [b.threshold, a.threshold];
  const same = higher.n * other.d === other.n * higher.d;
  const strict = higher.strict || (same && other.strict);
  const tie =
    isHalf(higher) && !strict
      ? ({
          tie: a.threshold.tie === 'status-quo' || b.threshold.tie === 'status-quo' ? 'status-quo' : 'passes',
        } as const)
      : {};
  return {
    quorum: largerFraction(a.quorum, b.quorum),
    ...(a.turnout || b.turnout ? { turnout: largerFraction(a.turnout ?? NONE, b.turnout ?? NONE) } : {}),
    threshold: { n: higher.n, d: higher.d, strict, ...tie },
    floor: largerFraction(a.floor, b.floor),
  };
}

/** Checks both the quorum (yes and no ballots) and the turnout (all ballots). */
export const hasQuorum = (
  { quorum, turnout = NONE }: DecisionRule,
  { decisive, any, roll }: { readonly decisive: number; readonly any: number; readonly roll: number },
): boolean => compareFractions(decisive, roll, quorum) >= 0 && compareFractions(any, roll, turnout) >= 0;

/** A proposal needs at least one yes, and must reach the threshold and the floor. The tie rule is applied last. */
export function decideApproval(
  { threshold, floor }: DecisionRule,
  { yes, no, roll }: Omit<Counts, 'abstain'>,
): Extract<Outcome, 'passed' | 'NotApproved' | 'Tied'> {
  const share = compareFractions(yes, yes + no, threshold);
  const reached = threshold.strict ? share > 0 : share >= 0;
  if (yes === 0 || !reached || compareFractions(yes, roll, floor) < 0) return 'NotApproved';
  return yes === no && threshold.tie === 'status-quo' ? 'Tied' : 'passed';
}

const passesAgainstAllOthers = (rule: DecisionRule, yes: number, roll: number): boolean =>
  decideApproval(rule, { yes, no: roll - yes, roll }) === 'passed';

/** The fewest yes votes that pass a proposal even if everybody else on the roll says no. */
export function votesNeededAgainstAllOthers(rule: DecisionRule, roll: number): number {
  const { threshold, floor } = rule;
  const least = Math.max(1, ...[threshold, floor].map((quorum) => ballotsNeededForQuorum({ quorum }, roll)));
  // Exactly the threshold's share is one too few if it is strict, or if a tie fails.
  return passesAgainstAllOthers(rule, least, roll) ? least : least + 1;
}

/** Checks the quorum and turnout first, then whether the proposal is approved, and then whether by enough of all. */
export function decideVoteOutcome(rule: DecisionRule, { yes, no, abstain, roll }: Counts): Outcome {
  if (!hasQuorum(rule, { decisive: yes + no, any: yes + no + abstain, roll })) return 'NoQuorum';
  const outcome = decideApproval(rule, { yes, no, roll });
  const isShortOfAll = outcome === 'passed' && rule.ofAllMembers && !passesAgainstAllOthers(rule, yes, roll);
  return isShortOfAll ? 'NoMajorityOfAll' : outcome;
}
