// The council is the stewards. It decides what the charter hands to it, by an ordinary vote with a smaller roll.
import { msOfDuration, type Duration } from '#kernel';
import type { DecisionRule } from './decision-rule.ts';
import type { Rules } from './rules.ts';
import { isForCouncil, type Decided } from './body.ts';

export const COUNCIL_MATTERS = ['resolutions', 'protocols', 'barriers'] as const;
export type CouncilMatter = (typeof COUNCIL_MATTERS)[number];

/** What the members let the stewards decide as their council. */
export interface CouncilRule {
  /** If it is empty, the members decide everything. */
  readonly decides: readonly CouncilMatter[];
  /** The reading period before a council's vote. */
  readonly reading: Duration;
  /** The minimum time that a council's vote stays open. */
  readonly voting: Duration;
}

export const USUAL_COUNCIL: CouncilRule = { decides: COUNCIL_MATTERS, reading: { days: 1 }, voting: { days: 3 } };

export const MIN_COUNCILLORS = 3;

export const hasCouncil = (rules: Pick<Rules, 'council'> | undefined): boolean =>
  Boolean(rules?.council?.decides.length);

/** More than half of the whole council must say yes, however few of it vote. */
export function councilMajorityOf(size: number): DecisionRule {
  const majority = { n: Math.floor(size / 2) + 1, d: size };
  return { quorum: majority, threshold: { n: 1, d: 2, strict: true }, floor: majority };
}

/** The charter's rules as they apply to the votes of the members, or of the council. */
export function rulesFor(decided: Decided, rules: Rules): Rules {
  if (!isForCouncil(decided)) return rules;
  const { reading, voting } = rules.council ?? rules;
  const { ordinary = {}, close = {} } = rules.contest ?? {};
  return {
    ...rules,
    reading,
    voting,
    earlyClose: true,
    roomVotes: hasCouncil(rules),
    delegation: { allowed: false, topics: [] },
    canvass: {},
    objections: {},
    enteredBallots: false,
    membershipBeforeFreeze: {},
    // The members had no vote, so they get the time to dispute even a clear result.
    contest: { ordinary: msOfDuration(close) > msOfDuration(ordinary) ? close : ordinary },
  };
}
