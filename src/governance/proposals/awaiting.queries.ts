// Queries for the proposals, votes and protocols that need a person's attention.
import type { Admission, Somebody } from '#community';
import { votesOnScreen } from '../voting/on-roll.ts';
import { concerns, partiesConcernedBy, type Measure } from './measure.ts';
import { isOvertaken } from './charter-changes.rows.ts';
import {
  ballotOf,
  hasVotedOnPaper,
  isOnItsRoll,
  wasPresent,
  type ProposalRow,
  type GovernanceTables,
} from './queries.ts';
import { queued } from './queue.ts';
import { ownFreezeFrom, TENDED, VOTING_STATES } from './proposal.ts';

export interface EndingProtocol {
  readonly protocol: string;
  readonly title: string;
  readonly until: string;
}

/** Protocols whose expiry has been announced, oldest first. */
export function endingSoon(tables: GovernanceTables, limit: number): EndingProtocol[] {
  const ending: EndingProtocol[] = [];
  for (const { key: protocol, title, until, announcedAt } of tables.protocol.scan()) {
    if (until !== null && announcedAt !== null && ending.push({ protocol, title, until }) === limit) break;
  }
  return ending;
}

/** A proposer's proposals that must be rewritten because another vote changed the same part of the charter. */
export function awaitingRebase(tables: GovernanceTables, proposer: string, limit: number): ProposalRow[] {
  const waiting: ProposalRow[] = [];
  for (const row of tables.proposal.scan({ proposer })) {
    if (
      (row.state === 'needs-rebase' || (row.state === 'deliberation' && isOvertaken(tables, row))) &&
      waiting.push(row) === limit
    )
      break;
  }
  return waiting;
}

/** The viewer, and the parties that they represent. */
type Asking = Pick<Somebody, 'person' | 'parties'>;

/** Whether a proposal is about the viewer, or about a party that they represent. */
export const isAbout = ({ measure }: ProposalRow, { person, parties }: Asking): boolean =>
  concerns(measure as Measure, person, []) ||
  partiesConcernedBy(measure as Measure).some((one) => parties.includes(one));

/** A proposal that is waiting to be frozen. Its proposer may freeze it from the time in `from`. */
export interface OwnFreeze {
  readonly proposal: string;
  readonly title: string;
  readonly from: string;
}

/**
 * The viewer's own proposals that are waiting for a steward to freeze them. If the viewer is a steward, lists only
 * those that are about them.
 */
export function ownFreezes(
  tables: GovernanceTables,
  viewer: Asking & Pick<Somebody, 'roles'>,
  limit: number,
): OwnFreeze[] {
  const waiting: OwnFreeze[] = [];
  for (const row of tables.proposal.scan({ proposer: viewer.person })) {
    if (
      row.state !== 'deliberation' ||
      isOvertaken(tables, row) ||
      (viewer.roles.includes('steward') && !isAbout(row, viewer))
    )
      continue;
    if (waiting.push({ proposal: row.key, title: row.title, from: ownFreezeFrom(row.standsSince) }) === limit) break;
  }
  return waiting;
}

/**
 * How many of the newest proposals, per state, to search for a missing proposer. Old ones can stay in deliberation for
 * years.
 */
const LOOKED_THROUGH = 500;

/** Admitted proposals that can be taken over because their proposers are no longer members. */
export function awaitingProposer(
  tables: GovernanceTables,
  viewer: Asking,
  isThere: (proposer: string) => boolean,
  limit: number,
): ProposalRow[] {
  const waiting: ProposalRow[] = [];
  for (const state of TENDED) {
    for (const row of tables.proposal.list({ where: { state }, order: 'newest', limit: LOOKED_THROUGH }).rows) {
      if (!isThere(row.proposer) && !isAbout(row, viewer) && waiting.push(row) === limit) return waiting;
    }
  }
  return waiting;
}

/**
 * Submitted proposals that do not involve the viewer, newest first. Each proposer's latest few come before the rest.
 */
export function awaitingAdmission(tables: GovernanceTables, viewer: Asking, limit: number): ProposalRow[] {
  const first = new Set(queued(tables, limit));
  const rest = tables.proposal
    .list({ where: { state: 'submitted' }, order: 'newest', limit })
    .rows.filter(({ key }) => !first.has(key));
  return [...[...first].flatMap((key) => tables.proposal.get(key) ?? []), ...rest]
    .filter((row) => row.proposer !== viewer.person && !isAbout(row, viewer))
    .slice(0, limit);
}

/** Whether the viewer made the proposal, or it is about them or a party that they represent. */
export function isPartyTo(tables: GovernanceTables, proposal: string, viewer: Asking): boolean {
  const row = tables.proposal.get(proposal);
  return row !== undefined && (row.proposer === viewer.person || isAbout(row, viewer));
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
export function ballotsAwaited(
  tables: GovernanceTables,
  voter: string,
  admissions: readonly Admission[],
): AwaitedBallot[] {
  if (admissions.length === 0) return [];
  const rows = VOTING_STATES.flatMap((state) => tables.proposal.list({ where: { state }, limit: 500 }).rows);
  return rows.flatMap((row) => {
    const { key: proposal, title, closesAt } = row;
    return closesAt !== null && awaitsBallot(tables, row, voter, admissions) ? [{ proposal, title, closesAt }] : [];
  });
}

/** Whether a voter is entitled to vote online in this vote, and has not yet voted. */
export const awaitsBallot = (
  tables: GovernanceTables,
  row: ProposalRow,
  voter: string,
  admissions: readonly Admission[],
): boolean =>
  isOnItsRoll(row, voter, admissions) &&
  votesOnScreen(row.frozenAt ?? 0, admissions) &&
  wasPresent(tables, row, voter) &&
  !ballotOf(tables, row, voter) &&
  !hasVotedOnPaper(tables, row, voter);
