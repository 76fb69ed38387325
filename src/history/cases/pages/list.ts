// Loads the disputed votes and recent handovers for the list of cases.
import { toPageOptions } from '#community';
import { listTransfers, type CustodyTables, type TransferRow } from '#custody';
import { disputesView, protocolStatusView } from '#governance';
import type { Page } from '#runtime';
import { disputePathOf, disputeStageOf } from '#governance/disputes/pages/dispute.ts';
import type { Visit } from '#web/visit.ts';
import type { DisputedVote } from './list.page.tsx';

export const ROWS = 25;
const HANDOVERS = 10;

/** A page of disputed votes, newest first. Empty for non-members. */
export async function listDisputedVotes(visit: Visit): Promise<Page<DisputedVote>> {
  if (!visit.viewer.member) return { rows: [] };
  const [{ opening, dispute }, governance] = [await visit.read(disputesView), await visit.read(protocolStatusView)];
  const page = opening.list({
    order: 'newest',
    ...toPageOptions({ after: visit.query['votes'] || undefined, limit: ROWS }),
  });
  const rows = page.rows.flatMap(({ key, proposal }) => {
    const [row, vote] = [dispute.get(key), governance.proposal.get(proposal)];
    if (!row || !vote) return [];
    const stage = visit.words.disputes.stage[disputeStageOf(row, vote)].name;
    return { href: disputePathOf(row), title: vote.title, stage, by: row.by, openedAt: row.openedAt };
  });
  return { ...page, rows };
}

/** The latest completed handovers of the reader and their parties, newest first. */
export function listRecentHandovers({ viewer }: Visit, custody: CustodyTables): TransferRow[] {
  const rows = [viewer.person ?? '', ...viewer.parties]
    .flatMap((party) => [{ to: party }, { from: party }])
    .flatMap((end) => listTransfers(custody, viewer, { ...end, state: 'accepted', limit: HANDOVERS }).rows);
  return [...new Map(rows.map((row) => [row.key, row])).values()]
    .toSorted((a, b) => b.since - a.since)
    .slice(0, HANDOVERS);
}
