// What was decided lately: votes with their results, and protocols that have expired.
import type { Instant } from '#kernel';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { describeProposalStatus } from './board.page.tsx';
import { findRuleLink } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';

export interface Decided {
  /** The path of the proposal or protocol. */
  readonly subject: string;
  readonly href: string;
  readonly at: Instant;
  readonly detail: string | undefined;
  readonly title: string;
  /** Undefined for a protocol that expired. */
  readonly vote?: ProposalRow;
}

/** Newest first, each proposal once. Without `since`, it lists the latest ever. */
export function decidedSince(
  visit: Visit,
  tables: GovernanceTables,
  since: Instant | undefined,
  most: number,
  viewer = visit.viewer,
): readonly Decided[] {
  const seen = new Set<string>();
  const decided: Decided[] = [];
  for (const { what, about, title, at, since: position } of tables.milestone.list({ order: 'newest', limit: 4 * most })
    .rows) {
    if (at <= (since ?? '') || decided.length === most) break;
    if (what === 'protocol-ended') {
      const subject = `/protocols/${about}`;
      const { to: href = subject, isAnnulled } = findRuleLink(tables, about, position) ?? {};
      const detail = isAnnulled ? visit.words.disputes.wasAnnulled : visit.words.today.ended;
      decided.push({ subject, href, title, at, detail });
    }
    // A protocol that comes into force is shown as its vote.
    const proposal =
      what === 'vote-decided' ? about : what === 'protocol-enacted' ? tables.protocol.get(about)?.proposal : undefined;
    const vote = proposal && !seen.has(proposal) ? findVisibleProposal(tables, viewer, proposal) : undefined;
    // A text that was written after the vote has not been decided.
    if (!vote || tables.proposal.getAt(vote.key, position)?.textRevision !== vote.textRevision) continue;
    seen.add(vote.key);
    const href = `/proposals/${vote.key}`;
    const detail = describeProposalStatus(visit, vote, tables);
    decided.push({ subject: href, href, title: vote.title, at, detail, vote });
  }
  return decided;
}
