// Says who won an election, and why seats stayed empty. Pure.
import type { Visit } from '#web/visit.ts';
import { isElection, replacedRoleOf, type Measure } from '../../proposal-state/measure.ts';
import { grantsTo, winnersOf } from '../../proposal-state/seats.ts';
import type { Election } from '../../voting/election.ts';

const namesOf = (visit: Visit, measure: Measure, codes: readonly string[]) => ({
  names: visit.say.list(grantsTo(measure, codes).map(({ person }) => visit.name(person))),
});

export const nameWinners = (visit: Visit, measure: Measure, winners: readonly string[]): string =>
  visit.words.decisions.elections.elected(namesOf(visit, measure, winners));

/** The result of an election for several seats, in which somebody was elected. */
export function describeSeats(visit: Visit, measure: Measure, election: Election): string {
  const { elections: words } = visit.words.decisions;
  const { tied, seats = 1 } = election;
  const winners = winnersOf(election);
  const count = seats - winners.length;
  const isDrawn = isElection(measure) && measure.tie === 'lot';
  return [
    nameWinners(visit, measure, winners),
    tied ? words[isDrawn ? 'drawn' : 'tied'](namesOf(visit, measure, tied)) : count > 0 && words.tooLittleSupport,
    count > 0 && words.empty({ count, isReplacing: replacedRoleOf(measure) !== undefined }),
  ]
    .filter(Boolean)
    .join(' ');
}
