// Says who decided an entry of the rule book, and when.
import type { Instant } from '#kernel';
import { findDecisionTime } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { describeTableVote } from '../../council-table/pages/witnesses.ts';
import type { Mandates } from '../../mandates/pages/ratification.tsx';
import { findTableVote } from '../../protocol-status/council.queries.ts';
import type { GovernanceTables } from '../../protocol-status/protocol-status.queries.ts';

export interface RuleBookSources {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
  readonly mandates: Mandates;
}

/**
 * For example: `Decided by the members’ vote on 3 March 2026.` It always has the year, because the page is printed.
 * @param decision the id of a proposal or of a guardian's order; undefined for the founding
 * @param since when it came into force
 */
export function describeWhoDecided(
  { visit, tables, mandates }: RuleBookSources,
  decision: string | undefined,
  since: Instant,
): string {
  const { decided } = visit.words.decisions.ruleBook;
  if (decision === undefined) return decided.founders({ day: visit.say.dayAndYear(since) });
  const dayOf = (id: string, latest: Instant): string => visit.say.dayAndYear(findDecisionTime(tables, id, latest));
  const guardian = mandates.barrier.get(decision)?.orderedBy;
  const ratifiedBy = mandates.decision.get(decision)?.ratifiedBy;
  const vote = tables.proposal.get(decision);
  const table = vote && findTableVote(tables, vote);
  const day = table ? visit.say.dayAndYear(table.heldAt) : dayOf(decision, since);
  const first = guardian
    ? decided.guardian({ day, name: visit.name(guardian) })
    : decided[vote?.emergency ? 'emergency' : (vote?.decidedBy ?? 'members')]({ day });
  if (table) return [first, ...describeTableVote(visit, table)].join(' ');
  return ratifiedBy ? `${first} ${decided.ratified({ day: dayOf(ratifiedBy, visit.now) })}` : first;
}
