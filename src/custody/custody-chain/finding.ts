// Which rules covered a handover when it happened, and what came of them. Nothing is judged again here: a finding only
// says what the service decided when the handover was entered.
import { rulesOf, type Clause } from '#community';
import { findPhaseAt, type BindingProtocol, type GovernanceTables, type StandingBarrier } from '#governance';
import { canonicalJson, msOf, type Instant } from '#kernel';
import { idOfRule, type ForbiddingRule } from '../lot-state/sold-lot.events.ts';

export const FINDINGS = ['allowed', 'breach', 'before-the-rule', 'not-judged'] as const;
export type Finding = (typeof FINDINGS)[number];

export const RULE_KINDS = ['protocol', 'barrier', 'expulsion'] as const;

/** One version of a rule. */
export interface RuleInForce {
  readonly kind: (typeof RULE_KINDS)[number];
  readonly rule: string;
  readonly title: string;
  readonly proposal: string;
  /** Null for an expulsion. */
  readonly since: Instant | null;
  /** Null while it is in force. */
  readonly until: Instant | null;
  /** Whether another version took its place then. */
  readonly isReplaced: boolean;
}

/** A version, before anybody has looked up how it ended. */
export type RuleVersion = Omit<RuleInForce, 'until' | 'isReplaced'>;

export interface HandoverJudged {
  readonly transfer: string;
  readonly statedAt: Instant;
  readonly finding: Finding;
  readonly inForce: readonly RuleInForce[];
  readonly because: readonly RuleInForce[];
}

/** The rules that cover a material at one moment. */
export interface Covering {
  readonly protocols: readonly BindingProtocol[];
  readonly barriers: readonly StandingBarrier[];
}

export const listRules = ({ protocols, barriers }: Covering): RuleVersion[] => [
  ...protocols.map(({ protocol: rule, title, proposal, enactedAt: since }) => ({
    kind: 'protocol' as const,
    rule,
    title,
    proposal,
    since,
  })),
  ...barriers.map(({ barrier: rule, title, raisedAt: since }) => ({
    kind: 'barrier' as const,
    rule,
    title,
    proposal: rule,
    since,
  })),
];

/** A rule, and a time at which the version that counts was in force. */
type RuleAt = readonly [rule: ForbiddingRule, at: Instant];

/** Each rule once, in the earliest of its versions. */
function listVersions(governance: GovernanceTables, rules: readonly RuleAt[]): RuleVersion[] {
  const latestFirst = rules.toSorted(([, a], [, b]) => msOf(b) - msOf(a));
  return [...new Map(latestFirst.map((one) => [idOfRule(one[0]), one]))].map(([rule, [one, at]]) => {
    if (one.kind === 'expulsion')
      return { kind: one.kind, rule, title: governance.proposal.require(rule).title, proposal: rule, since: null };
    const kind = one.kind === 'barrier' ? one.kind : 'protocol';
    const { proposal = rule, start: since = null } = findPhaseAt(governance, { kind, rule }, at) ?? {};
    return { kind, rule, title: one.title, proposal, since };
  });
}

export interface Outcome {
  readonly finding: Finding;
  readonly because: readonly RuleVersion[];
}

const ALLOWED: Outcome = { finding: 'allowed', because: [] };

/** The outcome of a sale that was reported, or marked as a breach. */
export function readOutcomeOfReport(
  governance: GovernanceTables,
  broke: readonly RuleAt[],
  predates: readonly RuleAt[],
): Outcome {
  if (broke.length > 0) return { finding: 'breach', because: listVersions(governance, broke) };
  return predates.length > 0 ? { finding: 'before-the-rule', because: listVersions(governance, predates) } : ALLOWED;
}

interface Entering {
  /** Whether it was also checked against its day's barriers, and such clauses as can be. */
  readonly isJudgedOnItsDay: boolean;
  readonly isToOutsider: boolean;
}

/**
 * The outcome of any other handover. It passed the rules in force when it was entered. But if it was backdated, rules
 * of its own day that could have refused it may have ended or changed by then.
 */
export function findOutcomeOfEntry(
  then: Covering,
  whenEntered: Covering,
  { isJudgedOnItsDay, isToOutsider }: Entering,
): Outcome {
  const asked = new Set(whenEntered.protocols.flatMap(({ clauses }) => clauses.map((one) => canonicalJson(one))));
  function isUnchecked(clause: Clause): boolean {
    const rules = rulesOf(clause);
    const couldRefuse = rules.effects(clause).includes('closes') && (isToOutsider || !rules.targetsOutsiders(clause));
    return couldRefuse && !asked.has(canonicalJson(clause)) && !(isJudgedOnItsDay && rules.isJudgedOnItsDay);
  }
  const hasEnded = ({ barrier }: StandingBarrier) => !whenEntered.barriers.some((one) => one.barrier === barrier);
  const because = listRules({
    protocols: then.protocols.filter(({ clauses }) => clauses.some(isUnchecked)),
    barriers: isToOutsider && !isJudgedOnItsDay ? then.barriers.filter(hasEnded) : [],
  });
  return because.length === 0 ? ALLOWED : { finding: 'not-judged', because };
}
