// Settles two elections to one role. Once an election that replaces the holders fills every seat, it ends the terms that
// were won in elections called before it.
import type { Office } from '#community';
import { runoffOf, sharedTermOf } from '../proposal-state/measure.ts';
import { grantsTo, seatsOf } from '../proposal-state/seats.ts';
import type { GovernanceTables, ProposalRow } from './protocol-status.queries.ts';

/** A second round counts as part of the first. */
const calledAt = ({ proposal }: GovernanceTables, row: ProposalRow): number =>
  (proposal.get(runoffOf(row.measure)?.of ?? '') ?? row).frozenAt ?? Infinity;

const listElectionsTo = ({ proposal }: GovernanceTables, role: Office | undefined): ProposalRow[] =>
  role ? [...proposal.scan({ kind: 'choose-one' })].filter(({ measure }) => sharedTermOf(measure)?.role === role) : [];

const hasFilledEverySeat = ({ measure, winners, orders, forgone }: ProposalRow): boolean =>
  (winners?.length ?? 0) >= seatsOf(measure) &&
  (orders ?? []).some(({ kind, person }) => kind === 'grant-role' && !forgone?.some((one) => one.person === person));

/** Whether an election that was called later has taken effect, so that this one seats nobody. */
export const isOvertakenElection = (tables: GovernanceTables, row: ProposalRow): boolean =>
  listElectionsTo(tables, sharedTermOf(row.measure)?.role).some(
    (later) => later.endsEarlierTerms && calledAt(tables, later) > calledAt(tables, row) && hasFilledEverySeat(later),
  );

/** The terms that this election would end if they have begun: who won which election that was called before it. */
export const listEarlierWins = (tables: GovernanceTables, row: ProposalRow) =>
  listElectionsTo(tables, row.endsEarlierTerms ? sharedTermOf(row.measure)?.role : undefined)
    .filter((earlier) => earlier.orders !== null && calledAt(tables, earlier) < calledAt(tables, row))
    .flatMap(({ key, measure, winners }) =>
      grantsTo(measure, winners ?? []).map(({ person }) => ({ person, proposal: key })),
    );
