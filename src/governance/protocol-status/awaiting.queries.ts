// Queries for the proposals, votes and protocols that need a person's attention.
import { type Rules, type Somebody, admissionsOf } from '#community';
import { mayVoteOnline } from '../proposal-state/on-roll.ts';
import { measureConcerns, partiesConcernedBy } from '../proposal-state/measure.ts';
import { candidatesMayCall } from '../proposal-state/seats.ts';
import { isBasedOnOutdatedCharter, rulesInForce } from './charter-changes.rows.ts';
import {
  ballotOf,
  hasVotedOnPaper,
  isOnProposalRoll,
  meetsPresenceRule,
  type ProposalRow,
  type GovernanceTables,
  type Electorate,
  listFormerCouncillors,
} from './protocol-status.queries.ts';
import { listAdmissionQueue } from './queue.rows.ts';
import { TAKEOVER_STATES, VOTING_STATES } from '../proposal-state/proposal.ts';
import { findOwnFreezeTime } from './council.queries.ts';

export interface EndingProtocol {
  readonly protocol: string;
  readonly title: string;
  readonly until: string;
}

/** Protocols whose expiry has been announced, oldest first. */
export function protocolsEndingSoon(tables: GovernanceTables, limit: number): EndingProtocol[] {
  const ending: EndingProtocol[] = [];
  for (const { key: protocol, title, until, announcedAt } of tables.protocol.scan()) {
    if (until !== null && announcedAt !== null && ending.push({ protocol, title, until }) === limit) break;
  }
  return ending;
}

/** A proposer's proposals that must be rewritten because another vote changed the same part of the charter. */
export function proposalsAwaitingRebase(tables: GovernanceTables, proposer: string, limit: number): ProposalRow[] {
  const outdated = [...tables.proposal.scan({ proposer, state: 'deliberation' })].filter((row) =>
    isBasedOnOutdatedCharter(tables, row),
  );
  return [...tables.proposal.scan({ proposer, state: 'needs-rebase' }), ...outdated]
    .toSorted((a, b) => a.draftedAt.localeCompare(b.draftedAt))
    .slice(0, limit);
}

/** The viewer, and the parties that they represent. */
type PersonWithParties = Pick<Somebody, 'person' | 'parties'>;

/** Whether a proposal is about the viewer, or about a party that they represent. */
export const isAboutViewer = ({ measure }: ProposalRow, { person, parties }: PersonWithParties): boolean =>
  measureConcerns(measure, person, []) || partiesConcernedBy(measure).some((one) => parties.includes(one));

/** Whether a steward may neither admit a proposal nor call its vote, because it is about them. */
export const mustStandAside = (row: ProposalRow, viewer: PersonWithParties, rules: Pick<Rules, 'privacy'>): boolean =>
  isAboutViewer(row, viewer) && !candidatesMayCall(row, rules);

/** A proposal that is waiting to be frozen. Its proposer may freeze it from the time in `from`. */
export interface OwnFreeze {
  readonly proposal: string;
  readonly title: string;
  readonly from: string;
}

/**
 * The viewer's own proposals that are waiting for a steward to freeze them. A steward can freeze their own proposal
 * unless it is about them, so a steward gets only the proposals that are about them.
 */
export function ownProposalsAwaitingFreeze(
  tables: GovernanceTables,
  viewer: PersonWithParties & Pick<Somebody, 'roles'>,
  limit: number,
): OwnFreeze[] {
  const waiting: OwnFreeze[] = [];
  for (const row of tables.proposal.scan({ proposer: viewer.person, state: 'deliberation' })) {
    if (
      isBasedOnOutdatedCharter(tables, row) ||
      (viewer.roles.includes('steward') && !mustStandAside(row, viewer, rulesInForce(tables)))
    )
      continue;
    if (waiting.push({ proposal: row.key, title: row.title, from: findOwnFreezeTime(tables, row) }) === limit) break;
  }
  return waiting;
}

/**
 * How many of the newest proposals, per state, to check for a proposer who has left. A limit is needed because old
 * proposals can stay in deliberation for years.
 */
const MAX_SEARCHED = 500;

