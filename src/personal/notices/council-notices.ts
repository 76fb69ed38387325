// Notices about the council's votes: how each councillor is recorded, and that a result no longer counts.
import { readCommunity, type CommunityTables } from '#community';
import {
  findLatestTableVote,
  findRepeatedDecision,
  TABLE_MARKS,
  type GovernanceTables,
  type ProposalEvent,
  type ProposalRow,
  type TableVoteEvent,
} from '#governance';
import { defined, type Instant } from '#kernel';
import type { AddressedNotice } from './addressed-notice.ts';
import { isMember } from './callouts.ts';
import { scheduleNotice, type Happened, type PendingNotice, type Scheduled } from './notice.ts';

interface Tables {
  readonly governance: GovernanceTables;
  readonly community: CommunityTables;
}

/** Tells each councillor how they are recorded. Those with the same mark share a notice. */
export function scheduleTableNotices(
  event: Happened & Extract<TableVoteEvent, { type: 'CouncilVoteRecorded' }>,
): Scheduled[] {
  const { proposal, record, by, votes } = event.data;
  const others = votes.filter(({ person }) => person !== by);
  return [...Map.groupBy(others, ({ vote }) => vote)].map(([mark, marked]) =>
    scheduleNotice(event, 'council-vote', `${record}.${mark}`, {
      persons: marked.map(({ person }) => person),
      facts: { proposal, mark },
    }),
  );
}

export function scheduleUndecidedNotice(event: Happened & Extract<ProposalEvent, { type: 'ProposalReturned' }>) {
  const { proposal, reason } = event.data;
  return ['Disowned', 'TakenBack', 'CouncilChanged'].includes(reason)
    ? scheduleNotice(event, 'result', `${proposal}.returned`, { facts: { returned: proposal } })
    : undefined;
}

export const repeatsMembers = ({ governance, community }: Tables, row: ProposalRow, now: Instant): boolean =>
  findRepeatedDecision(governance, row, now, readCommunity(community)?.timeZone ?? 'UTC') !== undefined;

export function addressCouncillors(owed: PendingNotice, tables: Tables): AddressedNotice | undefined {
  const { subject, since, persons = [], facts = {} } = owed;
  const row = tables.governance.proposal.get(facts['proposal'] ?? '');
  const table = row && findLatestTableVote(tables.governance, row);
  // The record may have been replaced or taken back since.
  if (!table || !subject.startsWith(table.record) || !['waiting', 'counted'].includes(table.state)) return undefined;
  const mark = TABLE_MARKS.find((one) => one === facts['mark']);
  const note = repeatsMembers(tables, row, since) ? ('repeatsMembers' as const) : undefined;
  return {
    facts: { title: row.title, path: `/proposals/${row.key}`, ...defined({ mark, note }) },
    concerns: (person) => persons.includes(person),
  };
}

export const addressUndecided = (proposal: string, tables: Tables): AddressedNotice => ({
  facts: {
    title: tables.governance.proposal.require(proposal).title,
    isUndecided: true,
    path: `/proposals/${proposal}`,
  },
  concerns: (person) => isMember(tables, person),
});
