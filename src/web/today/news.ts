// What was decided lately: votes with what came of them, and what has ended by itself.
import { findVisibleProposal, type GovernanceTables, type ProposalRow } from '#governance';
import type { Instant } from '#kernel';
import { describeProposalStatus } from '#governance/proposals/pages/board.page.tsx';
import type { Visit } from '../visit.ts';

export interface Decided {
  readonly to: string;
  readonly title: string;
  /** What came of it. */
  readonly line: string;
  /** Undefined for what ended by itself. */
  readonly vote?: ProposalRow;
}

/** Newest first, each proposal once: at most so many; `since` an instant, or ever. */
export function decidedSince(
  visit: Visit,
  tables: GovernanceTables,
  since: Instant | undefined,
  most: number,
): readonly Decided[] {
  const seen = new Set<string>();
  const told: Decided[] = [];
  // Of what comes into force the vote tells already.
  for (const { what, about, title, at } of tables.milestone.list({ order: 'newest', limit: 4 * most }).rows) {
    if (at <= (since ?? '') || told.length === most) break;
    if (what === 'protocol-ended') told.push({ to: `/protocols/${about}`, title, line: visit.words.today.ended });
    const vote =
      what === 'vote-decided' && !seen.has(about) ? findVisibleProposal(tables, visit.viewer, about) : undefined;
    if (!vote) continue;
    seen.add(about);
    told.push({
      to: `/proposals/${about}`,
      title: vote.title,
      line: describeProposalStatus(visit, vote, tables),
      vote,
    });
  }
  return told;
}
