// Shares an amount of money among the members who brought material. Nothing is stored.
import { readCommunity, type CommunityTables } from '#community';
import { addAmounts, type Period, type Quantity } from '#kernel';
import { sumByUnit } from '../ledger/figures.queries.ts';
import { findLotUnchecked, followMerges, type CustodyTables } from '../material-custody/index.ts';
import { decimalsOf, roundProduct, type Money } from '../trade/money.ts';
import { PRICE_AMOUNT } from '../trade/price.ts';
import { apportion } from './apportion.ts';
import { listLoads } from './brought.queries.ts';
import type { BroughtTables, LoadRow } from './brought.view.ts';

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

export interface Ownership {
  readonly custody: CustodyTables;
  readonly people: CommunityTables;
}

const LOADS_PER_TURN = 250;

/** Whether it is a plain decimal above 0, which can be paid in this currency. */
export function canBeShared({ amount, currency }: Money): boolean {
  const [, fraction = ''] = amount.split('.');
  return PRICE_AMOUNT.test(amount) && Number(amount) > 0 && fraction.length <= decimalsOf(currency);
}

/** The lot that has a load's material now. */
export function findHeapOf(custody: CustodyTables, load: string) {
  const lot = findLotUnchecked(custody, load);
  return lot && followMerges(custody, lot);
}

/** Returns a test for whether a load was the community's or a facility's when it came, or has become so since. */
export function matchesGivenLoads({ custody, people }: Ownership): (load: LoadRow) => boolean {
  const community = readCommunity(people)?.community;
  const isOurs = (party: string | null): boolean =>
    party !== null && (party === community || people.party.get(party)?.kind === 'facility');
  return ({ key, owner }) => {
    if (isOurs(owner)) return true;
    const heap = findHeapOf(custody, key);
    if (!heap || heap.owner === owner) return false;
    // A member who sold her own load has had its price already.
    return isOurs(heap.owner) || [...custody.link.scan({ lot: heap.key })].some((link) => isOurs(link.formerOwner));
  };
}

function* weighGivenLoads(tables: BroughtTables, ownership: Ownership, period: Period | undefined) {
  const isGiven = matchesGivenLoads(ownership);
  const byMember = new Map<string, string>();
  const leftOut: Record<LeftOut, Quantity[]> = { unweighed: [], keptByMembers: [], withoutMember: [] };
  const leaveOut = (why: LeftOut, { amount, unit }: Quantity): void => {
    leftOut[why] = sumByUnit([...leftOut[why], { amount, unit }]);
  };
  const { rows } = yield* listLoads(tables, { period, limit: Infinity });
  for (const [index, load] of rows.entries()) {
    if (load.member === null) leaveOut('withoutMember', load);
    else if (!isGiven(load)) leaveOut('keptByMembers', load);
    else if (load.unit !== 'KGM') leaveOut('unweighed', load);
    else byMember.set(load.member, addAmounts(byMember.get(load.member) ?? '0', load.amount));
    if (index % LOADS_PER_TURN === 0) yield;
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
