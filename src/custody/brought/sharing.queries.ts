// Shares an amount of money among the members who brought material. Nothing is stored.
import { addAmounts, type Period, type Quantity } from '#kernel';
import { sumByUnit } from '../ledger/figures.queries.ts';
import { decimalsOf, placesOf, roundProduct, type Money } from '../trade/money.ts';
import { PRICE_AMOUNT } from '../trade/price.ts';
import { apportion } from './apportion.ts';
import { listLoads } from './brought.queries.ts';
import type { BroughtTables } from './brought.view.ts';
import { divideLoad, type Ownership } from './given.ts';

export const SHARING_METHODS = ['weight', 'equally'] as const;

export interface SharingTerms extends Money {
  readonly method: (typeof SHARING_METHODS)[number];
}

interface Share {
  readonly member: string;
  readonly kilograms: string;
  readonly amount: string;
}

export interface SharedAmount extends SharingTerms {
  /** What the shares were worked out from, in all. */
  readonly kilograms: string;
  readonly shares: readonly Share[];
  readonly leftOut: Readonly<Record<LeftOut, readonly Quantity[]>>;
}

type LeftOut = 'unweighed' | 'keptByMembers' | 'withoutMember';

const LOADS_PER_TURN = 250;

/** Whether it is a plain decimal above 0, which can be paid in this currency. */
export function canBeShared({ amount, currency }: Money): boolean {
  return PRICE_AMOUNT.test(amount) && Number(amount) > 0 && placesOf(amount) <= decimalsOf(currency);
}

function* weighGivenLoads(tables: BroughtTables, ownership: Ownership, period: Period | undefined) {
  const byMember = new Map<string, string>();
  const leftOut: Record<LeftOut, Quantity[]> = { unweighed: [], keptByMembers: [], withoutMember: [] };
  const leaveOut = (why: LeftOut, { amount, unit }: Quantity): void => {
    leftOut[why] = sumByUnit([...leftOut[why], { amount, unit }]);
  };
  const { rows } = yield* listLoads(tables, { period, limit: Infinity });
  for (const [index, load] of rows.entries()) {
    if (index % LOADS_PER_TURN === 0) yield;
    const { member } = load;
    if (member === null) {
      leaveOut('withoutMember', load);
      continue;
    }
    const { given, kept } = divideLoad(ownership, load);
    for (const part of kept) leaveOut('keptByMembers', part);
    for (const part of given)
      if (part.unit === 'KGM') byMember.set(member, addAmounts(byMember.get(member) ?? '0', part.amount));
      else leaveOut('unweighed', part);
  }
  return { byMember, leftOut };
}

/** There are no shares if no member gave us anything by weight. Run it with `runInSteps`. */
export function* shareOut(
  tables: BroughtTables,
  ownership: Ownership,
  period: Period | undefined,
  { amount, currency, method }: SharingTerms,
): Generator<void, SharedAmount> {
  const { byMember, leftOut } = yield* weighGivenLoads(tables, ownership, period);
  // The order decides who gets an odd cent, so it must not depend on names or on the reader's language.
  const members = [...byMember].toSorted(([a, ofA], [b, ofB]) => Number(ofB) - Number(ofA) || (a < b ? -1 : 1));
  const weights = members.map(([, kilograms]) => (method === 'weight' ? kilograms : '1'));
  const places = decimalsOf(currency);
  const amounts = apportion(amount, places, weights);
  return {
    amount: roundProduct([amount], places),
    currency,
    method,
    kilograms: [...byMember.values()].reduce(addAmounts, '0'),
    shares: members.map(([member, kilograms], index) => ({ member, kilograms, amount: amounts[index] ?? '0' })),
    leftOut,
  };
}
