// Parses parts of a decision rule as people write them in a query or on the command line.
import { communityRejections, findDecisionRuleFault, type DecisionRule, type Fraction } from '#community';

export const FRACTION = /^(0|[1-9]\d{0,6})\/([1-9]\d{0,6})$/;
/** `>` means "more than". `>=`, or no sign, means "at least". */
export const THRESHOLD = /^(>=?)?(0|[1-9]\d{0,6})\/([1-9]\d{0,6})$/;

export interface RuleParts {
  readonly quorum?: string | undefined;
  readonly turnout?: string | undefined;
  readonly threshold?: string | undefined;
  readonly floor?: string | undefined;
}

function parseFraction(text: string): Fraction {
  const [n, d] = text.replace(/^>=?/, '').split('/');
  return { n: Number(n), d: Number(d) };
}

/** Parses the parts that are given. They must already match the patterns above. */
export const parseRuleParts = ({ quorum, turnout, threshold, floor }: RuleParts): Partial<DecisionRule> => ({
  ...(quorum === undefined ? {} : { quorum: parseFraction(quorum) }),
  ...(turnout === undefined ? {} : { turnout: parseFraction(turnout) }),
  ...(threshold === undefined ? {} : { threshold: { ...parseFraction(threshold), strict: /^>\d/.test(threshold) } }),
  ...(floor === undefined ? {} : { floor: parseFraction(floor) }),
});

/**
 * Overrides parts of a decision rule.
 * @throws Rejection InvalidRules if the resulting rule could not decide every vote
 */
export function overrideDecisionRule(decided: DecisionRule, overrides: Partial<DecisionRule>): DecisionRule {
  const rule = { ...decided, ...overrides };
  const fault = findDecisionRuleFault(rule);
  if (fault !== undefined) throw communityRejections.InvalidRules({ fault });
  return rule;
}
