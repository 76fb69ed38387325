// Who takes the seats in an election to a role, and who loses theirs.
import type { OrderOnRole, Rules } from '#community';
import type { Election } from '../voting/election.ts';
import { isElection, type Measure, replacedRoleOf, runoffOf } from './measure.ts';
import { expectedPrivacyOf, type PrivacyAsked } from './privacy.ts';

type Grant = Extract<OrderOnRole, { readonly kind: 'grant-role' }>;

/** The codes of the winning options, best first. The result of an election for one seat has only `elected`. */
export const winnersOf = ({ elected, winners }: Pick<Election, 'elected' | 'winners'>): readonly string[] =>
  winners ?? (elected === undefined ? [] : [elected]);

export const seatsOf = (measure: Measure): number => (isElection(measure) ? (measure.seats ?? 1) : 1);

/**
 * Candidates may admit and call an election for several seats, with the charter's periods. In a small group every
 * steward usually stands, and the board's election would otherwise wait 30 days for its proposer. A sealed one is the
 * exception, because whoever calls it chooses its trustees. A second round counts as part of the first.
 */
export const candidatesMayCall = (text: PrivacyAsked, rules: Pick<Rules, 'privacy'>): boolean =>
  (seatsOf(text.measure) > 1 || runoffOf(text.measure) !== undefined) && expectedPrivacyOf(text, rules) !== 'sealed';

/** The roles that the winning options grant, in the order of `winners`. */
export const grantsTo = (measure: Measure, winners: readonly string[]): Grant[] =>
  winners.flatMap((code) => {
    const won = isElection(measure) ? measure.options.find(({ option }) => option === code)?.measure : undefined;
    return won?.kind === 'grant-role' ? [won] : [];
  });

/**
 * Recalls the holders who were not elected, and nobody unless every seat has a winner and one of them takes office.
 * @param holders who held the role when the vote was called, in an election that replaces them
 * @param forgoers winners who will not begin their term, and so are replaced like any other holder
 */
export function recallsAfter(
  measure: Measure,
  winners: readonly string[],
  holders: readonly string[],
  forgoers: readonly string[],
): OrderOnRole[] {
  const role = replacedRoleOf(measure);
  if (!role || winners.length < seatsOf(measure)) return [];
  const elected = new Set(grantsTo(measure, winners).map(({ person }) => person));
  if ([...elected].every((person) => forgoers.includes(person))) return [];
  return holders
    .filter((person) => !elected.has(person) || forgoers.includes(person))
    .map((person) => ({ kind: 'recall-role', person, role }));
}

/** How far one of an election's orders has come. */
export type SeatOrder = OrderOnRole & {
  readonly isDone: boolean;
  /** The name of the rejection because of which it was given up. */
  readonly cause?: string;
};
