// Loads one list from the disputes of votes and of material, and the handovers that the reader could dispute.
import { casesView, listCases } from '#history/cases';
import { listTransfers, type CustodyTables, type TransferRow } from '#custody';
import { disputesView, findTitleVotedOn, protocolStatusView } from '#governance';
import { toPageOptions, type Page } from '#runtime';
import { summariseVoteDispute } from '#web/pages/governance/disputes/dispute.ts';
import type { DisputeSummary } from '#web/pages/governance/disputes/layout.tsx';
import type { Visit } from '#web/visit.ts';
import { summariseCase, type SubjectTables } from './subject.ts';
import { readsCommunity } from '#kernel';

const ROWS = 15;
const HANDOVERS = 5;
/** The cursor of a kind of dispute that has no more rows. */
const END = 'end';

export interface DisputeList {
  readonly rows: readonly DisputeSummary[];
  /** Where each kind continues on the next page. Empty means from its start. */
  readonly next: { readonly cursor: string; readonly votes: string } | undefined;
}

/** Reads disputes of one kind, newest first. */
type Source = (after: string | undefined, limit: number) => Page<DisputeSummary>;

async function readCases(visit: Visit, tables: SubjectTables): Promise<Source> {
  const cases = await visit.read(casesView);
  return (after, limit) => {
    const page = listCases(cases, visit.viewer, {}, { after, limit });
    return { ...page, rows: page.rows.map((row) => summariseCase(visit, tables, row)) };
  };
}

async function readDisputedVotes(visit: Visit): Promise<Source> {
  const { opening, dispute } = await visit.read(disputesView);
  const governance = await visit.read(protocolStatusView);
  return (after, limit) => {
    const page = opening.list({ order: 'newest', ...toPageOptions({ after, limit }) });
    const rows = page.rows.flatMap(({ key, proposal }) => {
      const row = dispute.get(key);
      const vote = governance.proposal.get(proposal);
      return row && vote ? summariseVoteDispute(visit, row, vote, findTitleVotedOn(governance, vote, row.round)) : [];
    });
    return { ...page, rows };
  };
}

function startReading(read: Source, cursor = '') {
  const page = cursor === END ? { rows: [] } : read(cursor || undefined, ROWS);
  return {
    rows: page.rows,
    /** Cursors are opaque, so the one after the rows that were shown is found by reading that many again. */
    cursorAfter(shown: readonly DisputeSummary[]): string {
      const count = page.rows.filter((row) => shown.includes(row)).length;
      if (count === page.rows.length) return page.next ?? END;
      return count === 0 ? cursor : (read(cursor || undefined, count).next ?? END);
    },
  };
}

/** A page of the disputes that the reader may see, newest first. Only members see disputed votes. */
export async function listDisputes(visit: Visit, tables: SubjectTables): Promise<DisputeList> {
  const { query, viewer } = visit;
  const cases = startReading(await readCases(visit, tables), query['cursor']);
  const votes = startReading(await readDisputedVotes(visit), readsCommunity(viewer) ? query['votes'] : END);
  const rows = [...cases.rows, ...votes.rows].toSorted((a, b) => b.openedAt.localeCompare(a.openedAt)).slice(0, ROWS);
  const next = { cursor: cases.cursorAfter(rows), votes: votes.cursorAfter(rows) };
  return { rows, next: next.cursor === END && next.votes === END ? undefined : next };
}

/** An outside party's latest completed handovers, newest first. Members find theirs under Materials. */
export function listRecentHandovers({ viewer, isPast }: Visit, custody: CustodyTables): TransferRow[] {
  if (viewer.member || isPast) return [];
  const rows = [viewer.person ?? '', ...viewer.parties]
    .flatMap((party) => [{ to: party }, { from: party }])
    .flatMap((end) => listTransfers(custody, viewer, { ...end, state: 'accepted', limit: HANDOVERS }).rows);
  return [...new Map(rows.map((row) => [row.key, row])).values()]
    .toSorted((a, b) => b.since - a.since)
    .slice(0, HANDOVERS);
}
