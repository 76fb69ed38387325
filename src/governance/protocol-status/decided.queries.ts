// Lists the votes that were decided in a period, each with its proposal, as far as the viewer may see them.
import { defined, maySee, type Period, type Viewer } from '#kernel';
import { mapPage, slicePage, type Page, type RequestedPage } from '#runtime';
import { voteKey } from '../voting/vote-key.ts';
import { isVoidedAtTable } from './council.queries.ts';
import {
  findVisibleProposal,
  toProposalShown,
  type GovernanceTables,
  type ProposalPage,
  type ProposalQuery,
  type ProposalShown,
  type ProposalRow,
} from './protocol-status.queries.ts';
import { findTitleVotedOn, findVotesDecidedIn, type VoteRow } from './votes.queries.ts';

export type DecidedVote = Omit<VoteRow, 'proposal' | 'key' | 'since'> & { readonly title: string };
export type ProposalWithVote = ProposalShown & { readonly decidedVote: DecidedVote };

const PAGE_SIZE = 50;

function findProposalsMatching({ proposal }: GovernanceTables, text: string): Set<string> {
  const found = new Set<string>();
  let next: string | undefined;
  do {
    const page = proposal.find({ text, limit: 500, ...defined({ after: next }) });
    for (const { key } of page.rows) found.add(key);
    next = page.next;
  } while (next !== undefined);
  return found;
}

/** The latest first. Without filters, and for a viewer who sees every decision, these are the votes of `countVotes`. */
export function findVisibleVotes(
  tables: GovernanceTables,
  viewer: Viewer,
  period: Period,
  timeZone: string,
  { search, after: _after, limit: _limit, decidedBy, ...columns }: ProposalQuery = {},
): VoteRow[] {
  const matching = search === undefined ? undefined : findProposalsMatching(tables, search);
  const wanted = Object.entries(defined(columns)) as [keyof typeof columns, string][];
  // Only admitted proposals come to a vote.
  const isListed = ({ proposal, since }: VoteRow): boolean =>
    !(decidedBy === 'council' && isVoidedAtTable(tables, tables.proposal.getAt(proposal, since) as ProposalRow)) &&
    maySee(viewer, [{ decision: proposal }]) &&
    (matching?.has(proposal) ?? true) &&
    wanted.every(([column, value]) => tables.proposal.get(proposal)?.[column] === value);
  return findVotesDecidedIn(tables, period, timeZone, decidedBy).filter(isListed).toReversed();
}

const cursorAt = ({ proposal, round }: VoteRow): string => voteKey(proposal, round);

/**
 * Cuts a page from the result of `findVisibleVotes`, so a cursor reveals nothing about hidden votes.
 * @throws Rejection InvalidCursor
 */
export function pageOfVotes(
  tables: GovernanceTables,
  viewer: Viewer,
  votes: readonly VoteRow[],
  page: RequestedPage,
): Page<ProposalWithVote> {
  return mapPage(sliceVotes(votes, page), ({ proposal, key: _key, since: _since, ...vote }) => {
    const row = findVisibleProposal(tables, viewer, proposal) as ProposalPage;
    const title = findTitleVotedOn(tables, row, vote.round);
    return { ...toProposalShown(viewer, row), decidedVote: { ...vote, title } };
  });
}

/** @throws Rejection InvalidCursor */
export const sliceVotes = (votes: readonly VoteRow[], { after, limit = PAGE_SIZE }: RequestedPage): Page<VoteRow> =>
  slicePage(votes, cursorAt, { after, limit });
