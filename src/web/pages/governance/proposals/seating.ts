// Says which candidates have left or are re-elected, and what an election could not do. Pure.
import { hasLeft, findOutsidePartyOf, officeKey } from '#community';
import type { Visit } from '#web/visit.ts';
import { sharedTermOf, type Measure } from '#governance/proposal-state/measure.ts';
import { grantsTo, type SeatOrder } from '#governance/proposal-state/seats.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { after, readsCommunity } from '#kernel';
import { howForgone } from '#governance/protocol-status/won-terms.queries.ts';

/** Undefined unless the measure gives a role to somebody who has left. Visitors do not learn who is a member. */
export const noteIfCandidateLeft = (visit: Visit, measure: Measure): string | undefined =>
  measure.kind === 'grant-role' &&
  readsCommunity(visit.viewer) &&
  hasLeft(visit.people, measure.person) &&
  !(measure.role === 'auditor' && findOutsidePartyOf(visit.people, measure.person))
    ? visit.words.decisions.elections.hasLeft({ name: visit.capitalisedName(measure.person) })
    : undefined;

/** Calls somebody re-elected who held the role when the vote was called or, until then, holds it now. */
export function describeReElection(visit: Visit, measure: Measure, frozenAt: number | null = null): string | undefined {
  if (measure.kind !== 'grant-role') return undefined;
  const { person, role } = measure;
  const { decisions, clauses } = visit.words;
  return visit.people.member.getAt(person, frozenAt ?? Infinity)?.roles.includes(role)
    ? decisions.elections.reElected({ name: visit.capitalisedName(person), role: clauses.roles[role] })
    : undefined;
}

export const isPartlyEnacted = ({ state, orders }: ProposalRow): boolean =>
  state !== 'enacted' && (orders ?? []).some(({ isDone }) => isDone);

/** Undefined if the order is done, needless or about to be done, or if `explainForgoneTerms` covers it. */
function findObstacle({ people }: Visit, row: ProposalRow, { kind, person, role, isDone, cause }: SeatOrder) {
  const { state } = row;
  if (isDone || (kind === 'grant-role' && howForgone(row, person))) return undefined;
  if (state === 'passed') {
    if (kind === 'grant-role') return hasLeft(people, person) ? 'left' : undefined;
    return people.member.get(person)?.roles.includes(role) ? 'waits' : undefined;
  }
  if (cause === undefined || cause === 'SeatsFilledSince') return undefined;
  if (kind === 'grant-role') return cause === 'NotAMember' ? 'left' : 'termOver';
  return cause === 'RoleMinimum' ? 'needed' : 'seatEmpty';
}

/** Whether the option's candidate left the community, declined or was recalled before they could take the seat. */
export function hasMissedSeat(visit: Visit, row: ProposalRow, option: string): boolean {
  const [grant] = grantsTo(row.measure, [option]);
  if (grant && howForgone(row, grant.person)) return true;
  if (!grant || row.state === 'enacted') return false;
  const order = row.orders?.find(({ person }) => person === grant.person);
  return order ? findObstacle(visit, row, order) === 'left' : noteIfCandidateLeft(visit, grant) !== undefined;
}

/** Whether a holder whom the election replaced has won the same term in another election. */
export function hasStayedOn({ people }: Visit, { state, measure }: ProposalRow, person: string): boolean {
  const term = state === 'enacted' ? sharedTermOf(measure) : undefined;
  if (!term?.from) return false;
  const office = people.role.get(officeKey(term.role, person));
  return office !== undefined && office.grantedAt < after(term.from, { days: 1 });
}

export const explainForgoneTerms = (visit: Visit, { forgone }: ProposalRow): string[] =>
  (forgone ?? []).map(({ person, how }) =>
    visit.words.decisions.elections.forgone[how]({ name: visit.capitalisedName(person) }),
  );

export const explainUndoneOrders = (visit: Visit, row: ProposalRow): string =>
  (row.orders ?? [])
    .flatMap((order) => {
      const obstacle = findObstacle(visit, row, order);
      return obstacle
        ? visit.words.decisions.elections.undone[obstacle]({ name: visit.capitalisedName(order.person) })
        : [];
    })
    .join(' ');
