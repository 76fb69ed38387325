// Proposals, votes and protocols that are waiting for a person.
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

/** Protocols whose end has been announced, the oldest first. */
export function endingSoon(tables: GovernanceTables, limit: number): EndingProtocol[] {
  const ending: EndingProtocol[] = [];
  for (const { key: protocol, title, until, announcedAt } of tables.protocol.scan()) {
    if (until !== null && announcedAt !== null && ending.push({ protocol, title, until }) === limit) break;
  }
  return ending;
}

/** Somebody's proposals that wait for a new text: they passed and could not be enacted, or are deliberated on although a vote has overtaken them. */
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

/** Who asks, and the parties that it acts for. */
type Asking = Pick<Somebody, 'person' | 'parties'>;

/** Whether a proposal is about who asks, or about a party that it acts for. */
export const isAbout = ({ measure }: ProposalRow, { person, parties }: Asking): boolean =>
  concerns(measure as Measure, person, []) ||
  partiesConcernedBy(measure as Measure).some((one) => parties.includes(one));

/** A proposal that waits to be frozen: `from` then on who made it may do so, too. */
export interface OwnFreeze {
  readonly proposal: string;
  readonly title: string;
  readonly from: string;
}

/** Somebody's proposals that wait for a steward to freeze them, of a steward those in the own case. */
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

/** Of proposals without a proposer so many are looked for, in each state: among the newest, since what is in deliberation may stay there for years. */
const LOOKED_THROUGH = 500;

/** Admitted proposals that somebody can take over, as their proposers are no members any more. */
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

/** Submitted proposals, newest first: of each proposer the last few, then the rest. Who asks has no part in them. */
export function awaitingAdmission(tables: GovernanceTables, viewer: Asking, limit: number): ProposalRow[] {
  const first = new Set(queued(tables, limit));
  const rest = tables.proposal
    .list({ where: { state: 'submitted' }, order: 'newest', limit })
    .rows.filter(({ key }) => !first.has(key));
  return [...[...first].flatMap((key) => tables.proposal.get(key) ?? []), ...rest]
    .filter((row) => row.proposer !== viewer.person && !isAbout(row, viewer))
    .slice(0, limit);
}

/** Whether who asks made a proposal, or it is about that person or a party that it acts for. */
export function isPartyTo(tables: GovernanceTables, proposal: string, viewer: Asking): boolean {
  const row = tables.proposal.get(proposal);
  return row !== undefined && (row.proposer === viewer.person || isAbout(row, viewer));
}

/** A vote that waits for somebody's ballot. */
export interface AwaitedBallot {
  readonly proposal: string;
  readonly title: string;
  readonly closesAt: string;
}

/** Proposals open for voting on whose roll the admissions put the voter, without a ballot of the voter; at most 500, oldest first, then what is to be overridden. */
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

/** Whether an open vote waits for somebody's ballot. */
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
