// Says which candidates have left, and what an election could not do. Pure.
import { hasLeft } from '#community';
import type { Visit } from '#web/visit.ts';
import type { Measure } from '../../proposal-state/measure.ts';
import type { SeatOrder } from '../../proposal-state/seats.ts';
import type { ProposalRow } from '../../protocol-status/protocol-status.queries.ts';

/** Undefined unless the measure gives a role to somebody who has left. Visitors do not learn who is a member. */
export const noteIfCandidateLeft = (visit: Visit, measure: Measure): string | undefined =>
  measure.kind === 'grant-role' && visit.viewer.member && hasLeft(visit.people, measure.person)
    ? visit.words.decisions.elections.hasLeft({ name: visit.capitalisedName(measure.person) })
    : undefined;

export const isPartlyEnacted = ({ state, orders }: ProposalRow): boolean =>
  state !== 'enacted' && (orders ?? []).some(({ isDone }) => isDone);

/** Undefined if the order is done, needless or about to be done. */
function findObstacle({ people }: Visit, { state }: ProposalRow, { kind, person, role, isDone, cause }: SeatOrder) {
  if (isDone) return undefined;
  if (state === 'passed') {
    if (kind === 'grant-role') return hasLeft(people, person) ? 'left' : undefined;
    return people.member.get(person)?.roles.includes(role) ? 'waits' : undefined;
  }
  if (cause === undefined) return undefined;
  if (kind === 'grant-role') return cause === 'NotAMember' ? 'left' : 'termOver';
  return cause === 'RoleMinimum' ? 'needed' : 'seatEmpty';
}

export const explainUndoneOrders = (visit: Visit, row: ProposalRow): string =>
  (row.orders ?? [])
    .flatMap((order) => {
      const obstacle = findObstacle(visit, row, order);
      return obstacle
        ? visit.words.decisions.elections.undone[obstacle]({ name: visit.capitalisedName(order.person) })
        : [];
    })
    .join(' ');
