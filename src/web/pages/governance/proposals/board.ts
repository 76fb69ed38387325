// Builds the lists of proposals: the open ones, grouped by what people can do with them now, and the decided ones. Pure.
import { readsCommunity, seesAllDecisions, hasPrivatePast, type Instant, type Period, type Viewer } from '#kernel';
import type { Page } from '#runtime';
import type { Visit } from '#web/visit.ts';
import type { CommentTables } from '#governance/deliberation/comments.queries.ts';
import type { ProposalState } from '#governance/proposal-state/machine.ts';
import { awaitsBallot } from '#governance/protocol-status/awaiting.queries.ts';
import { findVisibleVotes, pageOfVotes } from '#governance/protocol-status/decided.queries.ts';
import {
  findVisibleProposal,
  listProposals,
  newestVisibleProposals,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { addUpVotes } from '#governance/protocol-status/votes.queries.ts';
import { findRecordInPlaceOf, type RecordTables } from '#governance/sessions/records/standing.ts';
import { listSharedIdeas } from './ideas/shared.ts';

export interface BoardEntry {
  readonly row: ProposalRow;
  /** True if the vote is open and still waits for the reader's ballot. */
  readonly isAwaited: boolean;
}

export type Group = 'open' | 'called' | 'talked' | 'toAdmit' | 'recorded' | 'drafts' | 'counting';

type ProposalGroup = Exclude<Group, 'drafts' | 'recorded'>;

const STATES_BY_GROUP: Readonly<Record<ProposalGroup, readonly ProposalState[]>> = {
  open: ['voting', 'override-voting'],
  called: ['frozen'],
  counting: ['polls-closed', 'canvass', 'voting-closed', 'unsealing'],
  talked: ['deliberation', 'needs-rebase'],
  toAdmit: ['submitted'],
};
const MAX_PER_GROUP = 20;

export type Board = Readonly<Record<Group, readonly BoardEntry[]>>;

/** Other people's shared ideas and all of the reader's own drafts, so that neither can push the other off the list. */
function listIdeas(tables: GovernanceTables, comments: CommentTables, viewer: Viewer): BoardEntry[] {
  const { member, person } = viewer;
  const others = listSharedIdeas(tables, comments, viewer).filter(({ proposer }) => proposer !== person);
  const own =
    member && person !== undefined
      ? tables.proposal.find({ where: { proposer: person, state: 'draft' }, order: 'newest', limit: MAX_PER_GROUP })
          .rows
      : [];
  return [...others.slice(0, MAX_PER_GROUP), ...own]
    .toSorted((a, b) => b.since - a.since)
    .map((row) => ({ row, isAwaited: false }));
}

export function buildProposalBoard(visit: Visit, records: RecordTables, comments: CommentTables): Board {
  const { viewer, now } = visit;
  const tables = records.governance;
  const recordOf = ({ row }: BoardEntry) =>
    readsCommunity(viewer) ? findRecordInPlaceOf(records, row, now) : undefined;
  const isAwaited = (row: ProposalRow): boolean =>
    viewer.person !== undefined && awaitsBallot(tables, row, viewer.person, visit);
  const listGroupEntries = (of: ProposalGroup): readonly BoardEntry[] => {
    const rows = STATES_BY_GROUP[of].flatMap((state) => newestVisibleProposals(tables, viewer, state, MAX_PER_GROUP));
    const listed = rows.map((row) => ({ row, isAwaited: of === 'open' && isAwaited(row) }));
    const sorted =
      of === 'open'
        ? listed.toSorted((a, b) => ((a.row.closesAt ?? '') < (b.row.closesAt ?? '') ? -1 : 1))
        : listed.toSorted((a, b) => b.row.since - a.row.since);
    return sorted.slice(0, MAX_PER_GROUP);
  };
  const [talked, toAdmit] = [listGroupEntries('talked'), listGroupEntries('toAdmit')];
  return {
    open: listGroupEntries('open'),
    called: listGroupEntries('called'),
    talked: talked.filter((one) => !recordOf(one)),
    drafts: listIdeas(tables, comments, viewer),
    counting: listGroupEntries('counting'),
    toAdmit: toAdmit.filter((one) => !recordOf(one)),
    recorded: [...talked, ...toAdmit].filter((one) => recordOf(one) === 'unconfirmed'),
  };
}

const PAGE_SIZE = 20;

export interface DecidedEntry {
  readonly row: ProposalRow;
  readonly decidedAt: Instant;
}

/** The latest certified vote on a proposal, unless the proposal has gone back to discussion since. */
export function findDecidingVote({ milestone }: GovernanceTables, { key, certificate }: ProposalRow) {
  if (certificate === null) return undefined;
  return milestone.list({ where: { about: key }, order: 'newest' }).rows.find(({ what }) => what === 'vote-decided');
}

/** A page of the proposals that were voted on, the latest decision first. */
export function listDecided({ viewer, query: { after } }: Visit, tables: GovernanceTables): Page<DecidedEntry> {
  const page = { ...(after && { after }), limit: PAGE_SIZE };
  // Paging through all votes would tell an outsider how many private ones there are.
  if (!seesAllDecisions(viewer)) {
    const own = listProposals(tables, viewer, page);
    const rows = own.rows.flatMap((row) => {
      const vote = findDecidingVote(tables, row);
      return vote ? [{ row, decidedAt: vote.at }] : [];
    });
    return { ...own, rows };
  }
  const votes = tables.milestone.list({ ...page, where: { what: 'vote-decided' }, order: 'newest' });
  const rows = votes.rows.flatMap(({ about, since, at }) => {
    const row = findVisibleProposal(tables, viewer, about);
    return row && findDecidingVote(tables, row)?.since === since ? [{ row, decidedAt: at }] : [];
  });
  const isPastOpening =
    hasPrivatePast(viewer) && votes.rows.some(({ since }) => since < (viewer.decisionsOpenedAt ?? 0));
  return isPastOpening ? { rows } : { ...votes, rows };
}

/** A page of the votes that were decided in a period, and the sums of all its pages. */
export function listVotesIn({ viewer, say, query: { after } }: Visit, tables: GovernanceTables, period: Period) {
  const all = findVisibleVotes(tables, viewer, period, say.timeZone);
  return { total: addUpVotes(all), votes: pageOfVotes(tables, viewer, all, { ...(after && { after }) }) };
}

/** A page of the proposals in any state, including those that never came to a vote. */
export const listAll = ({ viewer, query: { after } }: Visit, tables: GovernanceTables): Page<ProposalRow> =>
  listProposals(tables, viewer, { ...(after && { after }), limit: PAGE_SIZE });
