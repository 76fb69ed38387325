// Who decided what, for pages. Deciders read the same from the charter.
import { isForCouncil, officeKey, type Binding } from '#community';
import type { Instant } from '#kernel';
import { isChoice } from '../proposal-state/choice.ts';
import { curbsCouncil, type CouncilRecord } from '../proposal-state/council.ts';
import { proposerMayFreezeFrom } from '../proposal-state/proposal.ts';
import {
  awaitsWitnesses,
  TABLE_MARKS,
  type TableVote,
  listPresentByOwnWord,
  listPresentByRecords,
} from '../proposal-state/table-vote.ts';
import { voteKey } from '../voting/vote-key.ts';
import { rulesInForce } from './charter-changes.rows.ts';
import {
  type Electorate,
  type GovernanceTables,
  type ProposalRow,
  ballotOf,
  currentVoteKey,
} from './protocol-status.queries.ts';

export const listProtocolBindings = ({ protocol }: Pick<GovernanceTables, 'protocol'>, now: Instant): Binding[] =>
  [...protocol.scan()].map((row) => ({
    protocol: row.key,
    title: row.title,
    clauses: row.clauses,
    suspended: row.suspended.filter(({ until }) => now < until).map(({ clause }) => clause),
    decidedBy: row.decidedBy,
  }));

export const readCouncilRecord = (tables: GovernanceTables): CouncilRecord => ({
  rules: rulesInForce(tables),
  lastDecidedBy: (protocol) => tables.lastVote.get(protocol)?.decidedBy,
  isCouncilProtocol: (protocol) => isForCouncil(tables.protocol.get(protocol) ?? {}),
  isCouncilDecision: (id) => isForCouncil(tables.proposal.get(id) ?? {}),
  protocolsAt: (now) => listProtocolBindings(tables, now),
});

/** From when a proposer may call the vote without a steward. */
export const findOwnFreezeTime = (tables: GovernanceTables, row: ProposalRow): Instant =>
  curbsCouncil(row, readCouncilRecord(tables)) ? row.standsSince : proposerMayFreezeFrom(row.standsSince);

/** The record of a vote that was counted at a table. `row` may be a proposal as it stood in an earlier round. */
export const findTableVote = ({ tableVote }: GovernanceTables, row: ProposalRow): TableVote | undefined =>
  row.atTable ? tableVote.get(voteKey(row.key, row.round)) : undefined;

/** Whether a vote's record was later disowned or taken back. `row` is the proposal as it stood at the count. */
export const isVoidedAtTable = (tables: GovernanceTables, row: ProposalRow): boolean =>
  (findTableVote(tables, row)?.state ?? 'counted') !== 'counted';

/** The record that waits for councillors to vouch for it. */
export function findWaitingTableVote({ tableVote }: GovernanceTables, row: ProposalRow): TableVote | undefined {
  const table = tableVote.get(currentVoteKey(row));
  return table && awaitsWitnesses(table, row.state, row) ? table : undefined;
}

/** The record that a proposal's page tells of: of its next vote or, if there is none, of its last. */
export const findLatestTableVote = ({ tableVote }: GovernanceTables, row: ProposalRow) =>
  row.frozenAt !== null && !row.atTable
    ? undefined
    : (tableVote.get(currentVoteKey(row)) ?? tableVote.get(voteKey(row.key, row.round)));

/** The proposals on which a meeting's vote has been recorded. */
export const listRecordedAt = ({ tableVote, proposal }: GovernanceTables, session: string): ProposalRow[] =>
  [...new Set([...tableVote.scan({ session })].map((table) => table.proposal))].map((id) => proposal.require(id));

export function listPresentAtTable({ tableVote }: GovernanceTables, session: string): string[] {
  const records = [...tableVote.scan({ session })];
  return [...listPresentByRecords(records), ...listPresentByOwnWord(records)];
}

export const COUNCILLOR_VOTES = [...TABLE_MARKS, 'not-yet', 'did-not-vote', 'left-office'] as const;

/** How one councillor voted, by ballot or at a table. */
export interface CouncillorLine {
  readonly person: string;
  readonly vote: (typeof COUNCILLOR_VOTES)[number];
  /** Whether they said that the record is wrong about them. */
  readonly isDisowned: boolean;
}

export const listTableLines = ({ votes, disownedBy }: TableVote): CouncillorLine[] =>
  votes.map(({ person, vote }) => ({ person, vote, isDisowned: disownedBy.includes(person) }));

/** Empty for a vote of the members. Once the polls have closed, it matters who was in office then. */
export function listCouncillorLines(
  tables: GovernanceTables,
  row: ProposalRow,
  { people, now }: Electorate,
): CouncillorLine[] {
  const table = findTableVote(tables, row);
  if (table) return listTableLines(table);
  const { councillors, pollsClosedAt, closesAt } = row;
  function withoutBallot(person: string): CouncillorLine['vote'] {
    const key = officeKey('steward', person);
    const office = pollsClosedAt === null ? people.role.get(key) : people.role.getAt(key, pollsClosedAt);
    const at = pollsClosedAt === null ? now : (closesAt ?? now);
    if (!office || (office.until !== null && office.until <= at)) return 'left-office';
    return pollsClosedAt === null ? 'not-yet' : 'did-not-vote';
  }
  return (councillors ?? []).map((person) => {
    const choice = ballotOf(tables, row, person)?.choice;
    return { person, vote: isChoice(choice) ? choice : withoutBallot(person), isDisowned: false };
  });
}