/** Admitted proposals that can be taken over because their proposers are no longer members. */
export function proposalsAwaitingTakeover(
  tables: GovernanceTables,
  viewer: PersonWithParties,
  isStillMember: (proposer: string) => boolean,
  limit: number,
): ProposalRow[] {
  const waiting: ProposalRow[] = [];
  for (const state of TAKEOVER_STATES) {
    for (const row of tables.proposal.list({ where: { state }, order: 'newest', limit: MAX_SEARCHED }).rows) {
      if (!isStillMember(row.proposer) && !isAboutViewer(row, viewer) && waiting.push(row) === limit) return waiting;
    }
  }
  return waiting;
}

/**
 * The submitted proposals that the viewer could admit, leaving out any that involve them. The admission queue comes
 * first, which holds each proposer's latest few. The rest follow, newest first.
 */
export function proposalsAwaitingAdmission(
  tables: GovernanceTables,
  viewer: PersonWithParties,
  limit: number,
): ProposalRow[] {
  const first = new Set(listAdmissionQueue(tables, limit));
  const rest = tables.proposal
    .list({ where: { state: 'submitted' }, order: 'newest', limit })
    .rows.filter(({ key }) => !first.has(key));
  return [...[...first].flatMap((key) => tables.proposal.get(key) ?? []), ...rest]
    .filter((row) => row.proposer !== viewer.person && !mustStandAside(row, viewer, rulesInForce(tables)))
    .slice(0, limit);
}

/** The proposals declined after `since` that support can still admit, unless the viewer declined them or is involved. */
export const proposalsDeclinedSince = (
  tables: GovernanceTables,
  viewer: PersonWithParties,
  since: string,
  limit: number,
): ProposalRow[] =>
  tables.declining
    .list({ order: 'newest', limit })
    .rows.filter(({ by, at }) => at > since && by !== viewer.person)
    .flatMap(({ proposal }) => tables.proposal.get(proposal) ?? [])
    .filter(({ key, state }) => state === 'inadmissible' && !isInvolvedInProposal(tables, key, viewer));

/** Whether the viewer made the proposal, or it is about them or a party that they represent. */
export function isInvolvedInProposal(tables: GovernanceTables, proposal: string, viewer: PersonWithParties): boolean {
  const row = tables.proposal.get(proposal);
  return row !== undefined && (row.proposer === viewer.person || isAboutViewer(row, viewer));
}

/** An open vote in which a voter has not yet cast a ballot. */
export interface AwaitedBallot {
  readonly proposal: string;
  readonly title: string;
  readonly closesAt: string;
}

/**
 * The open votes in which this voter can still cast a first ballot: ordinary votes, then override votes. Checks the
 * oldest 500 of each.
 */
export function votesAwaitingBallot(tables: GovernanceTables, voter: string, electorate: Electorate): AwaitedBallot[] {
  if (admissionsOf(electorate.people, voter).length === 0) return [];
  const rows = VOTING_STATES.flatMap((state) => tables.proposal.list({ where: { state }, limit: 500 }).rows);
  return rows.flatMap((row) => {
    const { key: proposal, title, closesAt } = row;
    return closesAt !== null && awaitsBallot(tables, row, voter, electorate) ? [{ proposal, title, closesAt }] : [];
  });
}

/** Online or on paper. A delegate's vote is not the voter's own. */
export const hasVoted = (tables: GovernanceTables, row: ProposalRow, voter: string): boolean =>
  ballotOf(tables, row, voter) !== undefined || hasVotedOnPaper(tables, row, voter);

/** Whether a voter is entitled to vote online in this vote, and has not yet voted. */
export function awaitsBallot(
  tables: GovernanceTables,
  row: ProposalRow,
  voter: string,
  electorate: Electorate,
): boolean {
  const admissions = admissionsOf(electorate.people, voter);
  return (
    isOnProposalRoll(row, voter, admissions) &&
    mayVoteOnline(row.frozenAt ?? 0, admissions) &&
    meetsPresenceRule(tables, row, voter) &&
    !hasVoted(tables, row, voter) &&
    !listFormerCouncillors(row, electorate).includes(voter)
  );
}

/** The councillors who have left office without voting. */
export const listLeavers = (tables: GovernanceTables, row: ProposalRow, electorate: Electorate): string[] =>
  listFormerCouncillors(row, electorate).filter((person) => !hasVoted(tables, row, person));
