// Notices about the council's votes: how each councillor is recorded, what became of a record, and that a result no
// longer counts.
import { readCommunity, type CommunityTables } from '#community';
import {
  findLatestTableVote,
  findRepeatedDecision,
  TABLE_MARKS,
  TIME_TO_TELL,
  voteKey,
  whyRecordLapsed,
  type GovernanceTables,
  type ProposalEvent,
  type ProposalRow,
  type RecordTables,
  type TableVoteEvent,
} from '#governance';
import { after, defined, instantOf, type Instant } from '#kernel';
import type { AddressedNotice } from './addressed-notice.ts';
import { isMember } from './callouts.ts';
import { noticeKey, scheduleNotice, type Happened, type PendingNotice, type Scheduled } from './notice.ts';

interface Tables {
  readonly governance: GovernanceTables;
  readonly community: CommunityTables;
}

/** A record can lapse in many ways, and some have no event. So one that waits is looked at this often. */
const CHECK_EVERY = { days: 1 };

export const lapseNoticeKey = ({ data }: { readonly data: { readonly proposal: string } }): string =>
  noticeKey('council-vote', `${data.proposal}.lapsed`);

/** Tells each councillor how they are recorded, in one notice for each mark, and the recorder if the record lapses. */
export function scheduleTableNotices(
  event: Happened & Extract<TableVoteEvent, { type: 'CouncilVoteRecorded' }>,
): Scheduled[] {
  const { proposal, round, record, by, votes } = event.data;
  const others = votes.filter(({ person }) => person !== by);
  const marks = [...Map.groupBy(others, ({ vote }) => vote)].map(([mark, marked]) =>
    scheduleNotice(event, 'council-vote', `${record}.${mark}`, {
      persons: marked.map(({ person }) => person),
      facts: { proposal, mark },
    }),
  );
  const facts = { vote: voteKey(proposal, round) };
  const due = after(instantOf(event.time), CHECK_EVERY);
  return [...marks, scheduleNotice(event, 'council-vote', `${proposal}.lapsed`, { facts }, due)];
}

export function scheduleDisownedNotice(event: Happened & Extract<TableVoteEvent, { type: 'CouncilVoteDisowned' }>) {
  const { proposal, round, by } = event.data;
  return scheduleNotice(event, 'council-vote', `${proposal}.${by}`, { facts: { vote: voteKey(proposal, round), by } });
}

export function scheduleUndecidedNotice(event: Happened & Extract<ProposalEvent, { type: 'ProposalReturned' }>) {
  const { proposal, reason } = event.data;
  return ['Disowned', 'TakenBack', 'CouncilChanged'].includes(reason)
    ? scheduleNotice(event, 'result', `${proposal}.returned`, { facts: { returned: proposal } })
    : undefined;
}

export const repeatsMembers = ({ governance, community }: Tables, row: ProposalRow, now: Instant): boolean =>
  findRepeatedDecision(governance, row, now, readCommunity(community)?.timeZone ?? 'UTC') !== undefined;

/** `by` is who disowned the record. Without that, this tells of a lapse, or waits for one. */
function addressRecorder({ facts: { vote = '', by } = {} }: PendingNotice, tables: RecordTables, now: Instant) {
  const table = tables.governance.tableVote.get(vote);
  if (!table || now > after(table.heldAt, TIME_TO_TELL)) return undefined;
  if (by === undefined ? table.state !== 'waiting' : !table.disownedBy.includes(by)) return undefined;
  const { title, key } = tables.governance.proposal.require(table.proposal);
  const facts = { title, path: `/proposals/${key}`, ownRecord: by === undefined ? 'lapsed' : 'disowned' } as const;
  const isWaiting = by === undefined && !whyRecordLapsed(tables, table, now);
  return isWaiting ? { facts, persons: [], again: after(now, CHECK_EVERY) } : { facts, persons: [table.recordedBy] };
}

export function addressCouncillors(
  owed: PendingNotice,
  tables: RecordTables,
  now: Instant,
): AddressedNotice | undefined {
  const { subject, since, persons = [], facts = {} } = owed;
  if (facts['vote']) return addressRecorder(owed, tables, now);
  const row = tables.governance.proposal.get(facts['proposal'] ?? '');
  const table = row && findLatestTableVote(tables.governance, row);
  // The record may have been replaced or taken back since.
  if (!table || !subject.startsWith(table.record) || !['waiting', 'counted'].includes(table.state)) return undefined;
  const mark = TABLE_MARKS.find((one) => one === facts['mark']);
  const note = repeatsMembers(tables, row, since) ? ('repeatsMembers' as const) : undefined;
  return {
    facts: {
      title: row.title,
      path: `/sessions/${table.session}/council-votes/confirmation`,
      ...defined({ mark, note }),
    },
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
