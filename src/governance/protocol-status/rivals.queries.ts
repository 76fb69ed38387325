// Finds the votes under way that conflict with a proposal, so that nobody calls a second vote unawares.
import { findEarliestStart } from '../proposal-state/earliest-start.ts';
import {
  decidedTextOf,
  hasSameClauses,
  isElection,
  replacedRoleOf,
  runoffOf,
  sharedTermOf,
  singleMeasuresOf,
} from '../proposal-state/measure.ts';
import { isBasedOnOutdatedCharter, rulesInForce } from './charter-changes.rows.ts';
import { mayOvertake } from '../proposal-state/charter-changes.ts';
import type { ProposalState } from '../proposal-state/machine.ts';
import type { GovernanceTables, ProposalRow } from './protocol-status.queries.ts';
import { isForCouncil } from '#community';

/** The states between the freeze and the enactment. */
export const UNDER_WAY: readonly ProposalState[] = [
  'frozen',
  'voting',
  'polls-closed',
  'canvass',
  'voting-closed',
  'unsealing',
  'passed',
  'contestable',
  'timelocked',
  'vetoed',
  'override-voting',
];

/** Two elections to one role that both replace its holders, or begin on the same day. A second round is no rival. */
export function fillsSameSeats({ measure: one }: ProposalRow, { measure: other }: ProposalRow): boolean {
  const [a, b] = [sharedTermOf(one), sharedTermOf(other)];
  if (!a || a.role !== b?.role || runoffOf(one) || runoffOf(other)) return false;
  return Boolean(replacedRoleOf(one) && replacedRoleOf(other)) || (a.from !== undefined && a.from === b.from);
}

/**
 * An emergency decision never holds up an ordinary one, nor the council's one of the members.
 * @param besides proposals whose vote has not been called, but which count too, such as those on the same agenda
 */
export function findRivals(
  tables: GovernanceTables,
  row: ProposalRow,
  besides: readonly ProposalRow[] = [],
): ProposalRow[] {
  const rules = rulesInForce(tables);
  const uncalled = besides.filter(({ state }) => state === 'submitted' || state === 'deliberation');
  return [...UNDER_WAY.flatMap((state) => [...tables.proposal.scan({ state })]), ...uncalled].filter(
    (other) =>
      other.key !== row.key &&
      other.emergency === null &&
      (isForCouncil(row) || !isForCouncil(other)) &&
      (mayOvertake(other.measure, row.measure, rules) || fillsSameSeats(other, row)),
  );
}

const UNDECIDED: readonly ProposalState[] = ['draft', 'submitted', 'deliberation', 'frozen', 'voting'];

/** The other elections for the same seats, for as long as the proposer and the voters can act on that. */
export const listSecondElections = (tables: GovernanceTables, row: ProposalRow): ProposalRow[] =>
  sharedTermOf(row.measure) && UNDECIDED.includes(row.state)
    ? findRivals(tables, row).filter((other) => fillsSameSeats(other, row))
    : [];

/** The newest admitted proposals that could still go to a vote as they are. */
const listAdmitted = (tables: GovernanceTables): ProposalRow[] =>
  tables.proposal
    .list({ where: { state: 'deliberation' }, order: 'newest', limit: 100 })
    .rows.filter((row) => !isBasedOnOutdatedCharter(tables, row));

/** Whoever can admit a proposal or call its vote is shown every rival. Others learn only of a second election. */
export const listRivalsShown = (tables: GovernanceTables, row: ProposalRow, may: { admit: boolean; freeze: boolean }) =>
  may.freeze || may.admit
    ? findRivals(tables, row, may.admit ? listAdmitted(tables) : [])
    : listSecondElections(tables, row);

const isWaiting = ({ state }: ProposalRow): boolean => state === 'contestable' || state === 'timelocked';

/** Of an election, only the winner would take effect. */
const asDecided = (row: ProposalRow): ProposalRow =>
  isElection(row.measure) && row.elected !== null
    ? {
        ...row,
        measure: decidedTextOf({ title: row.title, prose: row.prose, measure: row.measure }, row.elected).measure,
      }
    : row;

/** Whether a proposal has passed, but a decision that took effect since its vote was called stands in its way. */
export const isOvertakenWhileWaiting = (tables: GovernanceTables, row: ProposalRow): boolean =>
  isWaiting(row) &&
  isBasedOnOutdatedCharter(tables, { ...asDecided(row), writtenAgainst: row.charterRevision ?? row.writtenAgainst });

/** The rival of a proposal that has passed, if that has passed too, and is due first. */
export function findEarlierRival(tables: GovernanceTables, row: ProposalRow): ProposalRow | undefined {
  const start = isWaiting(row) && findEarliestStart(row);
  if (!start) return undefined;
  const own = asDecided(row);
  return findRivals(tables, own).find((other) => {
    const theirs = isWaiting(other) && !isOvertakenWhileWaiting(tables, other) && findEarliestStart(other);
    // Deadlines that fall together are handled in the order of their ids.
    const isEarlier = theirs && (theirs < start || (theirs === start && other.key < row.key));
    return isEarlier && mayOvertake(asDecided(other).measure, own.measure, rulesInForce(tables));
  });
}

/** Whether it was proposed as a renewal, and still has the clauses of the text that it renews. */
export function isRenewal({ proposal }: GovernanceTables, { renews, measure }: ProposalRow): boolean {
  const renewed = renews === null ? undefined : proposal.get(renews);
  return renewed !== undefined && singleMeasuresOf(renewed.measure).some((way) => hasSameClauses(way, measure));
}
