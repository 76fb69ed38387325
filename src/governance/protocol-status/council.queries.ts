// Who decided what, for pages. Deciders read the same from the charter.
import { isForCouncil, type Binding } from '#community';
import type { Instant } from '#kernel';
import { curbsCouncil, type CouncilRecord } from '../proposal-state/council.ts';
import { proposerMayFreezeFrom } from '../proposal-state/proposal.ts';
import { rulesInForce } from './charter-changes.rows.ts';
import type { GovernanceTables, ProposalRow } from './protocol-status.queries.ts';

export const listProtocolBindings = ({ protocol }: Pick<GovernanceTables, 'protocol'>, now: Instant): Binding[] =>
  [...protocol.scan()].map((row) => ({
    protocol: row.key,
    title: row.title,
    clauses: row.clauses,
    suspended: row.suspended.filter(({ until }) => now < until).map(({ clause }) => clause),
    council: isForCouncil(row),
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
