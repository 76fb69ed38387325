// Who takes the seats in an election to a role, and who loses theirs.
import type { OrderOnRole } from '#community';
import type { Election } from '../voting/election.ts';
import { isElection, personsConcernedBy, replacedRoleOf, singleMeasuresOf, type Measure } from './measure.ts';

type Grant = Extract<OrderOnRole, { readonly kind: 'grant-role' }>;

/** The codes of the winning options, best first. The result of an election for one seat has only `elected`. */
export const winnersOf = ({ elected, winners }: Pick<Election, 'elected' | 'winners'>): readonly string[] =>
  winners ?? (elected === undefined ? [] : [elected]);

/** A role, and when its term ends. */
export type Term = Pick<Grant, 'role' | 'until'>;

/** The role and term that an election's options grant, each to another person. Undefined for any other measure. */
export function sharedTermOf(measure: Measure): Term | undefined {
  const all = singleMeasuresOf(measure);
  const [first] = all;
  if (!isElection(measure) || first?.kind !== 'grant-role') return undefined;
  const { role, until } = first;
  const isShared = all.every((way) => way.kind === 'grant-role' && way.role === role && way.until === until);
  return isShared && personsConcernedBy(measure).length === all.length
    ? { role, ...(until !== undefined && { until }) }
    : undefined;
}

export const seatsOf = (measure: Measure): number => (isElection(measure) ? (measure.seats ?? 1) : 1);

/** Whether an election can change the roles of more than one person. */
export const isForSeveral = (measure: Measure): boolean =>
  seatsOf(measure) > 1 || replacedRoleOf(measure) !== undefined;

/** The roles that the winning options grant, in the order of `winners`. */
export const grantsTo = (measure: Measure, winners: readonly string[]): Grant[] =>
  winners.flatMap((code) => {
    const won = isElection(measure) ? measure.options.find(({ option }) => option === code)?.measure : undefined;
    return won?.kind === 'grant-role' ? [won] : [];
  });

/**
 * The holders who lose the role: those who were not elected, and nobody unless every seat is filled.
 * @param holders who held it when the vote was called, in an election that replaces them
 */
export function outgoingHoldersOf(measure: Measure, winners: readonly string[], holders: readonly string[]): string[] {
  const elected = new Set(grantsTo(measure, winners).map(({ person }) => person));
  return winners.length < seatsOf(measure) ? [] : holders.filter((person) => !elected.has(person));
}
