// Which rules covered a handover when it happened, and what came of them. Nothing is judged again here: a finding only
// says what the service decided when the handover was entered.
import { rulesOf } from '#community';
import { findPhaseAt, type BindingProtocol, type GovernanceTables, type StandingBarrier } from '#governance';
import { canonicalJson, type Instant } from '#kernel';
import type { BreachLine } from '../breaches/breaches.view.ts';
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
}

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

export const listRules = ({ protocols, barriers }: Covering): RuleInForce[] => [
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

/** Each rule once, in its version of that time. */
function listVersionsAt(governance: GovernanceTables, rules: readonly ForbiddingRule[], at: Instant): RuleInForce[] {
  return [...new Map(rules.map((one) => [idOfRule(one), one]))].map(([rule, one]) => {
    if (one.kind === 'expulsion')
      return { kind: one.kind, rule, title: governance.proposal.require(rule).title, proposal: rule, since: null };
    const kind = one.kind === 'barrier' ? one.kind : 'protocol';
    const { proposal = rule, start: since = null } = findPhaseAt(governance, { kind, rule }, at) ?? {};
    return { kind, rule, title: one.title, proposal, since };
  });
}

type Outcome = Pick<HandoverJudged, 'finding' | 'because'>;

const ALLOWED: Outcome = { finding: 'allowed', because: [] };

/** The outcome of a sale that was reported, or marked as a breach. */
export function readOutcomeOfReport(
  governance: GovernanceTables,
  { broke, predates }: BreachLine,
  { occurredAt, enteredAt }: { readonly occurredAt: Instant; readonly enteredAt: Instant },
): Outcome {
  if (broke.length > 0) return { finding: 'breach', because: listVersionsAt(governance, broke, occurredAt) };
  if (predates.length === 0) return ALLOWED;
  return { finding: 'before-the-rule', because: listVersionsAt(governance, predates, enteredAt) };
}

/**
 * The outcome of any other handover. It passed the rules in force when it was entered. But if it was backdated, rules
 * of its own day may have ended or changed by then.
 * @param isJudgedOnItsDay whether it was also checked against its day's barriers, and such clauses as can be
 */
export function findOutcomeOfEntry(then: Covering, whenEntered: Covering, isJudgedOnItsDay: boolean): Outcome {
  const asked = new Set(whenEntered.protocols.flatMap(({ clauses }) => clauses.map((one) => canonicalJson(one))));
  const protocols = then.protocols.filter(({ clauses }) =>
    clauses.some((one) => !asked.has(canonicalJson(one)) && !(isJudgedOnItsDay && rulesOf(one).isJudgedOnItsDay)),
  );
  const hasEnded = ({ barrier }: StandingBarrier) => !whenEntered.barriers.some((one) => one.barrier === barrier);
  const because = listRules({ protocols, barriers: isJudgedOnItsDay ? [] : then.barriers.filter(hasEnded) });
  return because.length === 0 ? ALLOWED : { finding: 'not-judged', because };
}
