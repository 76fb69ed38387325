// Finds the terms of office that are won but have not begun.
import type { Office } from '#community';
import type { Instant } from '#kernel';
import type { Load } from '#runtime';
import type { ProposalState } from '../proposal-state/machine.ts';
import { grantsTo } from '../proposal-state/seats.ts';
import { isOvertakenElection } from './elections.queries.ts';
import type { GovernanceTables, ProposalRow } from './protocol-status.queries.ts';
import { protocolStatusView } from './protocol-status.view.ts';

const WON_STATES: readonly ProposalState[] = ['contestable', 'timelocked', 'vetoed', 'override-voting', 'passed'];

export interface WonTerm {
  readonly person: string;
  readonly role: Office;
  /** The id of the vote in which it was won. */
  readonly proposal: string;
}

/** How a winner's term ended before it began, if it did. */
export const howForgone = ({ forgone }: ProposalRow, person: string) =>
  forgone?.find((one) => one.person === person)?.how;

/** The grants of a vote that has passed, without those that were declined or recalled. */
const listKeptGrants = (row: ProposalRow) =>
  (row.measure.kind === 'grant-role' ? [row.measure] : grantsTo(row.measure, row.winners ?? [])).filter(
    ({ person }) => !howForgone(row, person),
  );

/** Whether nothing is left for a vote to do, because each of its winners has declined or was recalled. */
export const isWhollyForgone = (row: ProposalRow): boolean => row.forgone !== null && listKeptGrants(row).length === 0;

/** Once an election has given its orders, its winners take office at once. */
export const wonTermsOf = (tables: GovernanceTables, row: ProposalRow): WonTerm[] =>
  WON_STATES.includes(row.state) && row.orders === null && !isOvertakenElection(tables, row)
    ? listKeptGrants(row).map(({ person, role }) => ({ person, role, proposal: row.key }))
    : [];

export const listWonTerms = (tables: GovernanceTables): WonTerm[] =>
  WON_STATES.flatMap((state) => [...tables.proposal.scan({ state })]).flatMap((row) => wonTermsOf(tables, row));

/** The ids of the votes that are yet to give this person this role. */
export const findVotesWon = (terms: readonly WonTerm[], { person, role }: Omit<WonTerm, 'proposal'>): string[] =>
  terms.filter((one) => one.person === person && one.role === role).map(({ proposal }) => proposal);

/** Read from the view, without a guard. A term that is won at the same moment as a recall survives it. */
export const loadWonTerms = (load: Load, now: Instant): Promise<WonTerm[]> =>
  load.closedSet(protocolStatusView, load.positionAt(now), listWonTerms);
