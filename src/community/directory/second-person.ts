// Decides when a change to the stock records needs a second person, and who that can be.
import { compare, inBaseUnit, isNegative, negated, type Quantity } from '#kernel';
import type { Load } from '#runtime';
import type { Office } from '../charter/offices.ts';
import { loadRoleHolders } from './office.ts';
import type { Charter } from '../charter/charter.ts';
import { USUAL_LARGE_DIFFERENCE } from '../charter/rules.ts';

/** Whether a gain or loss of stock exceeds the charter's `largeDifference` rule. */
export function isLargeDifference(charter: Charter, difference: Quantity): boolean {
  const threshold = (charter.status === 'absent' ? undefined : charter.rules.largeDifference) ?? USUAL_LARGE_DIFFERENCE;
  const size = inBaseUnit(isNegative(difference) ? negated(difference) : difference);
  return compare(size, { amount: String(threshold), unit: size.unit }) > 0;
}

/**
 * Lists who can confirm an action by the person `first`. These are the other keepers or, if there are none, the other
 * stewards. If `first` is the only keeper or steward, they may confirm their own action.
 * @param order the offices to ask, if stewards come first
 */
export function eligibleConfirmers(
  first: string,
  holdersOf: (role: Office) => readonly string[],
  order: readonly Office[] = ['keeper', 'steward'],
): readonly string[] {
  const offices = order.map((role) => holdersOf(role));
  const others = offices
    .map((holders) => holders.filter((person) => person !== first))
    .find(({ length }) => length > 0);
  return others ?? (offices.flat().includes(first) ? [first] : []);
}

/**
 * `seconds` lists the people who can confirm the actor's action. It includes the actor only if there is nobody else.
 */
export const isOnlyEligibleConfirmer = ({
  actor,
  seconds,
}: {
  readonly actor: string;
  readonly seconds: readonly string[];
}): boolean => seconds.includes(actor);

export const loadEligibleConfirmers = (first: string, load: Load): readonly string[] =>
  eligibleConfirmers(first, (role) => loadRoleHolders(role, load));
